/* The list of figures. To add one, write a file with an analysis_figure, and give it a row in
 * figures.c. figure_outages.c is a short example; plot/plot_draw.h has the functions to draw with.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/plot/plot.h"

/* Both may return NULL. "sweep" is another name of "peak-to-mean", which draws any metric. */
const analysis_figure *analysis_figure_at(size_t i);
const analysis_figure *analysis_figure_find(const char *name);
