/* Checks the samples around the busy hour of series, for spikes, gaps and repeated times.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/check/series_hour.h"
#include "sim/fit/read/texts.h"

/* Warns of what may have moved the busy hour or changed its throughput. The means of the series in
 * that hour must have been set. */
void sim_hour_check(const sim_throughputs *all, sim_series_hour hour, const sim_hour_choice *choice,
                    const sim_file_clock *clock, sim_outliers outliers, sim_fit_texts *texts);
/* Are there at least three samples in an hour? Fewer cannot show a peak. */
bool sim_series_show_peak(const sim_throughputs *all, sim_period period);
