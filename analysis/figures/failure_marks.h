/* Vertical lines at the start and the end of failures and attacks, for figures over time.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/plot/plot_draw.h"

/* The lines have two greys, because gnuplot gives arrows of one colour the same dashes. */
#define ANALYSIS_FAILURE_START "lw 1.2 dt 1 lc rgb '#777777'"
#define ANALYSIS_FAILURE_END "lw 1.2 dt 2 lc rgb '#888888'"

/* What the runs shown have: "failure", "drain", or "failure or drain". */
const char *analysis_plot_failure_word(analysis_plot *plot);
/* Draws the lines of a run in the following panels, in place of those of the previous run. */
void analysis_plot_mark_failures(analysis_plot *plot, int64_t run_id);
/* Does the same for the attacks between from_s and to_s. The caption names each attack. */
void analysis_plot_mark_attacks(analysis_plot *plot, int64_t run_id, double from_s, double to_s);
