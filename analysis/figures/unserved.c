/* See unserved.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/figures/unserved.h"

#include <math.h>
#include <string.h>

#include "analysis/base/clock.h"
#include "analysis/base/failure_loss.h"
#include "analysis/base/format.h"
#include "analysis/base/probes.h"
#include "analysis/base/samples.h"
#include "analysis/base/scale_label.h"
#include "analysis/figures/failure_marks.h"
#include "analysis/figures/node_service.h"

/* The time axis is divided into STEPS intervals of about one pixel. */
enum { STEPS = 800, LANE_HEIGHT = 30, HEADING_ROOM = 8, LANE_ROOM = 11 };
enum { COVER_TAG = 900 };       /* of a gnuplot object and a label */

#define COLOUR "'#7a0177'"
#define PALE "'#dfb8de'"

typedef struct unserved_lane {
    double values[STEPS];       /* the largest value in each interval */
    double most;
} unserved_lane;

typedef struct unserved_run {
    unserved_lane nodes, loss;  /* a number of nodes; the packets lost in a second */
    /* If the run of another panel does not know the nodes of a failed agent, this is the part of
     * `nodes` that such a run would count too. Otherwise it equals `nodes`. */
    unserved_lane comparable;
    double mean_packets;        /* sent in a recorded second */
    bool failed, rejected;      /* which reasons occur in `nodes` */
    bool has_downloads, knows_victims;
    double loss_from_s;         /* the loss is recorded from here on; NAN: not at all */
} unserved_run;

/* The lanes of all runs have the same axes, so that they are comparable. */
struct analysis_unserved {
    double from_s, to_s;
    double most_nodes, loss_top;
    bool has_loss;              /* some run has lost a packet in the time that is drawn */
    unserved_run runs[];        /* by group */
};

/* SQL: table `stay`, the periods between the events that give a node an agent or leave it without
 * one. A rejection does the latter before the first registration. Status 134, a duplicate address,
 * does so at any time if the argument is true, which says that such nodes give up their agent. */
#define STAYS \
    "WITH known AS (SELECT mn_id, t_ns, kind, detail, to_node_id, total(kind = 'registered')" \
    "  OVER (PARTITION BY mn_id ORDER BY t_ns) AS registrations FROM event WHERE run_id = ?1" \
    "  AND kind IN ('registered', 'move', 'rehomed', 'mn-left', 'refused'))," \
    " cause AS (SELECT *, lag(kind) OVER (PARTITION BY mn_id ORDER BY t_ns) AS previous" \
    "  FROM known WHERE kind <> 'refused' OR registrations = 0 OR (detail = '134' AND %d))," \
    " stay AS MATERIALIZED (SELECT mn_id, kind, to_node_id AS agent, t_ns AS from_ns," \
    "  lead(t_ns, 1, 9e18) OVER (PARTITION BY mn_id ORDER BY t_ns) AS to_ns FROM cause" \
    "  WHERE kind <> 'refused' OR previous IS NOT 'refused')"

/* SQL: table `harm`, the periods in which a failure is known to leave a node without service. These
 * are its outages, which outlast a failure because a restarted agent has no bindings, and, if the
 * argument is true, its times at a failed agent. An unfinished outage ends when its node leaves.
 * A rejection counts from since_ns on. For a drain that is its start, because rejections precede
 * the first loss. */
#define HARM \
    ", harm(mn_id, since_ns, from_ns, to_ns) AS MATERIALIZED (SELECT mn_id," \
    "  max(from_ns, began_ns), max(from_ns, began_ns), min(to_ns, coalesce(ended_ns, 9e18))" \
    "  FROM failure f JOIN stay s ON agent = f.node_id" \
    "  WHERE f.run_id = ?1 AND f.kind <> 'leave' AND s.kind NOT IN ('refused', 'mn-left') AND %d" \
    " UNION ALL SELECT mn_id, iif(f.kind = 'leave', f.began_ns, o.began_ns), o.began_ns," \
    "  iif(censored, coalesce(left_ns, 9e18), o.ended_ns)" \
    "  FROM outage o JOIN failure f USING (run_id, failure)" \
    "  LEFT JOIN (SELECT mn_id, max(from_ns) AS left_ns FROM stay" \
    "  WHERE kind = 'mn-left' GROUP BY 1) USING (mn_id) WHERE run_id = ?1)"

/* SQL: table `rejection`, with the time at which the node next got an agent or left. The argument
 * is service_starts_sql, since a return to the previous agent is no event. */
#define REJECTIONS \
    ", rejection AS MATERIALIZED (SELECT * FROM (SELECT mn_id, t_ns, kind," \
    "  min(iif(kind = 'refused', 9e18, t_ns)) OVER (PARTITION BY mn_id ORDER BY t_ns DESC)" \
    "  AS until_ns FROM (SELECT mn_id, t_ns, kind FROM known%s)) WHERE kind = 'refused')"

/* SQL: the periods without a working agent as node, start, end and whether a failure alone is the
 * reason, sorted by node and start. The fourth argument is true to include all of `harm`. The
 * fifth is true to include rejections, and the periods of `harm` from a rejection on. */
#define PERIODS \
    STAYS HARM REJECTIONS ", asked(all_harm, rejections) AS (VALUES (%d, %d))" \
    " SELECT mn_id, from_ns / 1e9, to_ns / 1e9, 1 FROM asked JOIN harm WHERE all_harm" \
    " UNION ALL SELECT mn_id, min(max(t_ns, from_ns)) / 1e9, min(to_ns, until_ns) / 1e9, 0" \
    "  FROM asked JOIN harm JOIN rejection USING (mn_id)" \
    "  WHERE rejections AND t_ns >= since_ns" \
    "  AND t_ns < to_ns GROUP BY mn_id, to_ns, until_ns" \
    " UNION ALL SELECT mn_id, from_ns / 1e9, to_ns / 1e9, 0 FROM asked JOIN stay" \
    "  WHERE rejections AND kind = 'refused' ORDER BY 1, 2"

/* A rejected node that registers within this time has only tried the next agent, and is not counted
 * as being without service. */
enum { NEXT_ATTEMPT_S = 2 };

typedef struct count_change {
    double t_s;
    int by;
} count_change;

static int by_change_time(gconstpointer a, gconstpointer b)
{
    const count_change *x = a, *y = b;
    return x->t_s != y->t_s ? (x->t_s > y->t_s) - (x->t_s < y->t_s) : x->by - y->by;
}

static bool has_abandoned(analysis_results *r, int64_t run_id)
{
    return analysis_abandoned_note(r, analysis_print("%" G_GINT64_FORMAT, run_id)) != NULL;
}

static const char *service_starts_sql(analysis_results *r)
{
    return analysis_has_table(r, "node_service")
        ? " UNION ALL SELECT mn_id, began_ns, 'served' FROM node_service WHERE run_id = ?1" : "";
}

/* Redundant agents take nodes over without an event. */
static bool has_takeovers(analysis_results *r, int64_t run_id)
{
    return analysis_any(r, "SELECT 1 FROM run_param WHERE run_id = %" G_GINT64_FORMAT " AND key ="
                           " 'system.kind' AND value IN ('haha', 'active-standby')", run_id);
}

static bool has_downloads(analysis_results *r, int64_t run_id)
{
    return analysis_any(r, "SELECT 1 FROM metric WHERE run_id = %" G_GINT64_FORMAT " AND name IN"
                           " ('download_time_mean', 'downloads_unfinished') AND value > 0", run_id);
}

/* Do the events tell which nodes a failed agent has? */
static bool knows_victims(analysis_results *r, int64_t run_id)
{
    return !has_takeovers(r, run_id) && !analysis_stays_unknown(r, run_id) &&
           !analysis_lacks_session_ends(r, run_id);
}

/* Returns the changes in the number of nodes without service, sorted by time. Overlapping periods
 * of a node count once. */
static GArray *read_count_changes(analysis_results *r, int64_t run_id, const analysis_unserved *u,
                                  bool with_victims, unserved_run *run)
{
    GArray *changes = g_array_new(FALSE, FALSE, sizeof(count_change));
    int64_t node = -1;
    double counted_s = 0;
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id, PERIODS, has_abandoned(r, run_id),
                                               with_victims, service_starts_sql(r), true,
                                               !analysis_lacks_session_ends(r, run_id));
    while (analysis_row(r, s)) {
        const double began_s = sqlite3_column_double(s, 1), ended_s = sqlite3_column_double(s, 2);
        const bool at_failed = sqlite3_column_int(s, 3);
        if (sqlite3_column_int64(s, 0) != node)
            counted_s = u->from_s;
        node = sqlite3_column_int64(s, 0);
        const count_change period[] = {{fmax(began_s, counted_s), 1}, {fmin(ended_s, u->to_s), -1}};
        if (period[1].t_s <= fmax(began_s, u->from_s) ||
            (!at_failed && ended_s - began_s < NEXT_ATTEMPT_S))
            continue;
        *(at_failed ? &run->failed : &run->rejected) = true;
        if (period[1].t_s <= period[0].t_s)
            continue;
        g_array_append_vals(changes, period, 2);
        counted_s = period[1].t_s;
    }
    g_array_sort(changes, by_change_time);
    return changes;
}

char *analysis_rejected_periods_sql(analysis_results *r, int64_t run_id)
{
    return g_strdup_printf(
        "WITH period(node, from_s, to_s, at_failed) AS (" PERIODS ") SELECT node,"
        " CAST(from_s * 1000 AS INT) AS began, CAST(to_s * 1000 AS INT) AS ended FROM period"
        " WHERE to_s - from_s >= %d", has_abandoned(r, run_id), knows_victims(r, run_id),
        service_starts_sql(r), false, !analysis_lacks_session_ends(r, run_id), NEXT_ATTEMPT_S);
}

bool analysis_waits_include_backoff(analysis_results *r, int64_t run_id)
{
    return has_downloads(r, run_id) &&
           analysis_any(r, "SELECT 1 FROM failure WHERE run_id = %" G_GINT64_FORMAT, run_id) &&
           !(analysis_has_table(r, "node_service") &&
             analysis_any(r, "SELECT 1 FROM node_service WHERE run_id = %" G_GINT64_FORMAT,
                          run_id));
}

static double step_start_s(const analysis_unserved *u, int step)
{
    return u->from_s + (u->to_s - u->from_s) * step / STEPS;
}

static void count_unserved(const analysis_unserved *u, const GArray *changes, unserved_lane *lane)
{
    guint next = 0;
    int nodes = 0;
    for (int step = 0; step < STEPS; step++) {
        lane->values[step] = nodes;
        for (; next < changes->len; next++) {
            const count_change *change = &g_array_index(changes, count_change, next);
            if (change->t_s >= step_start_s(u, step + 1))
                break;
            nodes += change->by;
            lane->values[step] = fmax(lane->values[step], nodes);
        }
        lane->most = fmax(lane->most, lane->values[step]);
    }
}

/* A run records the packets of each second from its first failure on. The lane has their number,
 * because a share would make a second with three packets look like a blackout. */
static void read_loss_lane(analysis_results *r, int64_t run_id, const analysis_unserved *u,
                           unserved_run *run)
{
    run->loss_from_s = NAN;
    if (!analysis_has_table(r, "failure_traffic"))
        return;
    const double steps_per_s = STEPS / (u->to_s - u->from_s);
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id,
        "SELECT t_ns / 1e9, lost_packets, avg(" ANALYSIS_SENT_IN_SECOND ") OVER ()"
        " FROM failure_traffic WHERE run_id = ?1 ORDER BY t_ns");
    while (analysis_row(r, s)) {
        const double end_s = sqlite3_column_double(s, 0), lost = sqlite3_column_double(s, 1);
        const double first = floor((end_s - 1 - u->from_s) * steps_per_s);
        const double end = ceil((end_s - u->from_s) * steps_per_s);
        run->mean_packets = sqlite3_column_double(s, 2);
        run->loss_from_s = fmin(run->loss_from_s, end_s - 1);
        for (int step = (int)fmin(fmax(first, 0), STEPS); step < fmin(end, STEPS); step++) {
            run->loss.values[step] = fmax(run->loss.values[step], lost);
            run->loss.most = fmax(run->loss.most, lost);
        }
    }
}

analysis_unserved *analysis_unserved_read(analysis_plot *p, double from_s, double to_s)
{
    analysis_unserved *u = g_malloc0(sizeof *u + p->shown * sizeof(unserved_run));
    u->from_s = from_s;
    u->to_s = to_s;
    bool all_know_victims = true;
    for (guint g = 0; g < p->shown; g++)
        all_know_victims = all_know_victims && knows_victims(p->results, analysis_plot_run(p, g));
    for (guint g = 0; g < p->shown && to_s > from_s; g++) {
        const int64_t run_id = analysis_plot_run(p, g);
        unserved_run *run = &u->runs[g];
        run->has_downloads = has_downloads(p->results, run_id);
        run->knows_victims = knows_victims(p->results, run_id);
        g_autoptr(GArray) changes = read_count_changes(p->results, run_id, u, run->knows_victims,
                                                       run);
        count_unserved(u, changes, &run->nodes);
        run->comparable = run->nodes;
        if (run->knows_victims && !all_know_victims) {
            g_autoptr(GArray) measured = read_count_changes(p->results, run_id, u, false, run);
            run->comparable = (unserved_lane){0};
            count_unserved(u, measured, &run->comparable);
        }
        read_loss_lane(p->results, run_id, u, run);
        u->has_loss = u->has_loss || run->loss.most > 0;
        u->most_nodes = fmax(u->most_nodes, run->nodes.most);
        u->loss_top = fmax(u->loss_top, fmax(run->loss.most, run->mean_packets));
    }
    return u;
}

void analysis_unserved_free(analysis_unserved *u)
{
    g_free(u);
}

static bool has_loss_lane(const analysis_unserved *u, guint g)
{
    return u->has_loss && !isnan(u->runs[g].loss_from_s);
}

bool analysis_unserved_any(const analysis_unserved *u, guint g)
{
    return u->runs[g].nodes.most > 0 || has_loss_lane(u, g);
}

/* Begins a lane below the last panel. Its axis ends at `top`. */
static void begin_unserved_lane(analysis_plot *p, const analysis_unserved *u, const char *heading,
                                double top, bool is_lowest)
{
    const analysis_panel above = p->panel;
    p->top = p->height + HEADING_ROOM;
    analysis_plot_heading(p, heading, ANALYSIS_SMALL_FONT);
    analysis_plot_panel(p, above.left, above.right, p->top + LANE_ROOM, LANE_HEIGHT);
    analysis_plot_time_axis(p, u->from_s, u->to_s, is_lowest);
    const char *label = top < 1e4 ? analysis_print("%.0f", top)
                      : top < 1e6 ? analysis_print("%.0fk", top / 1e3)
                                  : analysis_print("%.3gM", top / 1e6);
    analysis_plot_add(p, "set yrange [0:%.0f]; set ytics (0, '%s' %.0f)", top, label, top);
}

/* Writes the values into a new data block. Returns the plot element that draws them. */
static const char *unserved_boxes(analysis_plot *p, const analysis_unserved *u,
                                  const unserved_lane *lane, const char *title, const char *columns,
                                  const char *colour)
{
    const int block = analysis_plot_block(p, title, columns);
    for (int first = 0, end = 1; end <= STEPS; end++) {
        if (end < STEPS && lane->values[end] == lane->values[first])
            continue;
        if (lane->values[first] > 0)
            analysis_plot_numbers(p, (double[]){step_start_s(u, first), step_start_s(u, end),
                                                lane->values[first]}, 3);
        first = end;
    }
    if (lane->most == 0)
        return "NaN notitle";
    const double step_s = (u->to_s - u->from_s) / STEPS;
    if (step_s >= 2)
        analysis_plot_note(p, "Lanes below a panel show the largest value in each %.0f s", step_s);
    return analysis_print("%s index %d using 1:3:1:2:(0):3 with boxxyerror fs solid border "
                          "lc rgb %s fc rgb %s notitle", p->file, block, colour, colour);
}

/* A policy with redundancy must not look better only because its runs tell less. */
static void fill_nodes_lane(analysis_plot *p, const analysis_unserved *u, const unserved_run *run)
{
    bool has_pale = false;
    for (int step = 0; step < STEPS; step++)
        has_pale = has_pale || run->comparable.values[step] < run->nodes.values[step];
    const char *all = unserved_boxes(p, u, &run->nodes, "nodes without service",
                                     "from-s to-s nodes", has_pale ? PALE : COLOUR);
    if (!has_pale) {
        analysis_plot_add(p, "plot %s", all);
        return;
    }
    analysis_plot_add(p, "plot %s, %s", all,
                      unserved_boxes(p, u, &run->comparable, "those that all panels count",
                                     "from-s to-s nodes", COLOUR));
    analysis_plot_warn(p, "Pale parts of a lane are nodes of a failed agent without a measured "
                          "outage, which not all panels can count");
}

static const char *unserved_words(analysis_plot *p, const unserved_run *run)
{
    if (!run->failed)
        return "rejected and without an agent";
    if (!run->knows_victims || strcmp(analysis_plot_failure_word(p), "drain") == 0)
        return analysis_print("in a measured %s outage (idle ones have none)%s",
                              analysis_plot_failure_word(p), run->rejected ? " or rejected" : "");
    return run->rejected ? "at a failed agent, in a failure outage or rejected"
                         : "at a failed agent or in a failure outage";
}

/* An empty lane must not suggest that a rebalancing interrupted nobody. */
static void tell_reassignment_outages(analysis_plot *p, const analysis_unserved *u, const char *id)
{
    if (analysis_has_table(p->results, "reassignment_outage") &&
        analysis_any(p->results, "SELECT 1 FROM reassignment_outage WHERE run_id = %s"
                                 " AND ended_ns / 1e9 > %.9f AND began_ns / 1e9 < %.9f",
                     id, u->from_s, u->to_s))
        analysis_plot_note(p, "Lanes of nodes omit the outages that other reassignments caused; "
                              "--figure timeline shows them");
}

static void put_nodes_lane(analysis_plot *p, const analysis_unserved *u, guint g)
{
    const unserved_run *run = &u->runs[g];
    const char *id = analysis_print("%" G_GINT64_FORMAT, analysis_plot_run(p, g));
    const char *reason = unserved_words(p, run);
    if (analysis_unmeasured_outages_note(p->results, id))
        analysis_plot_warn(p, "Under %s, the lane may omit nodes whose outages were not measured",
                           analysis_plot_series(p, g)->policy);
    tell_reassignment_outages(p, u, id);
    const char *heading = analysis_print("%snodes %s: up to %s",
                                         analysis_scale_of(p->results, id) > 1 ? "sampled " : "",
                                         reason, analysis_format_count(run->nodes.most));
    begin_unserved_lane(p, u, heading, u->most_nodes, g + 1 == p->shown && !has_loss_lane(u, g));
    fill_nodes_lane(p, u, run);
}

/* The time before the record is covered, because an empty lane would mean that nothing was lost. */
static void cover_unrecorded(analysis_plot *p, const analysis_unserved *u, double until_s)
{
    const double share = fmin((until_s - u->from_s) / (u->to_s - u->from_s), 1);
    if (share <= 0)
        return;
    analysis_plot_add(p, "set object %d rectangle from graph 0, graph 0 to graph %.6f, graph 1 "
                         "back fc rgb '#f5edd6' fs solid noborder", COVER_TAG, share);
    const double room = share * (p->panel.right - p->panel.left);
    const char *words = "not recorded";
    if (analysis_plot_text_width(p, words, ANALYSIS_SMALL_FONT) >= room)
        words = "n/a";
    if (analysis_plot_text_width(p, words, ANALYSIS_SMALL_FONT) < room)
        analysis_plot_add(p, "set label %d '%s' at graph %.6f, graph 0.5 center front font SMALL",
                          COVER_TAG, words, share / 2);
}

static void put_loss_lane(analysis_plot *p, const analysis_unserved *u, guint g)
{
    const char *heading = analysis_print(
        "packets lost per second%s (mean traffic since %s: %s packets/s%s)",
        u->runs[g].loss_from_s > u->from_s ? ", where recorded" : "",
        analysis_time_text(analysis_clock_of(p->results, p->ids), u->runs[g].loss_from_s, -1),
        analysis_format_count(ceil(u->runs[g].mean_packets)),
        u->runs[g].has_downloads ? "; stalled downloads send few" : "");
    begin_unserved_lane(p, u, heading, ceil(u->loss_top), g + 1 == p->shown);
    cover_unrecorded(p, u, u->runs[g].loss_from_s);
    analysis_plot_add(p, "plot %s", unserved_boxes(p, u, &u->runs[g].loss, "packets lost",
                                                   "from-s to-s packets", COLOUR));
    analysis_plot_add(p, "unset object %d; unset label %d", COVER_TAG, COVER_TAG);
}

void analysis_unserved_draw(analysis_plot *p, const analysis_unserved *u, guint g)
{
    const analysis_panel above = p->panel;
    if (u->runs[g].nodes.most > 0)
        put_nodes_lane(p, u, g);
    if (has_loss_lane(u, g))
        put_loss_lane(p, u, g);
    p->panel = above;           /* the figure derives its tics from the size of its own panels */
}

/* A draining agent rejects a refresh with status 129, but keeps the binding. */
void analysis_unserved_tell_overlap(analysis_plot *p, const analysis_unserved *u)
{
    for (guint g = 0; g < p->shown; g++) {
        if (u->runs[g].nodes.most > 0 &&
            analysis_any(p->results, "SELECT 1 FROM failure f JOIN event e USING (run_id)"
                         " WHERE run_id = %" G_GINT64_FORMAT " AND f.kind = 'leave'"
                         " AND e.kind = 'refused' AND detail = '129' AND to_node_id = node_id",
                         analysis_plot_run(p, g))) {
            analysis_plot_warn(p, "A draining agent's count includes nodes that it has rejected, "
                                  "until their bindings end; the lane counts them too");
            return;
        }
    }
}

/* An agent serves at most the nodes whose last event names it. */
bool analysis_remove_abandoned(analysis_results *r, int64_t run_id, GPtrArray *agents)
{
    if (!has_abandoned(r, run_id))
        return true;
    if (has_takeovers(r, run_id) ||
        !analysis_any(r, "SELECT 1 FROM event WHERE run_id = %" G_GINT64_FORMAT, run_id) ||
        analysis_scale_of(r, analysis_print("%" G_GINT64_FORMAT, run_id)) > 1)
        return false;
    ANALYSIS_EACH(const analysis_agent_samples, agent, agents) {
        g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id,
            STAYS ", own AS (SELECT * FROM stay WHERE agent = %" G_GINT64_FORMAT
            " AND kind NOT IN ('refused', 'mn-left')) SELECT from_ns / 1e9, 1 FROM own"
            " UNION ALL SELECT to_ns / 1e9, -1 FROM own ORDER BY 1", true, agent->id);
        bool has_row = analysis_row(r, s);
        int64_t nodes = 0;
        ANALYSIS_EACH_IN(analysis_load_sample, sample, agent->samples) {
            while (has_row && sqlite3_column_double(s, 0) <= sample->t_s) {
                nodes += sqlite3_column_int(s, 1);
                has_row = analysis_row(r, s);
            }
            sample->nodes = MIN(sample->nodes, nodes);
        }
    }
    return true;
}
