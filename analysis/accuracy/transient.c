/* See transient.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/accuracy/transient.h"

#include <math.h>

/* The runs whose queues still held a backlog from the start when the warm-up ended. */
typedef struct backlog_count {
    guint runs, of_runs;
    GArray *run_ids;            /* receives their int64_t identifiers */
    bool has_clear_case;        /* in one of them, no burst of traffic can explain it */
} backlog_count;

typedef struct queue_range {
    double least, mean, most;
} queue_range;

bool analysis_has_constant_conditions(analysis_results *results, int64_t run_id)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(results, run_id,
        "SELECT 1 FROM run_param WHERE run_id = ?1"
        " AND ((key GLOB 'home-agent *.fail' OR key GLOB 'traffic*.schedule'"
        " OR key GLOB 'failure *.kind') AND value <> ''"
        " OR (key GLOB 'traffic*.stop' OR key GLOB 'home-agent *.join') AND value <> '0 s')");
    return !analysis_row(results, s);
}

/* Traffic and losses that begin by `start_s` count as a part of the start. */
static bool is_undisturbed_after(analysis_results *results, int64_t run_id, double start_s)
{
    if (!analysis_has_constant_conditions(results, run_id))
        return false;
    g_autoptr(sqlite3_stmt) s = analysis_query(results, run_id,
        "SELECT 1 FROM run_param WHERE run_id = ?1 AND ("
        "(key GLOB 'traffic*.start' OR key GLOB 'loss *.start') AND quantity(value) > ?2"
        " OR key = 'mobile-nodes.crowd' AND value <> '0' OR key GLOB 'threat *.kind'"
        " OR key GLOB '*.model' AND value IN ('trace', 'commute'))");
    sqlite3_bind_double(s, 2, start_s);
    return !analysis_row(results, s);
}

bool analysis_has_one_transient(analysis_results *results, int64_t run_id)
{
    return is_undisturbed_after(results, run_id, 0);
}

/* ---- queues ---------------------------------------------------------------------------------- */

/* The queue over the samples from..to-1, of which there must be at least one. */
static queue_range queue_range_of(const GArray *queue, guint from, guint to)
{
    queue_range q = {INFINITY, 0, 0};
    for (guint i = from; i < to; i++) {
        const double packets = g_array_index(queue, double, i);
        q = (queue_range){MIN(q.least, packets), q.mean + packets / (to - from),
                          MAX(q.most, packets)};
    }
    return q;
}

/* A run has a backlog from its start if its longest queue, at the end of the warm-up, is far longer
 * than at any time in the second half of the measurement. A backlog that drains slowly lasts into
 * that half; it shows as a queue that is longer throughout the first quarter than in the last. The
 * sum of the queues would also fall if one agent recovers while another stays overloaded, which no
 * warm-up excludes. */
static void count_backlog(analysis_results *results, int64_t run_id, backlog_count *backlog)
{
    enum { FACTOR = 2, MARGIN_PACKETS = 10 };
    const double warm_up_s = analysis_warm_up_s(results, run_id);
    g_autoptr(GArray) queue = g_array_new(FALSE, FALSE, sizeof(double));
    g_autoptr(sqlite3_stmt) s = analysis_query(results, run_id,
        "SELECT t_ns / 1e9, max(queue_packets) FROM ha_sample WHERE run_id = ?1"
        " GROUP BY t_ns ORDER BY t_ns");
    guint first = 0;            /* the first sample after the warm-up */
    while (analysis_row(results, s)) {
        const double packets = sqlite3_column_double(s, 1);
        g_array_append_val(queue, packets);
        first += sqlite3_column_double(s, 0) < warm_up_s;
    }
    const guint end = queue->len;
    if (end - first < 2)
        return;
    const guint quarter = MAX((end - first) / 4, 1);
    const bool has_drained = g_array_index(queue, double, first) >
        FACTOR * queue_range_of(queue, (first + end) / 2, end).most + MARGIN_PACKETS;
    const bool drains_slowly = queue_range_of(queue, first, first + quarter).least >
                               queue_range_of(queue, end - quarter, end).mean + MARGIN_PACKETS;
    backlog->runs += has_drained || drains_slowly;
    if (has_drained || drains_slowly)
        g_array_append_val(backlog->run_ids, run_id);
    if (has_drained && first > 0 && queue_range_of(queue, first / 2, first).least > MARGIN_PACKETS)
        backlog->has_clear_case = true;
}

/* A burst at the end of the warm-up looks like a backlog, so a few unclear cases count as none. */
static backlog_count backlog_of(analysis_results *results, const char *ids, GArray *run_ids)
{
    backlog_count backlog = {.run_ids = run_ids};
    g_autoptr(sqlite3_stmt) s = analysis_query(results, 0,
                                               "SELECT run_id FROM run WHERE run_id IN (%s)", ids);
    for (; analysis_row(results, s); backlog.of_runs++)
        if (analysis_has_constant_conditions(results, sqlite3_column_int64(s, 0)))
            count_backlog(results, sqlite3_column_int64(s, 0), &backlog);
    if (2 * backlog.runs < MAX(backlog.of_runs, 3) && !backlog.has_clear_case)
        backlog.runs = 0;
    return backlog;
}

/* ---- reassignments --------------------------------------------------------------------------- */

/* SQL: a metric of the row `run`; 0 if it has no value. */
#define RUN_METRIC(NAME) \
    "(SELECT total(value) FROM metric WHERE run_id = run.run_id AND node_id IS NULL" \
    " AND name = '" NAME "')"

/* Do the outages of reassignments explain a tenth of the loss? Their share of the nodes' time
 * estimates the share of packets that they cost. */
static bool reassignments_cause_loss(analysis_results *results, const char *ids)
{
    return analysis_number(results,
        "SELECT total(" RUN_METRIC("moves_per_mn_hour") " / 3600 * " RUN_METRIC("outage_mean") ")"
        " / total(" RUN_METRIC("loss_ratio") ") FROM run WHERE run_id IN (%s)", ids) >= 0.1;
}

/* The reassignments of some runs, early in the measurement and in the rest of it. The early part is
 * as long as the warm-up, but at least a quarter and at most half of the measurement. */
typedef struct reassignment_count {
    int64_t early, late;
    guint runs, of_runs;        /* `runs` have an early one */
} reassignment_count;

static void count_reassignments(analysis_results *results, int64_t run_id,
                                reassignment_count *count, GArray *run_ids)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(results, run_id,
        "SELECT total(t_ns - ?2 < min(max(?2, (simulated_ns - ?2) / 4), (simulated_ns - ?2) / 2)),"
        " count(*) FROM event JOIN run USING (run_id)"
        " WHERE run_id = ?1 AND kind = 'move' AND t_ns >= ?2");
    sqlite3_bind_double(s, 2, analysis_warm_up_s(results, run_id) * 1e9);
    if (!analysis_row(results, s))
        return;
    const int64_t early = sqlite3_column_int64(s, 0);
    count->early += early;
    count->late += sqlite3_column_int64(s, 1) - early;
    count->runs += early > 0;
    if (early > 0)
        g_array_append_val(run_ids, run_id);
}

/* A policy that evens out the initial placement and then rests makes nearly all its reassignments
 * early. One that goes on reassigning does so only by chance, so most replications must show it,
 * and at least two. */
static bool find_initial_reassignments(analysis_results *results, const char *ids, GArray *run_ids)
{
    enum { FEWEST_EARLY = 5, EARLY_PER_LATE = 10 };
    if (!reassignments_cause_loss(results, ids))
        return false;
    reassignment_count count = {0};
    g_autoptr(sqlite3_stmt) s = analysis_query(results, 0,
                                               "SELECT run_id FROM run WHERE run_id IN (%s)", ids);
    for (; analysis_row(results, s); count.of_runs++) {
        const int64_t run_id = sqlite3_column_int64(s, 0);
        /* Traffic that begins late in the warm-up is a surge, whose effect is meant to be seen. */
        if (is_undisturbed_after(results, run_id, analysis_warm_up_s(results, run_id) / 2))
            count_reassignments(results, run_id, &count, run_ids);
    }
    return count.early >= MAX(FEWEST_EARLY, EARLY_PER_LATE * count.late) &&
           2 * count.runs >= MAX(count.of_runs, 3);
}

void analysis_find_transients(analysis_results *results, const char *ids, GArray *run_ids)
{
    guint before = run_ids->len;
    if (backlog_of(results, ids, run_ids).runs == 0)
        g_array_set_size(run_ids, before);
    before = run_ids->len;
    if (!find_initial_reassignments(results, ids, run_ids))
        g_array_set_size(run_ids, before);
}
