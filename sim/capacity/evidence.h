/* A sequential test of whether the mean of a skewed metric lies above or below a limit.
 *
 * Most runs of a nearly full network lose nothing, and a few lose much. The spread of a few runs
 * does not show that, so Student's confidence interval claims too much. This test bets on each run
 * in turn instead, at odds that are fair or worse if the mean is on the other side of the limit. If
 * the stake grows 20 times, the result is significant at the 5 % level. That holds for every
 * distribution without negative values, however often one looks before adding runs (Clerico, "On
 * the optimality of coin-betting for mean estimation", arXiv 2412.02640).
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <stddef.h>

enum { CAPACITY_RUNS_MOST = 10000 };    /* a result of this or more means too many runs to make */

/* How many runs like these n show that the mean is significantly above the limit? Returns n if
 * they show it already. Values and limit must not be negative. */
size_t capacity_runs_above(const double *x, size_t n, double limit);

/* Like capacity_runs_above, for a mean below the limit, if no run can exceed `worst`. */
size_t capacity_runs_below(const double *x, size_t n, double limit, double worst);
