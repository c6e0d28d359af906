/* See unserved.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/figures/unserved.h"

#include <math.h>

#include "analysis/base/format.h"
#include "analysis/base/probes.h"
#include "analysis/base/samples.h"
#include "analysis/base/scale_label.h"
#include "analysis/figures/node_service.h"

/* The time axis is divided into STEPS intervals of about one pixel. */
enum { STEPS = 800, LANE_HEIGHT = 30, HEADING_ROOM = 8, LANE_ROOM = 6 };

#define COLOUR "'#7a0177'"

typedef struct unserved_run {
    int nodes[STEPS];           /* the largest number in each interval */
    int most;
    bool outages, rejections;   /* which reasons occur */
} unserved_run;

struct analysis_unserved {
    double from_s, to_s;
    int most;                   /* of all runs, since their lanes have the same axis */
    bool unprobed;              /* see adds_unprobed; all lanes do so or none, to be comparable */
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

/* SQL: the periods without service as node, start, end and whether it is an outage, sorted by node
 * and start. A censored outage is recorded only up to its last lost packet; it continues while the
 * failure lasts, until the node's next event. The second argument is true to add the times at a
 * failed agent, and the third is false to omit rejections. */
#define PERIODS \
    STAYS " SELECT o.mn_id, o.began_ns / 1e9, iif(censored, max(o.ended_ns, min(" \
    "  coalesce(f.ended_ns, 9e18), coalesce(to_ns, 0))), o.ended_ns) / 1e9, 1 FROM outage o" \
    "  LEFT JOIN failure f USING (run_id, failure) LEFT JOIN stay s ON s.mn_id = o.mn_id" \
    "  AND o.ended_ns >= from_ns AND o.ended_ns < to_ns AND s.kind <> 'mn-left'" \
    "  AND from_ns <= o.began_ns WHERE o.run_id = ?1" \
    " UNION ALL SELECT mn_id, max(from_ns, began_ns) / 1e9, min(to_ns, coalesce(ended_ns, 9e18))" \
    "  / 1e9, 1 FROM failure f JOIN stay s ON agent = f.node_id WHERE f.run_id = ?1" \
    "  AND f.kind <> 'leave' AND s.kind <> 'refused' AND %d" \
    " UNION ALL SELECT mn_id, from_ns / 1e9, to_ns / 1e9, 0 FROM stay WHERE kind = 'refused'" \
    "  AND %d ORDER BY 1, 2"

/* A shorter time from a rejection to a registration is only the attempt at the next agent. */
static const double NEXT_ATTEMPT_S = 2;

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

/* Redundant agents take nodes over without an event. */
static bool has_takeovers(analysis_results *r, int64_t run_id)
{
    return analysis_any(r, "SELECT 1 FROM run_param WHERE run_id = %" G_GINT64_FORMAT " AND key ="
                           " 'system.kind' AND value IN ('haha', 'active-standby')", run_id);
}

/* With probes, only a few nodes have outages, and chance decides how many of them a failure hits.
 * The other nodes of a failed agent are then added, if the events tell which they are. */
static bool adds_unprobed(analysis_results *r, int64_t run_id)
{
    return analysis_probe_note(r, analysis_print("%" G_GINT64_FORMAT, run_id)) &&
           !has_takeovers(r, run_id) && !analysis_stays_unknown(r, run_id);
}

/* The changes of the number of nodes, by time. Overlapping periods of a node count once. */
static GArray *read_count_changes(analysis_results *r, int64_t run_id, const analysis_unserved *u,
                                  unserved_run *run)
{
    GArray *changes = g_array_new(FALSE, FALSE, sizeof(count_change));
    int64_t node = -1;
    double counted_s = 0;
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id, PERIODS, has_abandoned(r, run_id),
                                               u->unprobed,
                                               !analysis_lacks_session_ends(r, run_id));
    while (analysis_row(r, s)) {
        const double began_s = sqlite3_column_double(s, 1), ended_s = sqlite3_column_double(s, 2);
        const bool is_outage = sqlite3_column_int(s, 3);
        if (sqlite3_column_int64(s, 0) != node)
            counted_s = u->from_s;
        node = sqlite3_column_int64(s, 0);
        const count_change period[] = {{fmax(began_s, counted_s), 1}, {fmin(ended_s, u->to_s), -1}};
        if (period[1].t_s <= period[0].t_s || (!is_outage && ended_s - began_s < NEXT_ATTEMPT_S))
            continue;
        g_array_append_vals(changes, period, 2);
        counted_s = period[1].t_s;
        *(is_outage ? &run->outages : &run->rejections) = true;
    }
    g_array_sort(changes, by_change_time);
    return changes;
}

static double step_start_s(const analysis_unserved *u, int step)
{
    return u->from_s + (u->to_s - u->from_s) * step / STEPS;
}

static void count_unserved(const analysis_unserved *u, const GArray *changes, unserved_run *run)
{
    guint next = 0;
    int nodes = 0;
    for (int step = 0; step < STEPS; step++) {
        run->nodes[step] = nodes;
        for (; next < changes->len; next++) {
            const count_change *change = &g_array_index(changes, count_change, next);
            if (change->t_s >= step_start_s(u, step + 1))
                break;
            nodes += change->by;
            run->nodes[step] = MAX(run->nodes[step], nodes);
        }
        run->most = MAX(run->most, run->nodes[step]);
    }
}

analysis_unserved *analysis_unserved_read(analysis_plot *p, double from_s, double to_s)
{
    analysis_unserved *u = g_malloc0(sizeof *u + p->shown * sizeof(unserved_run));
    u->from_s = from_s;
    u->to_s = to_s;
    u->unprobed = true;
    for (guint g = 0; g < p->shown; g++)
        u->unprobed = u->unprobed && adds_unprobed(p->results, analysis_plot_run(p, g));
    for (guint g = 0; g < p->shown; g++) {
        g_autoptr(GArray) changes = read_count_changes(p->results, analysis_plot_run(p, g), u,
                                                       &u->runs[g]);
        count_unserved(u, changes, &u->runs[g]);
        u->most = MAX(u->most, u->runs[g].most);
    }
    return u;
}

void analysis_unserved_free(analysis_unserved *u)
{
    g_free(u);
}

bool analysis_unserved_any(const analysis_unserved *u, guint g)
{
    return u->runs[g].most > 0;
}

static const char *unserved_heading(analysis_plot *p, const analysis_unserved *u, guint g)
{
    const unserved_run *run = &u->runs[g];
    const char *id = analysis_print("%" G_GINT64_FORMAT, analysis_plot_run(p, g));
    const bool is_sample = analysis_scale_of(p->results, id) > 1;
    const char *outage = u->unprobed ? "at a failed agent or in an outage"
                       : analysis_probe_note(p->results, id) ? "with probes in an outage"
                                                             : "in an outage";
    const char *reason = !run->rejections ? outage
                       : run->outages ? analysis_print("%s, or rejected", outage)
                                      : "rejected and without an agent";
    return analysis_print("%snodes %s: up to %s", is_sample ? "sampled " : "", reason,
                          analysis_format_count(run->most));
}

void analysis_unserved_draw(analysis_plot *p, const analysis_unserved *u, guint g)
{
    const unserved_run *run = &u->runs[g];
    const analysis_panel above = p->panel;
    if (run->most == 0)
        return;
    p->top = p->height + HEADING_ROOM;
    analysis_plot_heading(p, unserved_heading(p, u, g), ANALYSIS_SMALL_FONT);
    analysis_plot_panel(p, above.left, above.right, p->top + LANE_ROOM, LANE_HEIGHT);
    analysis_plot_time_axis(p, u->from_s, u->to_s, g + 1 == p->shown);
    analysis_plot_add(p, "set yrange [0:%d]; set ytics (0, %d)", u->most, u->most);
    const int block = analysis_plot_block(p, "nodes without service", "from-s to-s nodes");
    for (int first = 0, end = 1; end <= STEPS; end++) {
        if (end < STEPS && run->nodes[end] == run->nodes[first])
            continue;
        if (run->nodes[first] > 0)
            analysis_plot_numbers(p, (double[]){step_start_s(u, first), step_start_s(u, end),
                                                run->nodes[first]}, 3);
        first = end;
    }
    analysis_plot_add(p, "plot %s index %d using 1:3:1:2:(0):3 with boxxyerror fs solid border "
                         "lc rgb " COLOUR " fc rgb " COLOUR " notitle", p->file, block);
    p->panel = above;           /* the figure derives its tics from the size of its own panels */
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
