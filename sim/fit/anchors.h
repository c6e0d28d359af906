/* Assumes the anchors of a fitted scenario, about which measurements of demand say little.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/demand.h"

typedef struct sim_fitted_anchors {
    double capacity_bps;        /* of each */
    guint *counts;              /* by site, or a single one; g_free */
    guint all;
    const char *count_from, *capacity_from;     /* comments for the scenario */
} sim_fitted_anchors;

sim_fitted_anchors sim_anchors_assume(const sim_fitted_demand *demand,
                                      const sim_fit_request *request);
