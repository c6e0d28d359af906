/* Leaves out the series that repeat the traffic of others: totals, maxima and copies.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/check/probes.h"

/* series: those that still count. A title can suggest that a series repeats others, but it is left
 * out only if those others are present. */
void sim_totals_leave_out(const GPtrArray *series, const sim_probes *probes);
/* Leaves out each series whose values are the sum of other series, whatever its title says.
 * sim_totals_leave_out includes this step. */
void sim_totals_leave_out_sums(const GPtrArray *all, const sim_probes *probes);
/* Do two series show the same traffic, in different units or as a counter and its rate? */
bool sim_series_is_copy(const sim_probes *probes, const sim_throughput *series,
                        sim_throughput *original);
