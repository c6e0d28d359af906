/* See rejected.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/figures/rejected.h"

#include <math.h>

#include "analysis/figures/unserved.h"

/* Returns SQL for a FROM clause, with the waits of run ?1 as (node, seconds, ended_ns). The end of
 * the run ends a wait. g_free. */
static char *rejected_waits_sql(analysis_results *r, int64_t run_id)
{
    g_autofree char *periods = analysis_rejected_periods_sql(r, run_id);
    return g_strdup_printf(
        "(SELECT node, (min(ended, simulated_ns / 1e6) - began) / 1e3 AS seconds,"
        " ended * 1e6 AS ended_ns FROM (%s) JOIN run ON run_id = ?1)", periods);
}

static analysis_rejected count_rejected(analysis_results *r, int64_t run_id, const char *condition)
{
    g_autofree char *waits = rejected_waits_sql(r, run_id);
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id,
        "SELECT count(DISTINCT node), max(seconds), max(ended_ns >= simulated_ns) FROM %s"
        " JOIN run ON run_id = ?1 WHERE %s", waits, condition);
    if (!analysis_row(r, s))
        return (analysis_rejected){0};
    return (analysis_rejected){(guint)sqlite3_column_int(s, 0), sqlite3_column_double(s, 1),
                               sqlite3_column_int(s, 2)};
}

analysis_rejected analysis_rejected_in_run(analysis_results *r, int64_t run_id)
{
    return count_rejected(r, run_id, "true");
}

analysis_rejected analysis_rejected_without_outage(analysis_results *r, const analysis_runs *runs)
{
    analysis_rejected all = {0};
    ANALYSIS_EACH_IN(const int64_t, run_id, runs->run_ids) {
        const analysis_rejected one = count_rejected(r, *run_id,
            "ended_ns > (SELECT min(began_ns) FROM failure WHERE run_id = ?1)"
            " AND node NOT IN (SELECT mn_id FROM outage WHERE run_id = ?1)");
        all.nodes += one.nodes;
        all.longest_s = fmax(all.longest_s, one.longest_s);
        all.has_unfinished = all.has_unfinished || one.has_unfinished;
    }
    return all;
}

GPtrArray *analysis_longest_rejected(analysis_results *r, int64_t run_id, guint most)
{
    GPtrArray *names = g_ptr_array_new();
    g_autofree char *waits = rejected_waits_sql(r, run_id);
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id,
        "SELECT (SELECT name FROM node n WHERE run_id = ?1 AND node_id = w.node) FROM %s w"
        " GROUP BY w.node ORDER BY max(seconds) DESC, w.node LIMIT %u", waits, most);
    while (analysis_row(r, s))
        g_ptr_array_add(names, (gpointer)analysis_column(s, 0));
    return names;
}
