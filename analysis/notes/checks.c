/* See checks.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/notes/checks.h"

#include "analysis/base/bottlenecks.h"
#include "analysis/base/idle_failure.h"
#include "analysis/base/transient.h"

/* SQL: a setting and a metric of the row `run`. */
#define SETTING(KEY) "(SELECT value FROM run_param WHERE run_id = run.run_id AND key = " KEY ")"
#define MEASURED(NAME) \
    "(SELECT value FROM metric WHERE run_id = run.run_id AND node_id IS NULL AND name = " NAME ")"

static char *check_incomplete_runs(analysis_results *results, const char *ids)
{
    (void)results;
    return g_strdup_printf("SELECT run_id, status, NULL FROM run WHERE run_id IN (%s)"
                           " AND status <> 'complete'", ids);
}

/* Agents that fail together, as those of a site do, test failover if any of them is busy. */
static char *check_idle_failures(analysis_results *results, const char *ids)
{
    return g_strdup_printf(
        "SELECT run_id, NULL, NULL FROM failure f WHERE run_id IN (%s) GROUP BY run_id"
        " HAVING min(%s)", ids, analysis_idle_failure_sql(results));
}

/* A burst at the end of the warm-up looks like a backlog, so replications are judged together. */
static char *check_warm_up(analysis_results *results, const char *ids)
{
    g_autoptr(GPtrArray) groups = analysis_texts(results,
        "SELECT group_concat(run_id) FROM run WHERE run_id IN (%s) GROUP BY policy, "
        ANALYSIS_POINT, ids);
    g_autoptr(GArray) affected = g_array_new(FALSE, FALSE, sizeof(int64_t));
    ANALYSIS_EACH(const char, group, groups)
        analysis_find_transients(results, group, affected);
    g_autofree char *affected_ids = analysis_ids(affected);
    return g_strdup_printf("SELECT run_id, NULL, NULL FROM run WHERE run_id IN (%s)", affected_ids);
}

/* Only the busiest link is named, since a scenario may have hundreds of sites. */
static char *check_link_loads(analysis_results *results, const char *ids)
{
    (void)results;
    return g_strdup_printf(
        "WITH overloaded AS (SELECT run_id, name, value FROM metric WHERE run_id IN (%s)"
        "  AND node_id IS NULL AND value > 1.005 AND " ANALYSIS_NAMES_LINK ")"
        " SELECT run_id, (SELECT " ANALYSIS_LINK_WORDS " FROM overloaded ORDER BY value DESC, name"
        "  LIMIT 1), value FROM overloaded", ids);
}

/* SQL: the queue occupancy, as a share, above which the policy reacts; NULL for other policies. */
#define QUEUE_THRESHOLD \
    "quantity(" SETTING("CASE " SETTING("'policy.name'") " WHEN 'threshold' THEN 'policy.high'" \
                        " WHEN 'hybrid' THEN 'policy.light' END") ") / 100"

/* Thresholds are shares of reference-packets and reference-bytes, not of the buffer. */
static char *check_buffer_sizes(analysis_results *results, const char *ids)
{
    (void)results;
    return g_strdup_printf(
        "SELECT run_id, NULL, NULL FROM run WHERE run_id IN (%s)"
        " AND " SETTING("'policy.queue-signal'") " <> 'rate'"
        " AND EXISTS (SELECT 1 FROM measured_loss WHERE run_id = run.run_id"
        "  AND cause = 'queue-full') AND " QUEUE_THRESHOLD " >= max("
        MEASURED("'peak_queue_packets'") " / quantity(" SETTING("'policy.reference-packets'") "),"
        MEASURED("'peak_queue_bytes'") " / quantity(" SETTING("'policy.reference-bytes'") "))",
        ids);
}

/* A node retransmits an IKE request after about a second, so a longer wait is a backlog. */
static char *check_ike_waits(analysis_results *results, const char *ids)
{
    (void)results;
    return g_strdup_printf("SELECT run_id, NULL, value FROM metric WHERE run_id IN (%s)"
                           " AND name = 'ike_wait_p99' AND value > 1", ids);
}

const analysis_check analysis_checks[] = {
    {"incomplete-run", check_incomplete_runs},
    {"idle-failure", check_idle_failures},
    {"short-warm-up", check_warm_up},
    {"overloaded-link", check_link_loads},
    {"small-buffer", check_buffer_sizes},
    {"ike-backlog", check_ike_waits},
    {NULL, NULL},
};
