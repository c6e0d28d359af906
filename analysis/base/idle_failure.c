/* See idle_failure.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/idle_failure.h"

/* SQL: the packets that the agent of failure `f` had tunnelled by the last sample before it
 * (BACK "0"), or by the sample before that ("1"). */
#define TUNNELLED(BACK) \
    "(SELECT tunnelled_packets FROM ha_sample s WHERE s.run_id = f.run_id" \
    " AND s.node_id = f.node_id AND s.t_ns <= f.began_ns" \
    " ORDER BY t_ns DESC LIMIT 1 OFFSET " BACK ")"

/* SQL: failure `f` met an idle agent. If the agent had nodes and none lost a packet, the failover
 * was lossless and the agent was not idle. In older files the counts cover only nodes with probes,
 * so the samples must also show that the agent forwarded nothing. Interruptions of unknown cause
 * may be due to the failure, so a run that has some has no idle failure. An idle agent can still
 * cause outages, as a hung standby does when it claims a group, but these are not a failover. */
#define IDLE "(nodes_bound = 0" \
             " AND coalesce(" TUNNELLED("0") " = " TUNNELLED("1") ", 1)" \
             " AND NOT EXISTS (SELECT 1 FROM metric m WHERE m.run_id = f.run_id" \
             "  AND m.name = 'failure_nodes_unattributed' AND m.value > 0))"

/* Older files do not record which nodes a failure affected. */
static bool counts_nodes(analysis_results *r)
{
    return analysis_any(r, "SELECT 1 FROM pragma_table_info('failure') WHERE name = 'nodes_bound'");
}

const char *analysis_idle_failure_sql(analysis_results *r)
{
    return counts_nodes(r) ? IDLE : "0";
}
