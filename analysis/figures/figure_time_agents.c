/* Chooses the agents that a figure over time names, and writes their samples as data.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <string.h>

#include "analysis/figures/figure_time_private.h"
#include "analysis/load/overload.h"

enum { MOST_SAMPLES = 1500 };

const analysis_agent_samples *analysis_time_agent(const agents *a, guint g, guint agent)
{
    return g_hash_table_lookup(a->panels[g].by_name, a->names->pdata[agent]);
}

static bool is_in_view(const series *s, const analysis_load_sample *sample)
{
    return sample->t_s >= s->from_s && sample->t_s <= s->to_s;
}

/* The nodes that an agent serves: none during a failure, even if it keeps their bindings, and NAN
 * before it joins. An agent that drains still serves the nodes that have not left it. */
static double served_nodes(const analysis_agent_samples *agent, const analysis_load_sample *sample)
{
    ANALYSIS_EACH_IN(const analysis_absence, away, agent->absences)
        if (away->from_s <= sample->t_s && sample->t_s < away->to_s && !away->drains)
            return away->failed ? 0 : NAN;
    return (double)sample->nodes;
}

/* ---- which agents ------------------------------------------------------------------------- */

typedef struct contender {
    guint agent;
    bool failed;
    bool joins;                 /* it joins late; never set for queues */
    const char *capacity;       /* as in the legend; NULL for queues, and without samples */
    double overloaded_s;        /* the longest in these panels, in the time that is drawn */
    double mean;                /* the largest in the panels that are compared; -1: no samples */
} contender;

/* The mean in the time that is drawn, without the warm-up. Peaks cannot rank the agents, because
 * all queues that were ever full have the same peak. */
static double mean_in_view(const series *s, const analysis_agent_samples *agent, double warm_up_s)
{
    double sum = 0, n = 0;
    ANALYSIS_EACH_IN(const analysis_load_sample, sample, agent->samples)
        if (is_in_view(s, sample) && (sample->t_s >= warm_up_s || warm_up_s >= s->to_s)) {
            sum += sample_value(s, sample);
            n++;
        }
    return n > 0 ? sum / n : -1;
}

static double overloaded_in_view(analysis_plot *p, const series *s, int64_t run_id,
                                 const analysis_agent_samples *agent)
{
    g_autoptr(GArray) periods = agent ? analysis_overloads(p->results, run_id, agent->id) : NULL;
    return periods ? analysis_overloaded_s(periods, s->from_s, s->to_s) : 0;
}

static int by_overload(gconstpointer a, gconstpointer b)
{
    const contender *x = a, *y = b;
    return (x->overloaded_s < y->overloaded_s) - (x->overloaded_s > y->overloaded_s);
}

static int by_mean_in_view(gconstpointer a, gconstpointer b)
{
    const contender *x = a, *y = b;
    return (x->mean < y->mean) - (x->mean > y->mean);
}

/* The agents in n panels from `first`, highest mean first. Few nodes can overload a small agent,
 * so for numbers of nodes the longest overload decides before the mean. */
static GArray *contenders_of(analysis_plot *p, const series *s, const agents *a, guint first,
                             guint n)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(contender));
    for (guint i = 0; i < a->names->len; i++)
        g_array_append_vals(all, &(contender){.agent = i, .mean = -1}, 1);
    for (guint g = first; g < first + n; g++) {
        double warm_up_s = analysis_warm_up_s(p->results, a->panels[g].run_id);
        ANALYSIS_EACH_IN(contender, c, all) {
            const analysis_agent_samples *agent = analysis_time_agent(a, g, c->agent);
            c->mean = agent ? fmax(c->mean, mean_in_view(s, agent, warm_up_s)) : c->mean;
            c->failed = c->failed || (agent && has_absence(agent, true));
            c->joins = c->joins || (agent && !s->lanes && has_absence(agent, false) &&
                                    !analysis_agent_is_down(agent));
            if (agent && !s->lanes && !c->capacity)
                c->capacity = analysis_capacity_text(&agent->server);
            c->overloaded_s = fmax(c->overloaded_s,
                                   overloaded_in_view(p, s, a->panels[g].run_id, agent));
        }
    }
    g_array_sort(all, by_mean_in_view);
    if (!s->lanes)
        g_array_sort(all, by_overload);     /* the sort is stable */
    return all;
}

/* Adds agents to the legend until it has one of each capacity. Otherwise the higher node count of
 * a large agent would look like an imbalance. Returns the number added, which is at most `most`. */
static guint name_each_capacity(const GArray *all, agents *a, guint most)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(g_str_hash, g_str_equal);
    guint added = 0;
    ANALYSIS_EACH_IN(const contender, c, all)
        if (c->capacity && a->named[c->agent])
            g_hash_table_add(seen, (gpointer)c->capacity);
    ANALYSIS_EACH_IN(const contender, c, all)
        if (c->capacity && added < most && g_hash_table_add(seen, (gpointer)c->capacity)) {
            a->named[c->agent] = true;
            added++;
        }
    return added;
}

/* A reader can distinguish few lines, so only some agents get a colour and a legend entry. Up to
 * half of these are agents that failed or joined late. One agent of each capacity follows, and then
 * the most loaded ones. */
void analysis_time_choose_agents(analysis_plot *p, const series *s, agents *a, guint first, guint n)
{
    g_autoptr(GArray) all = contenders_of(p, s, a, first, n);
    guint named = 0;
    memset(a->named, 0, a->names->len * sizeof *a->named);
    ANALYSIS_EACH_IN(const contender, c, all)
        if (c->failed && named < s->most_named / 2) {
            a->named[c->agent] = true;
            named++;
        }
    ANALYSIS_EACH_IN(const contender, c, all)
        if (c->joins && !a->named[c->agent] && named < s->most_named / 2) {
            a->named[c->agent] = true;
            named++;
        }
    named += name_each_capacity(all, a, s->most_named - named);
    ANALYSIS_EACH_IN(const contender, c, all)
        if (!a->named[c->agent] && named < s->most_named) {
            a->named[c->agent] = true;
            named++;
        }
    g_array_set_size(a->order, 0);
    for (int pass = 0; pass < 2; pass++)
        for (guint i = 0; i < a->names->len; i++)
            if (a->named[i] == (pass == 1))
                g_array_append_val(a->order, i);
}

/* ---- samples ------------------------------------------------------------------------------- */

double analysis_time_bucket_s(const series *s, const analysis_agent_samples *agent)
{
    double first_s = INFINITY, last_s = 0;
    guint n = 0;
    ANALYSIS_EACH_IN(const analysis_load_sample, sample, agent->samples)
        if (is_in_view(s, sample)) {
            first_s = fmin(first_s, sample->t_s);
            last_s = sample->t_s;
            n++;
        }
    return n > MOST_SAMPLES ? (last_s - first_s) / MOST_SAMPLES + 1e-9 : 0;
}

typedef struct point {
    double t_s, value;
} point;

/* Returns the point of a sample. A sample from before the view is drawn at the start of the
 * view. */
static point point_in_view(const series *s, const analysis_agent_samples *agent,
                           const analysis_load_sample *sample)
{
    return (point){fmax(sample->t_s, s->from_s),
                   s->lanes ? sample_value(s, sample) : served_nodes(agent, sample)};
}

/* The time at which the agent leaves service between two samples; from_s if it does not. */
static double service_end_s(const analysis_agent_samples *agent, double from_s, double to_s)
{
    ANALYSIS_EACH_IN(const analysis_absence, away, agent->absences)
        if (!away->drains && away->from_s > from_s && away->from_s <= to_s)
            return away->from_s;
    return from_s;
}

/* A point for each bucket: the longest queue, or the last number of nodes. It keeps the time of its
 * sample, so a change is not drawn too early. */
static GArray *downsample(const series *s, const analysis_agent_samples *agent)
{
    GArray *points = g_array_new(FALSE, FALSE, sizeof(point));
    double bucket_s = analysis_time_bucket_s(s, agent);
    ANALYSIS_EACH_IN(const analysis_load_sample, sample, agent->samples) {
        if (sample->t_s > s->to_s)
            break;
        if (sample->t_s <= s->from_s)
            g_array_set_size(points, 0);
        point new = point_in_view(s, agent, sample);
        point *last = points->len > 0 ? &g_array_index(points, point, points->len - 1) : NULL;
        if (!last || bucket_s == 0 || floor(last->t_s / bucket_s) < floor(new.t_s / bucket_s))
            g_array_append_val(points, new);
        else if (!s->lanes || new.value > last->value)
            *last = new;
    }
    return points;
}

static void add_point(GArray *rows, double t_s, double value)
{
    g_array_append_vals(rows, &(point){t_s, value}, 1);
}

/* Returns the rows of an agent's data block; `agent` may be NULL. For a lane, they include the
 * corners of the steps, so that the area can be filled. *samples: their number without those
 * corners, or 0 if none has a value. */
static GArray *rows_of_agent(const series *s, const analysis_agent_samples *agent, int *samples)
{
    GArray *rows = g_array_new(FALSE, FALSE, sizeof(point));
    *samples = 0;
    if (!agent)
        return rows;
    g_autoptr(GArray) points = downsample(s, agent);
    double x = 0, y = 0, step = 0;
    ANALYSIS_EACH_IN(const point, next, points) {
        const double end_s = service_end_s(agent, x, next->t_s);
        if (!s->lanes && rows->len > 0 && end_s > x)
            add_point(rows, end_s, 0);
        if (s->lanes && rows->len > 0 && next->value != y)
            add_point(rows, next->t_s, y);
        step = next->t_s - x;
        x = next->t_s;
        y = next->value;
        add_point(rows, x, y);
        *samples = isnan(y) ? *samples : (int)points->len;
    }
    /* The last value holds until the next sample, or else for as long as the one before. */
    const analysis_load_sample *all = (const void *)agent->samples->data;
    if (points->len > 0 && all[agent->samples->len - 1].t_s > s->to_s)
        step = INFINITY;
    if ((points->len > 1 || isinf(step)) && x < s->to_s)
        add_point(rows, fmin(x + step, s->to_s), y);
    return rows;
}

int analysis_time_put_samples(analysis_plot *p, const series *s, const agents *a, guint g, guint i,
                              double *most)
{
    analysis_plot_block(p, a->names->pdata[i],
                        s->lanes ? "time-s value, with corners" : "time-s value");
    int samples;
    g_autoptr(GArray) rows = rows_of_agent(s, analysis_time_agent(a, g, i), &samples);
    ANALYSIS_EACH_IN(const point, row, rows) {
        analysis_plot_numbers(p, (double[]){row->t_s, row->value}, 2);
        *most = fmax(*most, row->value);
    }
    return samples;
}

/* Moves each of the rows by `by` if the step line `other` has its value at its time. Zero stays,
 * because half of a band would lie below the axis. */
static void shift_where_equal(const GArray *rows, const GArray *other, double by, GArray *shifts)
{
    guint next = 0;
    for (guint k = 0; k < rows->len; k++) {
        const point *own = &g_array_index(rows, point, k);
        while (next < other->len && g_array_index(other, point, next).t_s <= own->t_s)
            next++;
        if (next > 0 && own->value > 0 && g_array_index(other, point, next - 1).value == own->value)
            g_array_index(shifts, double, k) += by;
    }
}

GArray *analysis_time_shifts(const series *s, const agents *a, guint g, guint i)
{
    int samples;
    g_autoptr(GArray) rows = rows_of_agent(s, analysis_time_agent(a, g, i), &samples);
    GArray *shifts = g_array_set_size(g_array_new(FALSE, TRUE, sizeof(double)), rows->len);
    for (guint k = 0; k < a->names->len; k++)
        if (k != i && a->named[k]) {
            g_autoptr(GArray) other = rows_of_agent(s, analysis_time_agent(a, g, k), &samples);
            shift_where_equal(rows, other, k < i ? -0.5 : 0.5, shifts);
        }
    return shifts;
}
