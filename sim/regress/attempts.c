/* See attempts.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/regress/attempts.h"

#include "sim/regress/set.h"
#include "sim/regress/suite.h"

static void add_attempt(GPtrArray *attempts, char **options, int64_t replication)
{
    g_autoptr(GStrvBuilder) words = g_strv_builder_new();
    g_autofree char *number = g_strdup_printf("%" G_GINT64_FORMAT, replication);
    g_strv_builder_addv(words, (const char **)options);
    g_strv_builder_add_many(words, "--replication", number, NULL);
    g_ptr_array_add(attempts, g_strv_builder_end(words));
}

GPtrArray *sim_attempts_of(const sim_inputs *inputs, const char *file)
{
    GPtrArray *attempts = g_ptr_array_new_with_free_func((GDestroyNotify)g_strfreev);
    if (inputs->replications)
        return attempts;
    bool own_settings = inputs->sets || inputs->seed || inputs->tie_seed;
    char *files[] = {(char *)file, NULL};
    const sim_regress_choice choice = {
        .form = own_settings || sim_suite_has(file) ? SIM_REGRESS_FULL : SIM_REGRESS_SHORT,
        .scenarios = files, .policies = inputs->policies};
    g_autoptr(GPtrArray) errors = sim_errors_new(), items = sim_regress_items(&choice, errors);
    if (errors->len > 0)
        return attempts;
    const sim_regress_item *item = g_ptr_array_index(items, 0);
    g_auto(GStrv) as_given = sim_inputs_words(inputs);
    for (int64_t replication = 1; replication <= item->replications; replication++) {
        if (!own_settings)
            ANALYSIS_EACH(const sim_regress_case, c, item->cases)
                add_attempt(attempts, c->options, replication);
        else if (replication > 1)
            add_attempt(attempts, as_given, replication);
    }
    return attempts;
}
