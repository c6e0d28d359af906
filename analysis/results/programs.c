/* See programs.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/results/programs.h"

#include <string.h>

char *analysis_invocation_time(const char *name)
{
    g_autofree char *time = g_strndup(name ? name : "", strlen("2026-03-01T14:05:09"));
    return g_strconcat(g_strdelimit(time, "T", ' '), " UTC", NULL);
}

GHashTable *analysis_superseded_runs(analysis_results *r, const char *ids)
{
    GHashTable *superseded = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, NULL);
    g_autoptr(sqlite3_stmt) s = analysis_query(r, 0,
        "SELECT run_id FROM (SELECT run_id, series, first_value(series) OVER (PARTITION BY policy"
        "  ORDER BY invocation DESC) AS newest FROM run_program JOIN run USING (run_id)"
        "  WHERE run_id IN (%s)) WHERE series <> newest", ids);
    while (analysis_row(r, s)) {
        int64_t id = sqlite3_column_int64(s, 0);
        g_hash_table_add(superseded, g_memdup2(&id, sizeof id));
    }
    return superseded;
}
