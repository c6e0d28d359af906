/* Does a mean surely lie above or below a limit, judged by few runs of a skewed metric?
 *
 * Most runs of a nearly full network lose nothing, and a few lose much. The spread of a few runs
 * does not show that, so an interval by Student's t claims too much. Instead a player bets on each
 * run in turn, at odds that are fair or worse if the mean is on the other side of the limit. If his
 * stake grows 20 times, that was luck of 1 in 20 at most, or the mean is where he said. This holds
 * for every distribution without negative values, and however often one looks before adding runs
 * (Clerico, "On the optimality of coin-betting for mean estimation", arXiv 2412.02640).
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <stddef.h>

enum { CAPACITY_RUNS_MOST = 10000 };     /* this or more: too many to make */

/* How many runs like these n make it certain that the mean is above the limit? Returns n if it is
 * certain already. Values and limit must not be negative. */
size_t capacity_runs_above(const double *x, size_t n, double limit);

/* Like capacity_runs_above, for a mean below the limit, if no run can exceed `worst`. */
size_t capacity_runs_below(const double *x, size_t n, double limit, double worst);
