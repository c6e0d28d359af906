/* See requests.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/results/requests.h"

#include "analysis/results/recency.h"

/* A scenario's last source is unknown while a command runs, or after it was killed. That command
 * may have reused runs that an earlier edit superseded, so their source counts as unknown too. */
static gpointer read_standings(analysis_results *r, const char *unused)
{
    (void)unused;
    GHashTable *standings = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, NULL);
    g_autoptr(sqlite3_stmt) s = analysis_query(r, 0,
        "WITH known AS (SELECT scenario, source_sha256, max(request_id) FROM request"
        "  WHERE source_sha256 NOT NULL GROUP BY 1)"
        " SELECT q.run_id, max(CASE WHEN latest.source_sha256 IS NULL"
        "  THEN iif(q.source_sha256 <> known.source_sha256, NULL, %d)"
        "  WHEN q.source_sha256 <> latest.source_sha256 THEN %d"
        "  WHEN command IN ('run', 'compare') THEN %d WHEN command NOT NULL THEN %d END)"
        " FROM request q LEFT JOIN (" ANALYSIS_LAST_SOURCES ") latest USING (scenario)"
        " LEFT JOIN known USING (scenario) GROUP BY 1",
        ANALYSIS_CURRENT, ANALYSIS_SUPERSEDED, ANALYSIS_CURRENT_UNSWEPT, ANALYSIS_CURRENT);
    while (analysis_row(r, s)) {
        const int64_t id = sqlite3_column_int64(s, 0);
        const int standing = sqlite3_column_type(s, 1) == SQLITE_NULL ? ANALYSIS_UNKNOWN_SOURCE
                                                                      : sqlite3_column_int(s, 1);
        g_hash_table_insert(standings, g_memdup2(&id, sizeof id), GINT_TO_POINTER(standing));
    }
    return standings;
}

analysis_run_standing analysis_run_standing_of(analysis_results *r, int64_t run_id)
{
    static const analysis_fact fact = {read_standings, (GDestroyNotify)g_hash_table_unref};
    GHashTable *standings = (GHashTable *)analysis_fact_of(r, &fact, "");
    gpointer standing;
    return g_hash_table_lookup_extended(standings, &run_id, NULL, &standing)
        ? (analysis_run_standing)GPOINTER_TO_INT(standing) : ANALYSIS_CURRENT;
}

int64_t analysis_last_comparison(analysis_results *r, const char *ids)
{
    return (int64_t)analysis_number(r,
        "SELECT request_id FROM request JOIN run USING (run_id) WHERE run_id IN (%s)"
        " AND command NOT NULL GROUP BY 1 HAVING count(DISTINCT policy) > 1 ORDER BY 1 DESC", ids);
}

bool analysis_is_requested(analysis_results *r, int64_t request_id, int64_t run_id)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id,
        "SELECT 1 FROM request WHERE run_id = ?1 AND request_id = ?2");
    sqlite3_bind_int64(s, 2, request_id);
    return analysis_row(r, s);
}
