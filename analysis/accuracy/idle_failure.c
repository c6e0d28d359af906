/* See idle_failure.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/accuracy/idle_failure.h"

/* SQL: the bindings of the agent of failure `f`, in its last sample before that failure. */
#define BINDINGS \
    "(SELECT mn_count FROM ha_sample s WHERE s.run_id = f.run_id AND s.node_id = f.node_id" \
    " AND s.t_ns < f.began_ns ORDER BY t_ns DESC LIMIT 1)"

/* SQL: failure `f` met an idle agent. nodes_bound counts only nodes with traffic, so the samples
 * must also show that the agent had no bindings. Interruptions of unknown cause may be due to the
 * failure, so a run that has some has no idle failure. Nor is a failure idle if it interrupts the
 * nodes of other agents, as a hung standby can. */
#define IDLE "(nodes_bound = 0 AND nodes_hit = 0 AND coalesce(" BINDINGS ", 0) = 0" \
             " AND NOT EXISTS (SELECT 1 FROM outage o WHERE o.run_id = f.run_id" \
             "  AND o.failure = f.failure)" \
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
