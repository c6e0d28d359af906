/* Statistics of a metric's values over runs, alone or in pairs. Random sign flips have a fixed
 * seed, so that results can be reproduced.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <stdbool.h>
#include <stddef.h>

typedef struct analysis_interval {
    bool known;                 /* false: `low` and `high` have no meaning */
    double low, high;
} analysis_interval;

typedef struct analysis_sample {
    size_t n;
    double mean, sd;            /* sd: standard deviation, over n - 1; 0 if n < 2 */
    double skewness;            /* adjusted Fisher-Pearson coefficient; 0 if it is undefined */
    double least, most;         /* the range of the values; 0 without values */
    double ceiling;             /* what no value can exceed, if the caller sets it; 0: none */
    bool negative;              /* any value is below 0 */
} analysis_sample;

analysis_sample analysis_sample_of(const double *x, size_t n);
/* Like analysis_sample_of, but skips the values that are NAN. */
analysis_sample analysis_sample_of_known(const double *x, size_t n);

/* ---- intervals of a mean --------------------------------------------------------------------
 *
 * Losses, delays and queues are skewed: many runs have short delays, and a few have a full queue.
 * Student's interval of a few such runs may miss the true mean. So intervals are longer on the
 * side of the rare values (Hall's), and are shown for samples that probably include such values. */

/* The fewest runs with which a mean gets an interval: 20 for a level of 95 %. If one run in seven
 * is unusual, so many runs include one with a probability of at least `level`. */
size_t analysis_fewest_runs(double level);
/* The interval of a mean as readers see it. Unknown if there are fewer runs than
 * analysis_fewest_runs, or if their values are the same. The lower end is not below 0 unless a
 * value is, and the upper end is not above the ceiling. */
analysis_interval analysis_mean_interval(const analysis_sample *s, double level);
/* Are both sides of the interval of similar length? Then one number after "±" is enough. */
bool analysis_interval_even(const analysis_interval *interval, double mean);

/* Student's interval, from 8 values on with Hall's correction for skewness. With few values it may
 * be too narrow: to show a mean, use analysis_mean_interval.
 *   P. Hall: On the removal of skewness by transformation. J. R. Stat. Soc. B 54(1), 1992. */
analysis_interval analysis_skewed_interval(const analysis_sample *s, double level);

/* Student's interval of the mean; level in (0, 1). Unknown if n < 2. */
analysis_interval analysis_t_interval(const double *x, size_t n, double level);
/* Half the width of Student's interval; 0 if n < 2. */
double analysis_t_half(const analysis_sample *s, double level);
/* Two-sided p value of the hypothesis that the mean is 0; 1 if n < 2 or all values are 0. */
double analysis_t_test(const analysis_sample *s);

/* A reason not to use Student's t for the mean of x, or NULL. "ties": more than half of the values
 * are the same, and not because of rounding. "not normal": D'Agostino and Pearson's K2 has p <
 * 0.05; it needs 8 values. */
const char *analysis_not_t(const double *x, size_t n);
/* Skewness and kurtosis, scaled to be about standard normal if x is a normal sample. n is at least
 * 8. */
double analysis_skewness_z(const double *x, size_t n);
double analysis_kurtosis_z(const double *x, size_t n);

/* Two-sided p value of the hypothesis that the differences x are symmetric about 0, by flipping
 * signs: all combinations for few values, random ones for more, a normal approximation for
 * hundreds. */
double analysis_sign_flip_test(const double *x, size_t n);

/* Holm's step-down correction of n p values. A NAN (not tested) stays NAN. */
void analysis_holm(const double *p, size_t n, double *adjusted);

/* Hedges' g of pairs: mean difference b - a over the root of the mean variance, with the exact
 * correction for small samples at n - 1 degrees of freedom. NAN if n < 3, or if neither a nor b
 * varies. */
double analysis_hedges_g(const double *a, const double *b, size_t n);

/* d: differences of some pairs. Returns how many pairs, including these, give a two-sided t test
 * this chance to be significant at level `alpha`; 0 if more than `most`, or if d has fewer than
 * two. */
size_t analysis_pairs_needed(const analysis_sample *d, double alpha, double chance, size_t most);

/* *ratio: mean of a / mean of b, of paired values; *interval: Fieller's. False if n < 2, or if
 * Student's interval of b's mean includes 0.
 *   E. C. Fieller: Some problems in interval estimation. J. R. Stat. Soc. B 16(2), 1954. */
bool analysis_ratio(const double *a, const double *b, size_t n, double level, double *ratio,
                    analysis_interval *interval);

/* How the p value was computed. */
typedef enum analysis_method {
    ANALYSIS_NONE,              /* one pair or none: no p value */
    ANALYSIS_EQUAL,             /* both values of every pair are equal: p is 1 */
    ANALYSIS_T,
    ANALYSIS_FLIP               /* by flipping signs */
} analysis_method;

/* The comparison of b with a, pair by pair. */
typedef struct analysis_paired {
    size_t n;
    analysis_sample a, b, difference;   /* b - a */
    analysis_interval interval;         /* of the mean difference */
    /* like `interval`, but also known for few pairs, where it may be too narrow */
    analysis_interval guess;
    bool has_relative;                  /* false: `relative` has no meaning */
    double relative;                    /* mean difference / mean of a */
    analysis_interval relative_interval;
    double p;                           /* or NAN */
    double g;                           /* Hedges' g, or NAN */
    analysis_method method;
    const char *why_not_t;              /* see analysis_not_t */
} analysis_paired;

/* Compare b with a. `relative_interval` is that of a ratio estimator: r = `relative`, plus the
 * interval of the mean of (b - a) - r a, divided by a's mean. */
analysis_paired analysis_pair(const double *a, const double *b, size_t n, double level);
/* Like analysis_pair, but skips the pairs in which a value is NAN. Unless `target` is 0, it
 * compares the distances from that value. */
analysis_paired analysis_pair_known(const double *a, const double *b, size_t n, double target,
                                    double level);
