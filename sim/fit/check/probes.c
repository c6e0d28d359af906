/* See probes.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/check/probes.h"

#include <gsl/gsl_statistics_double.h>
#include <math.h>

#include "analysis/base/each.h"
#include "sim/fit/read/hour.h"

enum { MOST_PROBES = 256, MOST_VALUES = 2000000, MOST_FOR_ALL_SUBSETS = 14 };

/* Monitoring tools round values to three digits, and poll a total a moment after its parts. */
static const double sum_tolerance = 0.015;

struct sim_probes {
    guint n;
    float *bps;                 /* n for each series, by its number; NAN where it has no sample */
    double *means;              /* of each series, with its gaps counted as 0 */
};

static const float *probes_of(const sim_probes *probes, const sim_throughput *series)
{
    return probes->bps + (gsize)(series->number - 1) * probes->n;
}

static int by_day_number(const void *a, const void *b)
{
    return (a > b) - (a < b);
}

/* Returns the first quarter of each period in which the longest series has samples. */
static GArray *periods_with_samples(const sim_throughputs *all, int64_t quarters)
{
    GArray *periods = g_array_new(FALSE, FALSE, sizeof(int64_t));
    const sim_throughput *longest = all->all->pdata[0];
    ANALYSIS_EACH(const sim_throughput, series, all->all)
        longest = series->samples > longest->samples ? series : longest;
    GList *days = g_list_sort(g_hash_table_get_keys(longest->days), by_day_number);
    for (const GList *day = days; day; day = day->next) {
        const int64_t midnight = (int64_t)GPOINTER_TO_UINT(day->data) * SIM_DAY_QUARTERS;
        for (int64_t at = midnight; at < midnight + SIM_DAY_QUARTERS; at += quarters)
            if (sim_series_rate(longest, at, quarters, SIM_SPIKES_NONE).quarters > 0)
                g_array_append_val(periods, at);
    }
    g_list_free(days);
    return periods;
}

sim_probes *sim_probes_new(const sim_throughputs *all)
{
    const int64_t quarters = all->step_s > SIM_QUARTER_S ? 4 : 1;
    g_autoptr(GArray) periods = periods_with_samples(all, quarters);
    sim_probes *probes = g_new(sim_probes, 1);
    const guint n = MIN(MIN(periods->len, MOST_PROBES), MAX(MOST_VALUES / all->all->len, 2));
    *probes = (sim_probes){.n = n, .bps = g_new(float, (gsize)n * all->all->len + 1),
                           .means = g_new0(double, all->all->len)};
    float *next = probes->bps;
    ANALYSIS_EACH(const sim_throughput, series, all->all)
        for (guint i = 0; i < n; i++) {
            const int64_t at = g_array_index(periods, int64_t, (gsize)i * periods->len / n);
            const double bps = sim_series_rate(series, at, quarters, SIM_SPIKES_NONE).mean_bps;
            probes->means[series->number - 1] += fmax(bps, 0) / n;
            *next++ = (float)bps;
        }
    return probes;
}

void sim_probes_free(sim_probes *probes)
{
    g_free(probes->bps);
    g_free(probes->means);
    g_free(probes);
}

/* Fills x with the series and y with the sum of the others, where all have samples. */
static size_t paired_probes(const sim_probes *probes, const sim_throughput *series,
                            const GPtrArray *others, double *x, double *y)
{
    size_t n = 0;
    for (guint i = 0; i < probes->n; i++) {
        x[n] = probes_of(probes, series)[i];
        y[n] = 0;
        ANALYSIS_EACH(const sim_throughput, other, others)
            y[n] += probes_of(probes, other)[i];
        n += isnan(x[n] + y[n]) ? 0u : 1u;
    }
    return n;
}

double sim_probes_ratio(const sim_probes *probes, const sim_throughput *whole,
                        const GPtrArray *parts)
{
    double x[MOST_PROBES], y[MOST_PROBES], sum_bps = 0;
    const size_t n = paired_probes(probes, whole, parts, x, y);
    if (n > 0 && gsl_stats_mean(x, 1, n) > 0)
        return gsl_stats_mean(y, 1, n) / gsl_stats_mean(x, 1, n);
    ANALYSIS_EACH(const sim_throughput, part, parts)
        sum_bps += part->level_bps * (double)part->samples / (double)whole->samples;
    return sum_bps / whole->level_bps;
}

static int by_mismatch(const void *a, const void *b)
{
    return (*(const double *)a > *(const double *)b) - (*(const double *)a < *(const double *)b);
}

/* A part without a sample adds nothing, as in the sums that monitoring tools compute. If the total
 * is measured separately, such a time says nothing and is skipped. */
double sim_probes_mismatch(const sim_probes *probes, const sim_throughput *whole,
                           const GPtrArray *parts, double factor)
{
    double errors[MOST_PROBES];
    size_t n = 0, skipped = 0;
    for (guint i = 0; i < probes->n; i++) {
        const double bps = probes_of(probes, whole)[i];
        double sum_bps = 0;
        bool has_gap = false;
        ANALYSIS_EACH(const sim_throughput, part, parts) {
            has_gap |= isnan(probes_of(probes, part)[i]) != 0;
            sum_bps += fmax(probes_of(probes, part)[i], 0);
        }
        const double error = fabs(factor * sum_bps / bps - 1);
        if (has_gap && error > sum_tolerance)
            skipped++;
        else if (bps > 0)
            errors[n++] = error;
    }
    qsort(errors, n, sizeof *errors, by_mismatch);
    return n > skipped ? gsl_stats_mean(errors, 1, n - n / 10) : INFINITY;
}

bool sim_probes_agree(const sim_probes *probes, const sim_throughput *series,
                      sim_throughput *other, double tolerance)
{
    g_autoptr(GPtrArray) single = g_ptr_array_new();
    g_ptr_array_add(single, other);
    return sim_probes_mismatch(probes, series, single, 1) < tolerance;
}

double sim_probes_correlation(const sim_probes *probes, const sim_throughput *series,
                              const GPtrArray *others)
{
    double x[MOST_PROBES], y[MOST_PROBES];
    const size_t n = paired_probes(probes, series, others, x, y);
    return n >= 24 ? gsl_stats_correlation(x, 1, y, 1, n) : NAN;
}

bool sim_probes_are_alike(const sim_probes *probes, const sim_throughput *series,
                          sim_throughput *other)
{
    g_autoptr(GPtrArray) single = g_ptr_array_new();
    g_ptr_array_add(single, other);
    double x[MOST_PROBES], y[MOST_PROBES];
    const size_t n = paired_probes(probes, series, single, x, y);
    size_t equal = 0;
    for (size_t i = 0; i < n; i++)
        equal += fabs(x[i] - y[i]) < 1e-4 * x[i];
    return 5 * equal > n && sim_probes_correlation(probes, series, single) > 0.5;
}

/* ---- sums ----------------------------------------------------------------------------------- */

double sim_probes_best_single(const sim_probes *probes, const sim_throughput *whole,
                              const GPtrArray *parts)
{
    g_autoptr(GPtrArray) single = g_ptr_array_new();
    double best = INFINITY;
    ANALYSIS_EACH(sim_throughput, part, parts) {
        g_ptr_array_set_size(single, 0);
        g_ptr_array_add(single, part);
        best = fmin(best, sim_probes_mismatch(probes, whole, single,
                                              1 / sim_probes_ratio(probes, whole, single)));
    }
    return best;
}

static bool is_proven_sum(const sim_probes *probes, const sim_throughput *whole,
                          const GPtrArray *parts)
{
    const double mismatch = parts->len > 1 ? sim_probes_mismatch(probes, whole, parts, 1) : 1;
    return mismatch <= sum_tolerance &&
           sim_probes_best_single(probes, whole, parts) >= fmax(5 * mismatch, 0.002);
}

static double probed_mean(const sim_probes *probes, const GPtrArray *series, guint i)
{
    return probes->means[((const sim_throughput *)series->pdata[i])->number - 1];
}

static bool is_any_subset_a_sum(const sim_probes *probes, const sim_throughput *whole,
                                const GPtrArray *candidates)
{
    const double wanted = probes->means[whole->number - 1];
    g_autoptr(GPtrArray) parts = g_ptr_array_new();
    for (guint subset = 3; subset < 1u << candidates->len; subset++) {
        double mean = 0;
        g_ptr_array_set_size(parts, 0);
        for (guint i = 0; i < candidates->len; i++)
            if (subset >> i & 1) {
                mean += probed_mean(probes, candidates, i);
                g_ptr_array_add(parts, candidates->pdata[i]);
            }
        if (fabs(mean / wanted - 1) < sum_tolerance && is_proven_sum(probes, whole, parts))
            return true;
    }
    return false;
}

/* Among many series, only neighbouring columns are tried as the parts of a subtotal. */
static bool is_any_run_a_sum(const sim_probes *probes, const sim_throughput *whole,
                             const GPtrArray *candidates)
{
    enum { MOST_TRIES = 100 };
    const double wanted = probes->means[whole->number - 1];
    g_autoptr(GPtrArray) parts = g_ptr_array_new();
    double mean = 0;
    for (guint from = 0, to = 0, tries = 0; from < candidates->len && tries < MOST_TRIES; from++) {
        while (to < candidates->len && mean + probed_mean(probes, candidates, to) / 2 < wanted)
            mean += probed_mean(probes, candidates, to++);
        if (fabs(mean / wanted - 1) < sum_tolerance) {
            g_ptr_array_set_size(parts, 0);
            for (guint i = from; i < to; i++)
                g_ptr_array_add(parts, candidates->pdata[i]);
            if (is_proven_sum(probes, whole, parts))
                return true;
            tries++;
        }
        mean -= to > from ? probed_mean(probes, candidates, from) : 0;
        to = MAX(to, from + 1);
    }
    return false;
}

bool sim_probes_prove_sum(const sim_probes *probes, const sim_throughput *whole,
                          const GPtrArray *candidates)
{
    return probes->n >= 8 &&
           (is_proven_sum(probes, whole, candidates) ||
            (candidates->len <= MOST_FOR_ALL_SUBSETS
                 ? is_any_subset_a_sum(probes, whole, candidates)
                 : is_any_run_a_sum(probes, whole, candidates)));
}
