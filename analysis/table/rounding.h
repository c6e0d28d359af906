/* Rounds means, differences and their confidence intervals to about three digits, for tables. Free
 * all returned texts with g_free. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/metrics.h"
#include "analysis/stats/stats.h"

/* A divisor and a unit, for numbers of about the same size. */
typedef struct analysis_rounding {
    double by;
    const char *unit;       /* " ms", " %", " million", "k" or ""; interned */
} analysis_rounding;

analysis_rounding analysis_rounding_for(analysis_unit unit, double largest);
/* Formats `value` with as many decimals as `of` needs for about three digits. */
char *analysis_rounded_like(double value, double of);

/* Text before the only number of an even interval; or before, between and after two numbers. */
typedef struct analysis_marks {
    const char *even, *up, *down, *end;
} analysis_marks;
/* The interval, to follow a mean: " ±3.6", or " +1.8/−0.3" if one side is much longer; "" if
 * it is unknown. Numbers are divided by `by`. */
char *analysis_interval_sides(const analysis_interval *interval, double mean, double by,
                              const analysis_marks *marks);

/* A value for a sentence: "435 ms", "200 packets". */
char *analysis_value_with_noun(const analysis_metric_row *row, double value);
/* The mean difference with its confidence interval: "-12.3 [-15.1, -9.4] ms". Shares differ by
 * percentage points. */
char *analysis_difference_text(const analysis_metric_row *row, const analysis_paired *d);
