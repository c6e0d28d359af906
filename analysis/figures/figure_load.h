/* What figure_load.c, which reads and draws the bars, shares with figure_load_layout.c, which
 * arranges and labels the panels. Other files do not include this one.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/load/distribution.h"
#include "analysis/plot/plot_draw.h"

/* A group of runs. It has a panel for each period. */
typedef struct load_column {
    analysis_distribution *d;           /* covers the whole time after the warm-up */
    analysis_distribution *periods[2];  /* by analysis_service_period; `d` itself, or NULL */
    const char *loss;
    double span;                        /* length of the x axis; the first bar is at 1 */
} load_column;

typedef struct load_figure {
    bool by_name;
    bool relative;              /* percent of the capacity; false: bit/s, if one is unlimited */
    bool capacities, sites;     /* the pools differ in capacity, or in site */
    bool bit_rates;             /* all capacities are in bit/s, so labels can omit the unit */
    bool has_period[2];         /* by analysis_service_period */
    bool absent_first;          /* the earlier period is drawn above the later one */
    const char *absent;         /* who is out of service */
    double pool_gap;            /* between pools, in widths of a bar */
    analysis_scale scale;       /* the unit of the y axis, unless it is relative */
    double top;                 /* end of the y axis */
    load_column *columns;       /* by group */
    guint n;
} load_figure;

/* Draws the bars of one period into the last panel. */
void analysis_load_put_bars(analysis_plot *plot, const load_figure *figure,
                            const load_column *column, int period);
/* Draws all panels, with their headings and axes. */
void analysis_load_put_panels(analysis_plot *plot, const load_figure *figure);
