/* See failure_loss.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/accuracy/failure_loss.h"
#include "analysis/results/run_values.h"

#include <math.h>

bool analysis_outages_are_of_probes(analysis_results *r, const char *ids)
{
    return analysis_any(r,
        "WITH probe AS (SELECT run_id, substr(key, 1, length(key) - length('probe')) AS section"
        "  FROM run_param p WHERE run_id IN (SELECT run_id FROM failure WHERE run_id IN (%s))"
        "  AND key GLOB 'traffic*.probe' AND value = 'on' AND NOT EXISTS (SELECT 1 FROM metric"
        "   WHERE run_id = p.run_id AND node_id IS NULL AND name = 'downtime_per_node'))"
        " SELECT 1 FROM probe GROUP BY run_id HAVING min(EXISTS (SELECT 1 FROM run_param p"
        "  WHERE p.run_id = probe.run_id AND (key = section || 'nodes' AND value <> '100 %%'"
        "  OR key IN (section || 'class', section || 'site') AND value <> '')))", ids);
}

double analysis_outage_loss_share(analysis_results *r, const analysis_runs *runs)
{
    if (analysis_outages_are_of_probes(r, runs->ids))
        return NAN;
    const analysis_sample part = analysis_metric(r, runs, "failure_lost_packets");
    const analysis_sample all = analysis_metric(r, runs, "lost_packets");
    return part.n == all.n && all.mean > 0 ? part.mean / all.mean : NAN;
}

/* A row of failure_traffic has the end of its second. The windows of a failure follow each other
 * from its start, or from the end of the warm-up, and the last one may outlast the failure. */
static gpointer read_peak_loss(analysis_results *r, const char *ids)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(r, 0,
        "WITH periods AS (SELECT DISTINCT run_id, max(began_ns, 1e9 * quantity(value)) AS from_ns,"
        "  coalesce(ended_ns, 9e18) AS to_ns FROM run_param CROSS JOIN failure USING (run_id)"
        "  WHERE run_id IN (%s) AND key = 'scenario.warm-up'),"
        " windows AS (SELECT run_id,"
        "  total(lost_packets) / total(" ANALYSIS_SENT_IN_SECOND ") AS ratio"
        "  FROM periods CROSS JOIN failure_traffic USING (run_id)"
        "  WHERE to_ns > from_ns AND t_ns > from_ns AND t_ns < to_ns + 10e9"
        "  GROUP BY run_id, from_ns, to_ns, CAST((t_ns - from_ns - 1) / 10e9 AS INTEGER)"
        "  HAVING count(*) = 10)"
        " SELECT avg(peak), max(peak)"
        " FROM (SELECT max(ratio) AS peak FROM windows GROUP BY run_id)", ids);
    analysis_peak_loss peak = {NAN, NAN};
    if (analysis_row(r, s) && sqlite3_column_type(s, 0) != SQLITE_NULL)
        peak = (analysis_peak_loss){sqlite3_column_double(s, 0), sqlite3_column_double(s, 1)};
    return g_memdup2(&peak, sizeof peak);
}

analysis_peak_loss analysis_peak_failure_loss(analysis_results *r, const analysis_runs *runs)
{
    static const analysis_fact fact = {read_peak_loss, g_free};
    return *(const analysis_peak_loss *)analysis_fact_of(r, &fact, runs->ids);
}
