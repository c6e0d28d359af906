/* Tells the user what was made of each series, and what remains in doubt.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/series.h"
#include "sim/fit/read/texts.h"

/* Adds a row to the table for each series, and a warning for each kind of doubt. bps: the demand.
 * The means in the busy hour must have been set. */
void sim_series_report(const sim_throughputs *all, double bps, sim_fit_texts *texts);

/* These return phrases for warnings, in which private titles are replaced for the scenario. */

/* Such as "`Lyon`, `Nice` and 3 more". */
const char *sim_series_names(const sim_throughputs *all, const GPtrArray *series);
const char *sim_series_name(const sim_throughputs *all, const sim_throughput *series);
