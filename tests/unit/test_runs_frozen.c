/* Runs that are stored for other machines: they are read back as the same runs.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <string.h>

#include "scratch.h"
#include "sim/runs/parts.h"

static void add_files(GPtrArray *files, const char *folder)
{
    g_autoptr(GDir) dir = g_dir_open(folder, 0, NULL);
    const char *name;
    while (dir && (name = g_dir_read_name(dir)) != NULL) {
        g_autofree char *path = g_build_filename(folder, name, NULL);
        if (g_file_test(path, G_FILE_TEST_IS_DIR))
            add_files(files, path);
        else if (g_str_has_suffix(name, ".ini"))
            g_ptr_array_add(files, g_steal_pointer(&path));
    }
}

static void plan_free(gpointer plan)
{
    sim_plan_free(plan);
}

/* A scenario under its own policy, and under some that overrule its [policy] and [system]. A policy
 * for which it is not meant is left out, and so is a scenario whose movement trace is not in the
 * repository. Two take a second to read, for their million nodes and the traffic of a city, and are
 * read under their own policy alone. */
static void add_plans(GPtrArray *plans, const char *file)
{
    static const char *const policies[] = {
        NULL, "static-dhaad", "fair+haha", "hybrid:literal+active-standby",
    };
    const sim_inputs none = {0};
    for (size_t i = 0; i < G_N_ELEMENTS(policies); i++) {
        g_autoptr(GPtrArray) errors = sim_errors_new();
        sim_plan *plan = sim_plan_new(&none, file, policies[i], NULL, errors);
        const GError *error = errors->len > 0 ? g_ptr_array_index(errors, 0) : NULL;
        if (error && strstr(error->message, "does not come with the scenario"))
            return;
        cr_assert(plan || policies[i], "%s", file);
        if (plan)
            g_ptr_array_add(plans, plan);
    }
}

Test(runs_frozen, every_scenario_is_read_back_as_the_same)
{
    g_autoptr(GPtrArray) files = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) plans = g_ptr_array_new_with_free_func(plan_free);
    g_autofree char *scenarios = g_canonicalize_filename("scenarios", NULL);
    add_files(files, scenarios);
    cr_assert_gt(files->len, 30);
    for (guint i = 0; i < files->len; i++)
        add_plans(plans, g_ptr_array_index(files, i));
    g_autoptr(GArray) tasks = g_array_new(FALSE, FALSE, sizeof(sim_task));
    for (guint i = 0; i < plans->len; i++) {
        sim_task task = {g_ptr_array_index(plans, i), 1, 1, 0, NULL};
        g_array_append_val(tasks, task);
    }
    scratch_enter();
    GError *error = NULL;
    cr_assert(sim_frozen_write("frozen", tasks, 1, 1, NULL, &error));
    g_autoptr(sim_frozen) frozen = sim_frozen_open("frozen", &error);
    cr_assert_not_null(frozen);
    g_autoptr(GHashTable) again = sim_frozen_plans();
    for (guint i = 0; i < tasks->len; i++) {
        sim_task task;
        const sim_plan *plan = g_ptr_array_index(plans, i);
        cr_expect(sim_frozen_task(frozen, i, again, &task, &error), "%s under %s: %s",
                  plan->scenario, plan->policy, error ? error->message : "");
        g_clear_error(&error);
    }
    scratch_leave();
}
