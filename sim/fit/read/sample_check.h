/* Checks the samples of each series by their values: repeated times, the sign, counters, intervals
 * and spikes. The order of the rows does not matter within a block.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/series.h"

enum { SIM_MOST_CONFLICT_LINES = 64 };

/* The rows in which a series has different values for one time. */
typedef struct sim_conflict {
    const sim_throughput *series;   /* NULL if there is no conflict */
    uint32_t lines[SIM_MOST_CONFLICT_LINES];
    guint n_lines;
} sim_conflict;

/* Checks the pending samples of all series, converts them to rates and adds them to the quarters.
 * Sets *conflict if a series has so many repeated times that the user must explain them. */
void sim_samples_check(sim_throughputs *all, const sim_fit_request *request,
                       sim_conflict *conflict);
