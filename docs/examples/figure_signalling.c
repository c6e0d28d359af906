/* Example figure: a bar for the signalling overhead of each policy. `mip6sim report` includes it,
 * and `mip6sim plot FILE.db --figure signalling` draws it.
 *
 * To use it, copy this file to analysis/figures/ and
 * add `X(signalling)` to `FIGURES` in `analysis/figures/figures.c`.
 *
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/plot/plot_draw.h"

static void draw(analysis_plot *p)
{
    double most = 0;
    guint n = analysis_plot_shown(p);
    for (guint g = 0; g < n; g++) {
        const analysis_runs *runs = analysis_plot_group(p, g);
        analysis_sample v = analysis_metric(p->results, runs, "signalling_bytes_per_mn_hour");
        double mean = v.n > 0 ? v.mean / 1000 : NAN;
        analysis_plot_block(p, p->labels[g], "place kB-per-node-hour");
        analysis_plot_numbers(p, (double[]){g, mean}, 2);
        most = fmax(most, mean);
    }
    if (most <= 0) {
        analysis_plot_nothing(p, "no signalling in these runs");
        return;
    }
    analysis_plot_legend(p, p->labels, (int)n);
    analysis_plot_labelled_panel(p, ANALYSIS_WHOLE_WIDTH, analysis_plot_height(p, 300),
                                 "signalling, kB per node-hour", analysis_plot_tic_room(most));
    analysis_plot_range(p, 'y', most);
    analysis_plot_add(p, "set xrange [-1:%u]; unset xtics; set boxwidth 0.8", n);
    g_string_append(p->script, "plot ");
    for (guint g = 0; g < n; g++)
        g_string_append_printf(p->script, "%s index %u with boxes fs solid 1 lc rgb '%s' %s%s",
                               p->file, g, analysis_plot_series(p, g)->colour,
                               analysis_plot_title(p, g), g + 1 < n ? ", " : "\n");
}

const analysis_figure analysis_figure_signalling = {
    .name = "signalling", .title = "Signalling", .help = "signalling of each policy", .draw = draw};
