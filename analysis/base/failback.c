/* See failback.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/failback.h"

/* The event `group-given-up` is recorded only when the interim master receives the recovered
 * agent's VRRP advertisement. Outages that begin up to 1 s earlier also belong to the failback. */
const char *analysis_failback_note(analysis_results *r, const char *ids)
{
    const bool has_outages = analysis_has_table(r, "outage") && analysis_any(r,
        "WITH back AS MATERIALIZED (SELECT run_id, failure, ended_ns,"
        "  (SELECT min(t_ns) FROM event e WHERE e.run_id = f.run_id AND mn_id IS NULL"
        "   AND e.kind = 'group-given-up' AND t_ns >= f.ended_ns) AS at_ns"
        "  FROM failure f WHERE run_id IN (SELECT run_id FROM metric WHERE run_id IN (%s)"
        "   AND name = 'takeovers' AND value > 0))"
        " SELECT 1 FROM back CROSS JOIN outage o USING (run_id, failure)"
        " WHERE began_ns > max(back.ended_ns, at_ns - 1e9)", ids);
    return has_outages ? "Outages include those at a VRRP failback, which may be much shorter or "
                         "longer. To exclude them, set system.preempt = off" : NULL;
}
