/* Composes and draws the caption of a figure. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/figures/plot_draw.h"

/* Returns the whole caption as running text. g_free. */
char *analysis_plot_caption(const analysis_plot *plot);
/* Appends the gnuplot commands that draw the caption to `labels`, which owns them, and returns the
 * height of the whole picture in pixels. A figure for print gets no commands. */
int analysis_plot_caption_labels(const analysis_plot *plot, GPtrArray *labels);
