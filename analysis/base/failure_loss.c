/* See failure_loss.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/failure_loss.h"

#include <math.h>

double analysis_outage_loss_share(analysis_results *r, const analysis_runs *runs)
{
    const analysis_sample part = analysis_metric(r, runs, "failure_lost_packets");
    const analysis_sample all = analysis_metric(r, runs, "lost_packets");
    return part.n == all.n && all.mean > 0 ? part.mean / all.mean : NAN;
}

/* A row of failure_second has the end of its second. DISTINCT counts a second once if failures
 * overlap. */
double analysis_loss_during_failures(analysis_results *r, const analysis_runs *runs)
{
    if (!analysis_has_table(r, "failure_second"))
        return NAN;
    return analysis_number(r,
        "WITH seconds AS (SELECT DISTINCT run_id, t_ns, lost_packets, delivered_packets"
        "  FROM run_param CROSS JOIN failure USING (run_id)"
        "  CROSS JOIN failure_second USING (run_id) WHERE run_id IN (%s)"
        "  AND key = 'scenario.warm-up' AND t_ns > max(began_ns, 1e9 * quantity(value))"
        "  AND t_ns < coalesce(ended_ns, 9e18) + 1e9)"
        " SELECT avg(ratio) FROM (SELECT total(lost_packets)"
        "  / total(lost_packets + delivered_packets) AS ratio FROM seconds GROUP BY run_id)",
        runs->ids);
}
