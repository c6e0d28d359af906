/* See failback.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/failback.h"

#include "analysis/base/format.h"

/* A failback is the first time that a master gives up a group after an agent's return, unless
 * another failure has begun by then. Losses are recorded by the second, so the note counts the
 * second of the failback and the next one. */
const char *analysis_failback_note(analysis_results *r, const char *ids)
{
    if (!analysis_has_table(r, "failure_second"))
        return NULL;
    const double lost = analysis_number(r,
        "WITH back AS MATERIALIZED (SELECT run_id, (SELECT min(t_ns) FROM event e"
        "  WHERE e.run_id = f.run_id AND mn_id IS NULL AND e.kind = 'group-given-up'"
        "  AND t_ns >= f.ended_ns AND NOT EXISTS (SELECT 1 FROM failure g"
        "   WHERE g.run_id = f.run_id AND g.began_ns BETWEEN f.ended_ns AND t_ns)) AS at_ns"
        "  FROM failure f WHERE run_id IN (SELECT run_id FROM metric WHERE run_id IN (%s)"
        "   AND name = 'takeovers' AND value > 0))"
        " SELECT max((SELECT sum(lost_packets) FROM failure_second s WHERE s.run_id = back.run_id"
        "  AND t_ns > at_ns AND t_ns <= at_ns + 2e9)) FROM back WHERE NOT EXISTS (SELECT 1"
        "  FROM outage o WHERE o.run_id = back.run_id AND began_ns BETWEEN at_ns AND at_ns + 2e9)",
        ids);
    if (!(lost > 0))
        return NULL;
    return analysis_print("Outages omit the VRRP failback to an agent that has returned; up to %s "
                          "packet%s lost within 2 s of one", analysis_format_count(lost),
                          lost == 1 ? " was" : "s were");
}
