/* See forced_moves.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/forced_moves.h"

/* SQL: a row for each failure of the runs %s after whose start the agent lost a node by a
 * reassignment that `moves` counts. Without recorded events, any reassignment may be such a one. */
#define FAILURES_WITH_MOVES \
    "SELECT 1 FROM failure f JOIN run_param w USING (run_id) WHERE run_id IN (%s)" \
    " AND w.key = 'scenario.warm-up' AND " HAS_METRIC("moves") \
    " AND (EXISTS (SELECT 1 FROM event e" \
    "  WHERE e.run_id = f.run_id AND e.kind = 'move' AND e.from_node_id = f.node_id" \
    "  AND e.t_ns >= max(f.began_ns, 1e9 * quantity(w.value)))" \
    " OR " HAS_SETTING("record.events", "off") ")"
#define HAS_METRIC(NAME) \
    "EXISTS (SELECT 1 FROM metric m WHERE m.run_id = f.run_id AND m.node_id IS NULL" \
    " AND m.name = '" NAME "' AND m.value > 0)"
#define HAS_SETTING(KEY, VALUE) \
    "EXISTS (SELECT 1 FROM run_param p WHERE p.run_id = f.run_id AND p.key = '" KEY "'" \
    " AND p.value = '" VALUE "')"

GPtrArray *analysis_forced_moves_notes(analysis_results *r, const char *ids)
{
    GPtrArray *notes = g_ptr_array_new_with_free_func(g_free);
    /* Under active-standby, a standby takes over from a draining master instead. */
    if (analysis_any(r, FAILURES_WITH_MOVES " AND kind = 'leave' AND NOT "
                        HAS_SETTING("system.kind", "active-standby"), ids))
        g_ptr_array_add(notes, g_strdup("reassignments include those that a drain orders. To "
                                        "compare the cost of balancing, remove the drain"));
    if (analysis_any(r, FAILURES_WITH_MOVES " AND kind <> 'leave' AND "
                        HAS_METRIC("nodes_taken_over"), ids))
        g_ptr_array_add(notes, g_strdup("under haha, the failover itself counts as reassignments. "
                                        "To compare the cost of balancing, remove the failure"));
    return notes;
}
