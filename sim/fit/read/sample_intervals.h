/* Finds the time for which each pending sample of a series stands. The samples must be sorted, and
 * have different times. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/series.h"

/* Returns the median time between samples, or 0. */
double sim_samples_median_gap(const sim_throughput *series);
/* Returns the polling interval between the sample `at` and the next one. This is the usual step of
 * the series, unless this part of it was polled more slowly. */
double sim_samples_step_near(const sim_throughput *series, guint at);
/* A file is a log of events if its rows name their series, and the longest series has irregular
 * times or numbers of rows. Returns 0 if it is not. If the times are regular, such as whole days,
 * each row may stand for a whole step; otherwise it stands for an hour at most. */
double sim_samples_longest_event(const sim_throughput *longest);
/* Converts volumes to bit/s, and gives each sample its interval. In an event log, volumes with the
 * same timestamp are added, and so are those of each second if the log has several per second.
 * event_s: if the file is such a log, the longest time for which one row can stand; otherwise 0. */
void sim_samples_to_rates(sim_throughput *series, double event_s, sim_repeats repeats);
/* A sample counts in the quarter of its timestamp. This gives the parts into which extra polls have
 * divided an interval the timestamp of the whole, so that no hour has only some of them. It is the
 * last step, since the samples must have their intervals, and may share a time afterwards. */
void sim_samples_align_extra_polls(sim_throughput *series);
