/* See stats.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/stats/stats.h"

#include <assert.h>
#include <glib.h>
#include <gsl/gsl_cdf.h>
#include <gsl/gsl_rng.h>
#include <gsl/gsl_sf_gamma.h>
#include <gsl/gsl_sort.h>
#include <math.h>
#include <stdint.h>
#include <stdlib.h>

enum { FLIPS = 19999, MOST_EXACT = 20, LEAST_NORMAL = 500, LEAST_FOR_SHAPE = 8 };

/* Any other number would do. */
static const unsigned long SEED = 200507;

/* Is the standard deviation due to rounding alone? */
static bool no_spread(const analysis_sample *s)
{
    return s->sd <= 1e-12 * fabs(s->mean);
}

analysis_sample analysis_sample_of(const double *x, size_t n)
{
    analysis_sample s = {.n = n};
    double squares = 0, cubes = 0;
    for (size_t i = 0; i < n; i++) {
        s.mean += (x[i] - s.mean) / (double)(i + 1);
        s.negative = s.negative || x[i] < 0;
        s.least = i > 0 ? fmin(s.least, x[i]) : x[i];
        s.most = i > 0 ? fmax(s.most, x[i]) : x[i];
    }
    for (size_t i = 0; i < n; i++)
        squares += pow(x[i] - s.mean, 2);
    s.sd = n > 1 ? sqrt(squares / (double)(n - 1)) : 0;
    if (n < 3 || no_spread(&s))
        return s;
    for (size_t i = 0; i < n; i++)
        cubes += pow((x[i] - s.mean) / s.sd, 3);
    s.skewness = cubes * (double)n / ((double)(n - 1) * (double)(n - 2));
    return s;
}

analysis_sample analysis_sample_of_known(const double *x, size_t n)
{
    g_autofree double *known = g_new(double, MAX(n, 1));
    size_t k = 0;
    for (size_t i = 0; i < n; i++)
        if (!isnan(x[i]))
            known[k++] = x[i];
    return analysis_sample_of(known, k);
}

/* ---- Student's t ---------------------------------------------------------------------------- */

double analysis_t_half(const analysis_sample *s, double level)
{
    assert(level > 0 && level < 1);
    if (s->n < 2)
        return 0;
    double n = (double)s->n;
    return gsl_cdf_tdist_Pinv(0.5 + level / 2, n - 1) * s->sd / sqrt(n);
}

analysis_interval analysis_t_interval(const double *x, size_t n, double level)
{
    analysis_sample s = analysis_sample_of(x, n);
    double half = analysis_t_half(&s, level);
    return (analysis_interval){n >= 2, s.mean - half, s.mean + half};
}

double analysis_t_test(const analysis_sample *s)
{
    if (s->n < 2 || (s->sd == 0 && s->mean == 0))
        return 1;
    if (s->sd == 0)
        return 0;
    double t = fabs(s->mean) / (s->sd / sqrt((double)s->n));
    return 2 * gsl_cdf_tdist_Q(t, (double)(s->n - 1));
}

/* ---- skewed samples ------------------------------------------------------------------------- */

/* Invert Hall's transformation g of the studentised mean u, where k is the skewness:
 * g(u) = u + k u^2 / 3 + k^2 u^3 / 27 + k / (6 n). */
static double hall_inverse(double y, double k, double n)
{
    return 3 / k * (cbrt(1 + k * (y - k / (6 * n))) - 1);
}

analysis_interval analysis_skewed_interval(const analysis_sample *s, double level)
{
    static const double SYMMETRIC = 1e-6;
    double half = analysis_t_half(s, level);
    if (s->n < LEAST_FOR_SHAPE || fabs(s->skewness) < SYMMETRIC)
        return (analysis_interval){s->n >= 2, s->mean - half, s->mean + half};
    double n = (double)s->n, y = half / s->sd;
    return (analysis_interval){true, s->mean - s->sd * hall_inverse(y, s->skewness, n),
                               s->mean - s->sd * hall_inverse(-y, s->skewness, n)};
}

size_t analysis_fewest_runs(double level)
{
    static const double COMMON = 6.0 / 7;
    assert(level > 0 && level < 1);
    return (size_t)ceil(log(1 - level) / log(COMMON));
}

static bool is_enough(const analysis_sample *s, double level)
{
    return s->n >= analysis_fewest_runs(level) && !no_spread(s);
}

analysis_interval analysis_mean_interval(const analysis_sample *s, double level)
{
    analysis_interval i = analysis_skewed_interval(s, level);
    if (s->ceiling > 0)
        i.high = fmin(i.high, fmax(s->ceiling, s->most));
    return !is_enough(s, level) ? (analysis_interval){.known = false}
         : (analysis_interval){true, s->negative ? i.low : fmax(i.low, 0), i.high};
}

bool analysis_interval_even(const analysis_interval *i, double mean)
{
    static const double ALIKE = 1.25;
    double up = i->high - mean, down = mean - i->low;
    return fmax(up, down) <= ALIKE * fmin(up, down);
}

/* ---- may t be used? ------------------------------------------------------------------------- */

static double central_moment(const double *x, size_t n, int k)
{
    double mean = analysis_sample_of(x, n).mean, sum = 0;
    for (size_t i = 0; i < n; i++)
        sum += pow(x[i] - mean, k);
    return sum / (double)n;
}

/* D'Agostino 1970. */
double analysis_skewness_z(const double *x, size_t count)
{
    assert(count >= LEAST_FOR_SHAPE);
    double n = (double)count;
    double skewness = central_moment(x, count, 3) / pow(central_moment(x, count, 2), 1.5);
    double y = skewness * sqrt((n + 1) * (n + 3) / (6 * (n - 2)));
    double beta = 3 * (n * n + 27 * n - 70) * (n + 1) * (n + 3)
                / ((n - 2) * (n + 5) * (n + 7) * (n + 9));
    double w2 = sqrt(2 * (beta - 1)) - 1;
    double alpha = sqrt(2 / (w2 - 1));
    return asinh(y / alpha) / sqrt(0.5 * log(w2));
}

/* Anscombe and Glynn 1983. */
double analysis_kurtosis_z(const double *x, size_t count)
{
    assert(count >= LEAST_FOR_SHAPE);
    double n = (double)count, second = central_moment(x, count, 2);
    double b2 = central_moment(x, count, 4) / (second * second);
    double mean = 3 * (n - 1) / (n + 1);
    double variance = 24 * n * (n - 2) * (n - 3) / ((n + 1) * (n + 1) * (n + 3) * (n + 5));
    double beta = 6 * (n * n - 5 * n + 2) / ((n + 7) * (n + 9))
                * sqrt(6 * (n + 3) * (n + 5) / (n * (n - 2) * (n - 3)));
    double a = 6 + 8 / beta * (2 / beta + sqrt(1 + 4 / (beta * beta)));
    double z = (b2 - mean) / sqrt(variance);
    double root = cbrt((1 - 2 / a) / (1 + z * sqrt(2 / (a - 4))));
    return (1 - 2 / (9 * a) - root) / sqrt(2 / (9 * a));
}

/* Number of times that the most frequent value occurs. */
static size_t most_ties(const double *x, size_t n)
{
    g_autofree double *sorted = g_memdup2(x, n * sizeof *x);
    gsl_sort(sorted, 1, n);
    size_t most = 0, run = 0;
    for (size_t i = 0; i < n; i++) {
        run = i > 0 && sorted[i] == sorted[i - 1] ? run + 1 : 1;
        most = MAX(most, run);
    }
    return most;
}

static bool is_tied(const double *x, size_t n)
{
    analysis_sample s = analysis_sample_of(x, n);
    return (n > 2 && 2 * most_ties(x, n) > n) || no_spread(&s);
}

/* Are the ties due to rounding? Assumed for fewer than 8 whole numbers that are close together but
 * far from 0, such as -195, -195, -196. */
static bool is_tied_by_rounding(const double *x, size_t n)
{
    double low = INFINITY, high = -INFINITY;
    for (size_t i = 0; i < n; i++) {
        if (x[i] != round(x[i]))
            return false;
        low = fmin(low, x[i]);
        high = fmax(high, x[i]);
    }
    return n < LEAST_FOR_SHAPE && low * high > 0 && high - low <= fabs(high + low) / 20
        && is_tied(x, n);
}

const char *analysis_not_t(const double *x, size_t n)
{
    if (n < 2)
        return NULL;
    if (is_tied(x, n) && !is_tied_by_rounding(x, n))
        return "ties";
    if (n < LEAST_FOR_SHAPE)
        return NULL;
    double skewness = analysis_skewness_z(x, n), kurtosis = analysis_kurtosis_z(x, n);
    double k2 = skewness * skewness + kurtosis * kurtosis;
    return gsl_cdf_chisq_Q(k2, 2) < 0.05 ? "not normal" : NULL;
}

/* ---- flipping signs ------------------------------------------------------------------------- */

/* The share of all 2^n sign changes whose sum reaches `reach`. The order is that of a Gray code,
 * which changes one sign at a time. */
static double flip_all(const double *x, size_t n, double reach)
{
    uint64_t flips = UINT64_C(1) << n, reached = 0, signs = 0;
    double sum = 0;
    for (size_t i = 0; i < n; i++)
        sum += x[i];
    for (uint64_t k = 0; k < flips; k++) {
        reached += fabs(sum) >= reach;
        unsigned i = (unsigned)__builtin_ctzll(k + 1);
        if (i >= n)
            break;
        signs ^= UINT64_C(1) << i;
        sum += signs >> i & 1 ? -2 * x[i] : 2 * x[i];
    }
    return (double)reached / (double)flips;
}

/* The observed signs count as one of the random changes. */
static double flip_some(const double *x, size_t n, double reach)
{
    gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);
    gsl_rng_set(rng, SEED);
    size_t reached = 1;
    for (size_t k = 0; k < FLIPS; k++) {
        double sum = 0;
        unsigned long signs = 0;
        for (size_t i = 0; i < n; i++, signs >>= 1) {
            signs = i % 32 == 0 ? gsl_rng_get(rng) : signs;     /* 32 random bits */
            sum += signs & 1 ? x[i] : -x[i];
        }
        reached += fabs(sum) >= reach;
    }
    gsl_rng_free(rng);
    return (double)reached / (FLIPS + 1);
}

double analysis_sign_flip_test(const double *x, size_t n)
{
    double sum = 0, size = 0, squares = 0, fourths = 0;
    for (size_t i = 0; i < n; i++) {
        sum += x[i];
        size += fabs(x[i]);
        squares += x[i] * x[i];
        fourths += pow(x[i], 4);
    }
    /* Allow for rounding errors. */
    double reach = fabs(sum) - 1e-10 * size;
    if (n == 0 || size == 0)
        return 1;
    /* Effective number of values: less than n if a few large ones outweigh the others. */
    if (squares * squares / fourths >= LEAST_NORMAL)
        return 2 * gsl_cdf_ugaussian_Q(fabs(sum) / sqrt(squares));
    return n <= MOST_EXACT ? flip_all(x, n, reach) : flip_some(x, n, reach);
}

/* ---- families of tests, size of effects ----------------------------------------------------- */

void analysis_holm(const double *p, size_t n, double *adjusted)
{
    g_autofree double *known = g_new(double, MAX(n, 1));
    g_autofree size_t *order = g_new(size_t, MAX(n, 1));
    size_t tests = 0;
    for (size_t i = 0; i < n; i++) {
        adjusted[i] = NAN;
        known[i] = isnan(p[i]) ? INFINITY : p[i];       /* sorted to the end */
        tests += isnan(p[i]) ? 0 : 1;
    }
    gsl_sort_index(order, known, 1, n);
    double floor = 0;
    for (size_t k = 0; k < tests; k++) {
        floor = MIN(1, MAX(floor, (double)(tests - k) * p[order[k]]));
        adjusted[order[k]] = floor;
    }
}

double analysis_hedges_g(const double *a, const double *b, size_t n)
{
    analysis_sample x = analysis_sample_of(a, n), y = analysis_sample_of(b, n);
    double sd = sqrt((x.sd * x.sd + y.sd * y.sd) / 2), df = (double)n - 1;
    if (n < 3 || (no_spread(&x) && no_spread(&y)))
        return NAN;
    double correction = exp(gsl_sf_lngamma(df / 2) - gsl_sf_lngamma((df - 1) / 2)) / sqrt(df / 2);
    return correction * (y.mean - x.mean) / sd;
}

/* ---- how many pairs ------------------------------------------------------------------------- */

/* The chance that a test of `all` pairs, including those of d, is significant. The mean of all
 * pairs is taken to follow Student's t around the mean of d. */
static double decides(const analysis_sample *d, double all, double alpha)
{
    double n = (double)d->n, mean = fabs(d->mean), spread = d->sd * sqrt((all - n) / (all * n));
    double limit = gsl_cdf_tdist_Qinv(alpha / 2, all - 1) * d->sd / sqrt(all);
    return d->sd == 0 ? mean > 0 : gsl_cdf_tdist_Q((limit - mean) / spread, n - 1) +
                                   gsl_cdf_tdist_P((-limit - mean) / spread, n - 1);
}

size_t analysis_pairs_needed(const analysis_sample *d, double alpha, double chance, size_t most)
{
    size_t all = d->n + 1;
    while (all <= most && d->n > 1 && decides(d, (double)all, alpha) < chance)
        all++;
    return all <= most && d->n > 1 ? all : 0;
}

/* ---- pairs ---------------------------------------------------------------------------------- */

/* Test by Student's t. If differences are tied by rounding, add the variance of 1/6 that the
 * rounding of two values hides. */
static void test_by_t(analysis_paired *p, const double *d, double level)
{
    analysis_sample s = p->difference;
    if (is_tied_by_rounding(d, p->n))
        s.sd = sqrt(s.sd * s.sd + 1.0 / 6);
    p->method = ANALYSIS_T;
    p->p = analysis_t_test(&s);
    p->guess = analysis_skewed_interval(&s, level);
}

static void test_pairs(analysis_paired *p, const double *d, double level)
{
    p->p = NAN;
    p->method = ANALYSIS_NONE;
    if (p->n < 2)
        return;
    p->why_not_t = analysis_not_t(d, p->n);
    if (p->difference.mean == 0 && p->difference.sd == 0) {
        p->method = ANALYSIS_EQUAL;
        p->p = 1;
        p->guess = (analysis_interval){true, 0, 0};
        return;
    }
    if (!p->why_not_t) {
        test_by_t(p, d, level);
        return;
    }
    p->method = ANALYSIS_FLIP;
    p->p = analysis_sign_flip_test(d, p->n);
    p->guess = analysis_skewed_interval(&p->difference, level);
}

/* A relative change is meaningless if the mean of `a` may be 0. */
static bool surely_not_zero(const analysis_paired *p, const double *a, double level)
{
    analysis_interval i = analysis_t_interval(a, p->n, level);
    return p->a.mean != 0 && (!i.known || i.low > 0 || i.high < 0);
}

static void relate(analysis_paired *p, const double *a, const double *d, double level)
{
    p->has_relative = p->n > 0 && surely_not_zero(p, a, level);
    if (!p->has_relative)
        return;
    p->relative = p->difference.mean / p->a.mean;
    if (!p->interval.known)
        return;
    g_autofree double *residual = g_new(double, p->n);
    for (size_t i = 0; i < p->n; i++)
        residual[i] = (d[i] - p->relative * a[i]) / p->a.mean;
    analysis_sample rest = analysis_sample_of(residual, p->n);
    analysis_interval i = analysis_skewed_interval(&rest, level);
    p->relative_interval = (analysis_interval){true, p->relative + i.low, p->relative + i.high};
}

analysis_paired analysis_pair(const double *a, const double *b, size_t n, double level)
{
    analysis_paired p = {.n = n, .a = analysis_sample_of(a, n), .b = analysis_sample_of(b, n)};
    g_autofree double *d = g_new(double, MAX(n, 1));
    for (size_t i = 0; i < n; i++)
        d[i] = b[i] - a[i];
    p.difference = analysis_sample_of(d, n);
    p.g = analysis_hedges_g(a, b, n);
    test_pairs(&p, d, level);
    if (is_enough(&p.difference, level))
        p.interval = p.guess;
    relate(&p, a, d, level);
    return p;
}

analysis_paired analysis_pair_known(const double *a, const double *b, size_t n, double target,
                                    double level)
{
    g_autofree double *x = g_new(double, MAX(n, 1)), *y = g_new(double, MAX(n, 1));
    size_t k = 0;
    for (size_t i = 0; i < n; i++) {
        if (isnan(a[i]) || isnan(b[i]))
            continue;
        x[k] = target != 0 ? fabs(a[i] - target) : a[i];
        y[k++] = target != 0 ? fabs(b[i] - target) : b[i];
    }
    return analysis_pair(x, y, k, level);
}

/* ---- a ratio of means ----------------------------------------------------------------------- */

static double covariance(const double *a, const double *b, size_t n, double mean_a, double mean_b)
{
    double sum = 0;
    for (size_t i = 0; i < n; i++)
        sum += (a[i] - mean_a) * (b[i] - mean_b);
    return sum / (double)(n - 1);
}

/* The mean of a - r b may be 0 for r between the roots of (b^2 - k s_bb) r^2 - 2 (a b - k s_ab) r +
 * (a^2 - k s_aa), where a and b are means, s are covariances, and k = t^2 / n. */
bool analysis_ratio(const double *a, const double *b, size_t n, double level, double *ratio,
                    analysis_interval *interval)
{
    *interval = (analysis_interval){0};
    analysis_interval below = analysis_t_interval(b, n, level);
    if (!below.known || (below.low <= 0 && below.high >= 0))
        return false;
    analysis_sample x = analysis_sample_of(a, n), y = analysis_sample_of(b, n);
    double t = gsl_cdf_tdist_Pinv(0.5 + level / 2, (double)(n - 1)), k = t * t / (double)n;
    double square = y.mean * y.mean - k * y.sd * y.sd;
    double middle = x.mean * y.mean - k * covariance(a, b, n, x.mean, y.mean);
    double rest = x.mean * x.mean - k * x.sd * x.sd;
    double root = sqrt(fmax(middle * middle - square * rest, 0));
    *ratio = x.mean / y.mean;
    *interval = (analysis_interval){true, (middle - root) / square, (middle + root) / square};
    return true;
}
