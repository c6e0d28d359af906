/* Finds the busy hour of throughput series. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/hour.h"
#include "sim/fit/read/series.h"

/* An hour and the sum of the counted series in it. bps is 0 if no allowed hour has traffic. */
typedef struct sim_series_hour {
    sim_period period;
    double bps;
} sim_series_hour;

/* Finds the allowed hour in which the sum of the counted series is highest. */
sim_series_hour sim_series_busy_hour(const sim_throughputs *all, const sim_hour_choice *choice,
                                     sim_spikes spikes);
/* Returns the seconds of an hour that lie before the first sample or after the last. */
double sim_series_time_outside(const sim_throughputs *all, double start_s);
/* Finds the busiest hour among those that lie wholly between the first sample and the last. */
sim_series_hour sim_series_whole_hour(const sim_throughputs *all, const sim_hour_choice *choice);
/* Finds the allowed hour that would be the busiest if the series without samples in it had their
 * usual share of the traffic. Their means in the busy hour must have been set. */
sim_series_hour sim_series_hidden_hour(const sim_throughputs *all, const sim_hour_choice *choice);
/* Returns the rate with which a series counts in a period; the mean is NAN without a sample. */
sim_period_rate sim_series_in_period(const sim_throughputs *all, const sim_throughput *series,
                                     sim_period period, sim_spikes spikes);
