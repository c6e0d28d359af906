/* See evidence.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/evidence.h"

#include <math.h>

/* Two players bet a fixed share of their capital on each run `x`, which pays (x - limit) / scale.
 * Returns after how many runs like these n both together have about ENOUGH times their stake. */
static size_t evidence_runs(const double *x, size_t n, double limit, double scale)
{
    static const struct { double stake, bets; } players[] = {{0.3, 0.3}, {0.7, 0.95}};
    static const double ENOUGH = 20;
    double has[2] = {1, 1}, sum = 0;
    size_t runs = n;
    for (size_t i = 0; i < n; i++)
        for (int p = 0; p < 2; p++)
            has[p] *= 1 + players[p].bets * (x[i] - limit) / scale;
    for (; runs < CAPACITY_RUNS_MOST; runs += 1 + runs / 16, sum = 0) {
        for (int p = 0; p < 2; p++)
            sum += players[p].stake * pow(has[p], (double)runs / (double)n);
        if (sum >= ENOUGH)
            break;
    }
    return runs;
}

size_t capacity_runs_above(const double *x, size_t n, double limit)
{
    if (limit > 0)
        return evidence_runs(x, n, limit, limit);
    for (size_t i = 0; i < n; i++)
        if (x[i] > limit)
            return n;
    return CAPACITY_RUNS_MOST;
}

size_t capacity_runs_below(const double *x, size_t n, double limit, double worst)
{
    return limit < worst ? evidence_runs(x, n, limit, limit - worst) : CAPACITY_RUNS_MOST;
}
