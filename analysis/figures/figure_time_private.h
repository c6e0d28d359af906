/* What the files figure_time*.c share.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/figures/unserved.h"
#include "analysis/load/samples.h"
#include "analysis/plot/plot_draw.h"

typedef struct series {
    const char *label;          /* of the y axis */
    guint most_named;           /* largest number of agents drawn with a name */
    bool lanes;                 /* queues in lanes; false: mobile nodes as lines */
    bool around;                /* show only the time around failures, and mark them */
    double from_s, to_s;
} series;

/* The run of a panel. */
typedef struct time_panel {
    int64_t run_id;
    GPtrArray *sampled;         /* analysis_agent_samples */
    GHashTable *by_name;        /* the elements of `sampled`, by the agent's name */
    GArray *unserved;           /* analysis_unserved; NULL for queues */
    bool has_abandoned;         /* its node counts include abandoned bindings */
} time_panel;

typedef struct agents {
    GPtrArray *names;
    time_panel *panels;         /* by group */
    bool *named;                /* drawn with a name; others are grey lines, or have no lane */
    GArray *order;              /* indexes of agents in the order of drawing, grey lines first */
    int n_named;
} agents;

enum { PANEL_GAP = 10 };        /* pixels between a panel and the next heading */

static inline double sample_value(const series *s, const analysis_load_sample *sample)
{
    return (double)(s->lanes ? sample->queue_packets : sample->nodes);
}

/* With `failed`, tells if the agent ever fails or drains; otherwise, if it joins late. */
static inline bool has_absence(const analysis_agent_samples *agent, bool failed)
{
    ANALYSIS_EACH_IN(const analysis_absence, away, agent->absences)
        if (away->failed == failed)
            return true;
    return false;
}

/* ---- figure_time_agents.c ----------------------------------------------------------------- */

/* NULL if the run of group g does not have the agent. */
const analysis_agent_samples *analysis_time_agent(const agents *a, guint g, guint agent);
/* Choose the agents that have a name in the n panels from `first` on. */
void analysis_time_choose_agents(analysis_plot *p, const series *s, agents *a, guint first,
                                 guint n);
/* Length of the buckets into which the samples of a long run are grouped; 0: draw each sample. */
double analysis_time_bucket_s(const series *s, const analysis_agent_samples *agent);
/* Append the data block of agent i in group g, and raise *most to its largest value. Returns the
 * number of samples. */
int analysis_time_put_samples(analysis_plot *p, const series *s, const agents *a, guint g, guint i,
                              double *most);
/* Named agents with the same value are drawn side by side. For each row of that data block, returns
 * the number of line widths (double) by which agent i moves up. g_array_unref. */
GArray *analysis_time_shifts(const series *s, const agents *a, guint g, guint i);

/* ---- figure_time_lanes.c ------------------------------------------------------------------ */

/* Draw the legend. */
void analysis_time_begin_lanes(analysis_plot *p);
/* Draw the lanes of group g at p->top, and raise *most to their largest value. */
void analysis_time_put_lanes(analysis_plot *p, const series *s, agents *a, guint g, double *most);
/* The only tic of a lane: a round number up to `most`. */
double analysis_time_lane_tic(double most);
