/* Data blocks that are no longer drawn. Users' scripts address the blocks of a .dat file by their
 * index, so an empty block stands wherever earlier releases wrote one of these.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/plot/plot_draw.h"

/* Appends a block without values. */
void analysis_plot_placeholder(analysis_plot *plot, const char *name, const char *columns);
/* Appends the placeholders that follow the block "nodes without service" in a group's panel of
 * `nodes`, `failure-nodes` and `loads`. has_unserved: the panel has that block. */
void analysis_plot_lane_placeholders(analysis_plot *plot, guint group, analysis_time_range window,
                                     bool has_unserved);
