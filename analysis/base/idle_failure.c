/* See idle_failure.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/idle_failure.h"

#include "analysis/base/format.h"

/* SQL: the packets that the agent of failure `f` had tunnelled by the last sample before it
 * (BACK "0"), or by the sample before that ("1"). */
#define TUNNELLED(BACK) \
    "(SELECT tunnelled_packets FROM ha_sample s WHERE s.run_id = f.run_id" \
    " AND s.node_id = f.node_id AND s.t_ns <= f.began_ns" \
    " ORDER BY t_ns DESC LIMIT 1 OFFSET " BACK ")"

/* SQL: failure `f` met an idle agent. If the agent had nodes and none lost a packet, the failover
 * was lossless and the agent was not idle. In fluid mode the counts cover only nodes with probes,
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

bool analysis_all_failures_idle(analysis_results *r, const char *run_ids)
{
    return counts_nodes(r) &&
        analysis_number(r, "SELECT min(" IDLE ") FROM failure f WHERE run_id IN (%s)", run_ids) > 0;
}

double analysis_unobserved_failures(analysis_results *r, const char *run_ids)
{
    return !counts_nodes(r) ? 0 : analysis_number(r,
        "SELECT count(*) FROM failure f WHERE run_id IN (%s) AND nodes_bound = 0 AND nodes_hit = 0"
        " AND NOT " IDLE, run_ids);
}

/* Returns the name of the agent that had forwarded most packets by began_ns, among those that do
 * not fail in these runs; or NULL. Free it with g_free. */
static char *busiest_agent(analysis_results *r, const char *run_ids, int64_t began_ns)
{
    return analysis_text(r,
        "SELECT name FROM (SELECT run_id, node_id, max(tunnelled_packets) AS packets FROM ha_sample"
        "  WHERE run_id IN (%s) AND t_ns <= %" G_GINT64_FORMAT " GROUP BY 1, 2)"
        " JOIN node USING (run_id, node_id) WHERE packets > 0"
        " AND (run_id, node_id) NOT IN (SELECT run_id, node_id FROM failure WHERE run_id IN (%s))"
        " GROUP BY name ORDER BY sum(packets) DESC, name LIMIT 1", run_ids, began_ns, run_ids);
}

const char *analysis_idle_failure_note(analysis_results *r, const char *all_ids, const char *policy)
{
    if (!counts_nodes(r))
        return NULL;
    char *own = sqlite3_mprintf("SELECT run_id FROM run WHERE run_id IN (%s) AND policy = %Q",
                                all_ids, policy);
    const char *run_ids = analysis_print("%s", own);
    sqlite3_free(own);
    /* Agents that fail at the same time, as those of a site do, count as one failure. It met an
     * idle agent only if all of them were idle. */
    g_autoptr(sqlite3_stmt) s = analysis_query(r, 0,
        "SELECT agents, min(began_ns), sum(idle), count(*), max(idle AND hit)"
        " FROM (SELECT began_ns, max(nodes_hit) AS hit,"
        "  group_concat(n.name, ' and ') AS agents, min(" IDLE ") AS idle"
        "  FROM failure f JOIN node n USING (run_id, node_id) WHERE run_id IN (%s)"
        "  GROUP BY run_id, began_ns) GROUP BY agents HAVING sum(idle) > 0 ORDER BY 2", run_ids);
    g_autoptr(GString) agents = g_string_new(NULL);
    int64_t first_ns = 0;
    bool is_always = false;     /* some agent was idle whenever it failed */
    bool has_outages = false;
    while (analysis_row(r, s)) {
        const int idle = sqlite3_column_int(s, 2), all = sqlite3_column_int(s, 3);
        first_ns = agents->len > 0 ? first_ns : sqlite3_column_int64(s, 1);
        g_string_append_printf(agents, "%s%s", agents->len > 0 ? ", " : "", analysis_column(s, 0));
        is_always = is_always || idle == all;
        has_outages = has_outages || sqlite3_column_int(s, 4);
        if (idle < all)
            g_string_append_printf(agents, " (in %d of %d cases)", idle, all);
    }
    if (agents->len == 0)
        return NULL;
    const char *met = analysis_print("Under %s, the failure of %s met an idle agent%s", policy,
                                     agents->str,
                                     has_outages ? "" : ", and no outage was measured");
    if (!is_always)
        return analysis_print("%s; those cases do not test failover", met);
    if (!analysis_all_failures_idle(r, run_ids))
        return analysis_print("%s; only the other failures can test failover", met);
    g_autofree char *busy = busiest_agent(r, run_ids, first_ns);
    return analysis_print("%s; it does not test failover%s", met,
                          busy ? analysis_print(". To test it, fail %s instead", busy) : "");
}
