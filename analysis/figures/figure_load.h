/* What figure_load.c shares with figure_load_labels.c. Other files do not include this one.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/distribution.h"
#include "analysis/figures/plot_draw.h"

enum { LINE = ANALYSIS_LINE, LOAD_GAP = 22 };      /* in pixels */
#define POOL_GAP 0.8                    /* between pools, in widths of a bar */

typedef struct load_panel {
    analysis_distribution *d;   /* covers the whole time after the warm-up */
    /* By analysis_service_period. Both are NULL if no agent was ever absent. */
    analysis_distribution *periods[2];
    GPtrArray *pools;           /* the groups of bars, borrowed from the distributions */
    /* The x coordinate that separates the bars for the time with all agents in service from those
     * for the time with an agent absent. It is infinite if no agent is ever absent, and 0 if some
     * agent is absent all the time. The earlier of the two periods is drawn on the left. */
    double split;
    bool absent_first;
    GPtrArray *heading;         /* lines; the first is the policy */
    double span;                /* length of the x axis; the first bar is at 1 */
} load_panel;

typedef struct load_figure {
    bool by_name;
    bool relative;              /* percent of the capacity; false: bit/s, if one is unlimited */
    bool capacities, sites;     /* the pools differ in capacity, or in site */
    bool bit_rates;             /* all capacities are in bit/s, so labels can omit the unit */
    bool limits;                /* some agent has a capacity */
    bool absences;              /* a panel has bars for the time in which some agent is absent */
    bool unserved;              /* a heading gives the traffic that found no agent */
    bool partly;                /* a rank is filled during only a part of its period */
    bool overloads;             /* the runs measured overload for some bar */
    analysis_scale scale;       /* the unit of the y axis, unless it is relative */
    double top;                 /* end of the y axis */
    double cut;                 /* the highest whisker in percent, if it exceeds `top`; or 0 */
    load_panel *panels;
    guint n, columns;
    int width, height;          /* of each panel, in pixels */
    int heading;                /* height of the tallest heading, in pixels */
    int shares;                 /* the part of `heading` for the shares of time in overload, or 0 */
    int upright;                /* length of labels that must be rotated to fit, or 0 */
} load_figure;

/* Are sites named in a second row, below the capacities? */
bool analysis_load_has_site_row(const load_figure *f);
/* The length in pixels that the labels need if they must be rotated, or 0 if they fit as they
 * are. */
int analysis_load_upright_length(const analysis_plot *p, const load_figure *f);
/* Labels the pools of a panel, or its sites, y pixels below the top of the picture. Rotated labels
 * that would still overlap are left out. */
void analysis_load_put_labels(analysis_plot *p, const load_figure *f, const load_panel *panel,
                              bool sites, int y);
