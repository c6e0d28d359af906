/* See aliases.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/runs/aliases.h"

#include "sim/record/aliases.h"

typedef struct input_list {
    GArray *inputs;             /* sim_run_input */
    int64_t run_id;
} input_list;

static void list_run_input(void *user, const char *key, const char *path)
{
    input_list *list = user;
    const sim_run_input input = {list->run_id, g_intern_string(key), path};
    g_array_append_val(list->inputs, input);
}

bool sim_aliases_replace(sim_record *record, const sim_task *tasks, const GArray *run_ids,
                         GError **error)
{
    g_autoptr(GArray) inputs = g_array_new(FALSE, FALSE, sizeof(sim_run_input));
    sim_source_hashes done = {0};
    for (guint i = 0; i < run_ids->len; i++) {
        const sim_config *config = tasks[i].plan->config;
        input_list list = {inputs, g_array_index(run_ids, int64_t, i)};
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
