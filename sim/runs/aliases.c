/* See aliases.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/runs/aliases.h"

#include "sim/record/aliases.h"

typedef struct input_list {
    GArray *inputs;             /* sim_run_input */
    int64_t run_id;
    const GPtrArray *point;     /* of the run's plan; may be NULL */
} input_list;

static void list_run_input(void *user, const char *key, const char *path)
{
    input_list *list = user;
    sim_run_input input = {list->run_id, g_intern_string(key), path, false};
    for (guint i = 1; list->point && i < list->point->len; i += 2)
        input.is_swept = input.is_swept || g_strcmp0(list->point->pdata[i], path) == 0;
    g_array_append_val(list->inputs, input);
}

bool sim_aliases_replace(sim_record *record, const sim_task *tasks, const GArray *run_ids,
                         GError **error)
{
    g_autoptr(GArray) inputs = g_array_new(FALSE, FALSE, sizeof(sim_run_input));
    sim_source_hashes done = {0};
    for (guint i = 0; i < run_ids->len; i++) {
        const sim_config *config = tasks[i].plan->config;
        input_list list = {inputs, g_array_index(run_ids, int64_t, i), tasks[i].plan->point};
        if (list.run_id <= 0)
            continue;
        sim_scenario_each_path(config, list_run_input, &list);
        const sim_source_hashes hashes = sim_scenario_source_hashes(config);
        if (g_strcmp0(hashes.earlier, done.earlier) != 0 &&
            !sim_record_replace_source(record, hashes.earlier, hashes.present, error))
            return false;
        done = hashes;
    }
    return sim_record_replace_paths(record, inputs, error);
}
