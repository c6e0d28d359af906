/* Selects the paired replications for figures and reports. Means over different replications
 * would differ by their traffic rather than by the policy, and contradict `compare`.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/plot/plot.h"

/* Appends SQL rows (run, point). A policy may lack a varied key of [policy], so those keys do not
 * tell points apart. `points` numbers the distinct settings. */
static void put_runs_with_point(const analysis_subject *subject, const analysis_runs *runs,
                                GPtrArray *points, GString *rows)
{
    g_autoptr(GString) setting = g_string_new(runs->scenario);
    for (char **key = subject->varying; *key; key++) {
        g_autofree char *value = analysis_parameter(subject->results, runs, *key);
        if (value && !g_str_has_prefix(*key, "policy."))
            g_string_append_printf(setting, "\n%s=%s", *key, value);
    }
    guint point = points->len;
    if (!g_ptr_array_find_with_equal_func(points, setting->str, g_str_equal, &point))
        g_ptr_array_add(points, g_strdup(setting->str));
    ANALYSIS_EACH_IN(const int64_t, id, runs->run_ids)
        g_string_append_printf(rows, "%s(%" G_GINT64_FORMAT ", %u)", rows->len ? ", " : "", *id,
                               point);
}

GArray *analysis_subject_paired(const analysis_subject *subject)
{
    g_autoptr(GPtrArray) points = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GString) rows = g_string_new(NULL);
    ANALYSIS_EACH(const analysis_runs, runs, subject->groups)
        put_runs_with_point(subject, runs, points, rows);
    g_autoptr(sqlite3_stmt) s = analysis_query(subject->results, 0,
        "WITH placed(run_id, point) AS (VALUES %s),"
        " done AS MATERIALIZED (SELECT run_id, point, policy, " ANALYSIS_REPLICATION " AS seeds"
        "  FROM run JOIN placed USING (run_id)),"
        " whole AS (SELECT point, count(DISTINCT policy) AS n FROM done GROUP BY point),"
        " shared AS MATERIALIZED (SELECT point, seeds FROM done JOIN whole USING (point)"
        "  GROUP BY point, seeds HAVING count(DISTINCT policy) = max(n))"
        " SELECT run_id FROM done WHERE point IN (SELECT point FROM shared)"
        " AND (point, seeds) NOT IN shared", rows->str);
    g_autoptr(GHashTable) unpaired = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free,
                                                           NULL);
    while (analysis_row(subject->results, s)) {
        const int64_t id = sqlite3_column_int64(s, 0);
        g_hash_table_add(unpaired, g_memdup2(&id, sizeof id));
    }
    GArray *paired = g_array_new(FALSE, FALSE, sizeof(int64_t));
    ANALYSIS_EACH_IN(const int64_t, id, subject->run_ids)
        if (!g_hash_table_contains(unpaired, id))
            g_array_append_vals(paired, id, 1);
    return paired;
}
