/* See forced_moves.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/forced_moves.h"

/* SQL: a row for each failure of those runs among %s that counted a reassignment. */
#define FAILURES_WITH_MOVES \
    "SELECT 1 FROM failure f WHERE run_id IN (%s) AND EXISTS (SELECT 1 FROM metric m" \
    " WHERE m.run_id = f.run_id AND m.node_id IS NULL AND name = 'moves' AND value > 0)"
#define HAS_SYSTEM(KIND) \
    "EXISTS (SELECT 1 FROM run_param p WHERE p.run_id = f.run_id AND key = 'system.kind'" \
    " AND value = '" KIND "')"

GPtrArray *analysis_forced_moves_notes(analysis_results *r, const char *ids)
{
    GPtrArray *notes = g_ptr_array_new_with_free_func(g_free);
    /* Under active-standby, a standby takes over from a draining master instead. */
    if (analysis_any(r, FAILURES_WITH_MOVES " AND kind = 'leave' AND NOT "
                        HAS_SYSTEM("active-standby"), ids))
        g_ptr_array_add(notes, g_strdup("reassignments include those that a drain orders. To "
                                        "compare the cost of balancing, remove the drain"));
    if (analysis_any(r, FAILURES_WITH_MOVES " AND kind <> 'leave' AND " HAS_SYSTEM("haha"), ids))
        g_ptr_array_add(notes, g_strdup("under haha, the failover itself counts as reassignments. "
                                        "To compare the cost of balancing, remove the failure"));
    return notes;
}
