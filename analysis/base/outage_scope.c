/* See outage_scope.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/outage_scope.h"

#include "analysis/base/format.h"

const char *analysis_failback_note(analysis_results *r, const char *ids)
{
    const bool has_outages = analysis_has_table(r, "outage") && analysis_any(r,
        "WITH " ANALYSIS_FAILBACKS " SELECT 1 FROM failbacks CROSS JOIN outage"
        " USING (run_id, failure) WHERE began_ns > failback_ns", ids);
    if (!has_outages)
        return NULL;
    /* An isolated master stays a master, so one of two must give up even without preemption. */
    const bool preempts = analysis_any(r, "SELECT 1 FROM run_param WHERE run_id IN (%s)"
                                          " AND key = 'system.preempt' AND value = 'on'", ids);
    return analysis_print("Outages include those at a VRRP failback, which may be much shorter or "
                          "longer. To exclude them, %s", preempts ? "set system.preempt = off"
                          : "let the failure last until the end of the run");
}

const char *analysis_early_outages_note(analysis_results *r, const char *ids)
{
    const bool any = analysis_has_table(r, "outage") && analysis_any(r,
        "SELECT 1 FROM run_param p CROSS JOIN failure f USING (run_id) WHERE run_id IN (%s)"
        " AND key = 'scenario.warm-up' AND began_ns < 1e9 * quantity(value) AND EXISTS"
        " (SELECT 1 FROM outage o WHERE o.run_id = f.run_id AND o.failure = f.failure"
        "  AND o.began_ns < 1e9 * quantity(p.value))", ids);
    return any ? "Outages include those that began in the warm-up, whereas the loss excludes that "
                 "time. To count both, let the agent fail after scenario.warm-up" : NULL;
}

const char *analysis_new_sessions_note(analysis_results *r, const char *ids)
{
    if (!analysis_has_table(r, "outage"))
        return NULL;
    /* A run that recorded no registrations does not tell which sessions were new. */
    g_autofree char *shares = analysis_text(r,
        "WITH runs AS MATERIALIZED (SELECT run_id FROM run_param p WHERE run_id IN (%s)"
        "  AND key = 'mobile-nodes.session-length' AND quantity(value) > 0"
        "  AND EXISTS (SELECT 1 FROM outage o WHERE o.run_id = p.run_id)),"
        " first AS MATERIALIZED (SELECT run_id, mn_id, min(t_ns) AS t_ns FROM event"
        "  WHERE run_id IN runs AND kind = 'registered' GROUP BY run_id, mn_id),"
        " outages AS (SELECT policy, coalesce(began_ns < first.t_ns, 1) AS is_new,"
        "  (ended_ns - began_ns) / 1e9 AS seconds FROM outage JOIN run USING (run_id)"
        "  LEFT JOIN first USING (run_id, mn_id) WHERE run_id IN (SELECT run_id FROM first))"
        " SELECT group_concat(part, '; ') FROM (SELECT printf('%%.0f %%%% of the outage time under"
        " %%s', 100 * total(seconds * is_new) / total(seconds), policy) AS part FROM outages"
        "  GROUP BY policy HAVING total(seconds * is_new) > total(seconds) / 10)", ids);
    return shares ? analysis_print("Outages include the waits of new sessions for their first "
                                   "registration, which are not failovers (%s)", shares) : NULL;
}

const char *analysis_backoff_note(analysis_results *r, const char *ids)
{
    const bool any = analysis_has_table(r, "outage") && analysis_any(r,
        "SELECT 1 FROM metric m WHERE run_id IN (%s) AND name = 'downloads' AND value > 0"
        " AND EXISTS (SELECT 1 FROM outage o WHERE o.run_id = m.run_id)"
        " AND NOT EXISTS (SELECT 1 FROM run_param p WHERE p.run_id = m.run_id"
        "  AND key GLOB 'traffic*.probe' AND p.value = 'on')", ids);
    return any ? "The outage of a download includes its retransmission backoff, so it can last "
                 "well beyond the return of service" : NULL;
}
