/* Selects the paired replications for figures and reports. Means over different replications
 * would differ by their traffic rather than by the policy, and contradict `compare`.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/plot/plot.h"

/* A policy may lack a varied key of [policy], so those keys do not tell points apart. */
static const char *point_setting_of(const analysis_subject *subject, const analysis_runs *runs)
{
    g_autoptr(GString) setting = g_string_new(runs->scenario);
    for (char **key = subject->varying; *key; key++) {
        g_autofree char *value = analysis_parameter(subject->results, runs, *key);
        if (value && !g_str_has_prefix(*key, "policy."))
            g_string_append_printf(setting, "\n%s=%s", *key, value);
    }
    return g_intern_string(setting->str);
}

GArray *analysis_subject_paired(const analysis_subject *subject)
{
    g_autoptr(GHashTable) by_point = g_hash_table_new_full(NULL, NULL, NULL,
                                                           (GDestroyNotify)g_array_unref);
    ANALYSIS_EACH(const analysis_runs, runs, subject->groups) {
        const char *point = point_setting_of(subject, runs);
        if (!g_hash_table_contains(by_point, point))
            g_hash_table_insert(by_point, (gpointer)point,
                                g_array_new(FALSE, FALSE, sizeof(int64_t)));
        g_array_append_vals(g_hash_table_lookup(by_point, point), runs->run_ids->data,
                            runs->run_ids->len);
    }
    g_autoptr(GHashTable) dropped = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free,
                                                          NULL);
    g_autoptr(GList) points = g_hash_table_get_values(by_point);
    for (const GList *point = points; point; point = point->next) {
        const GArray *run_ids = point->data;
        g_autofree char *ids = analysis_ids(run_ids);
        g_autoptr(GArray) unpaired = analysis_unpaired_runs(subject->results, ids);
        if (unpaired->len == run_ids->len)
            continue;
        ANALYSIS_EACH_IN(const int64_t, id, unpaired)
            g_hash_table_add(dropped, g_memdup2(id, sizeof *id));
    }
    GArray *paired = g_array_new(FALSE, FALSE, sizeof(int64_t));
    ANALYSIS_EACH_IN(const int64_t, id, subject->run_ids)
        if (!g_hash_table_contains(dropped, id))
            g_array_append_vals(paired, id, 1);
    return paired;
}
