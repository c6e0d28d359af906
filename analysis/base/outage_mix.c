/* See outage_mix.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/outage_mix.h"

#include <math.h>
#include <string.h>

#include "analysis/base/metrics.h"
#include "analysis/base/outage_totals.h"

/* The mix of outages explains a difference between two means only if less than this share of the
 * difference remains after correcting for the mix. */
static const double MOST_REMAINING = 0.25;

static const char UNLIKE_FAILURES[] =
    "the runs differ in which failures cause their outages (compare one failure at a time)";

typedef struct outage_sum {
    double n, seconds;
} outage_sum;

static outage_sum add_outages(outage_sum *all, sqlite3_stmt *row, int column)
{
    const outage_sum one = {sqlite3_column_double(row, column),
                            sqlite3_column_double(row, column + 1)};
    all->n += one.n;
    all->seconds += one.seconds;
    return one;
}

bool analysis_is_outage_duration(const char *metric)
{
    return g_str_has_prefix(metric, "failure_outage_");
}

/* Do the mean outages differ mainly because the two sets of runs draw their outages from different
 * failures? The difference is compared with the one that remains if each failure has the same
 * weight in both sets (direct standardisation). */
static bool failures_decide(analysis_results *results, const char *ids, const char *other_ids)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(results, 0,
        "SELECT total(own), total(own * seconds), total(NOT own), total((NOT own) * seconds) FROM"
        " (SELECT failure, run_id IN (%s) AS own, (ended_ns - began_ns) / 1e9 AS seconds"
        "  FROM outage WHERE run_id IN (%s, %s)) GROUP BY failure", ids, ids, other_ids);
    outage_sum own = {0}, other = {0};
    double weights = 0, weighted_s = 0;
    while (analysis_row(results, s)) {
        const outage_sum a = add_outages(&own, s, 0), b = add_outages(&other, s, 2);
        if (a.n == 0 || b.n == 0)
            continue;
        weights += a.n + b.n;
        weighted_s += (a.n + b.n) * (b.seconds / b.n - a.seconds / a.n);
    }
    if (own.n == 0 || other.n == 0)
        return false;
    const double mean_s = own.seconds / own.n, difference_s = other.seconds / other.n - mean_s;
    const double standardised_s = weights > 0 ? weighted_s / weights : 0;
    /* The mix must also account for more than half of the smallest difference that matters. */
    const double least_s = ANALYSIS_TRIFLE_PERCENT / 100.0 * mean_s;
    const double of_mix_s = copysign(1, difference_s) * (difference_s - standardised_s);
    return of_mix_s > fmax((1 - MOST_REMAINING) * fabs(difference_s), least_s / 2);
}

/* Returns the number of outages and their total length, each as a mean per run. */
static outage_sum outages_per_run(analysis_results *results, const char *ids)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(results, 0,
        "SELECT count(*), total(ended_ns - began_ns) / 1e9,"
        " (SELECT count(DISTINCT run_id) FROM failure WHERE run_id IN (%s))"
        " FROM outage WHERE run_id IN (%s)", ids, ids);
    if (!analysis_row(results, s))
        return (outage_sum){0};
    const double runs = fmax(sqlite3_column_double(s, 2), 1);
    return (outage_sum){sqlite3_column_double(s, 0) / runs, sqlite3_column_double(s, 1) / runs};
}

/* Does `more` have far more outages and a lower mean outage, while its total outage time is hardly
 * lower? */
static bool is_diluted(outage_sum more, outage_sum fewer)
{
    static const double FAR_MORE = 1.5;
    if (fewer.seconds <= 0 || more.n < FAR_MORE * fewer.n)
        return false;
    const double total_gain = 1 - more.seconds / fewer.seconds;
    const double mean_gain = 1 - (more.seconds / more.n) / (fewer.seconds / fewer.n);
    return mean_gain > ANALYSIS_TRIFLE_PERCENT / 100.0 && total_gain < MOST_REMAINING * mean_gain;
}

/* Returns the mean of the runs' values, as tables show it. It may order two sets of runs
 * differently from the same statistic of their pooled outages. */
static double tabulated_s(analysis_results *results, const char *ids, const char *metric)
{
    return analysis_metric(results, &(analysis_runs){.ids = (char *)ids}, metric).mean;
}

const char *analysis_outage_mix_reason(analysis_results *results, const char *ids,
                                       const char *other_ids)
{
    if (!analysis_has_table(results, "outage"))
        return NULL;
    if (failures_decide(results, ids, other_ids))
        return UNLIKE_FAILURES;
    const outage_sum own = outages_per_run(results, ids);
    const outage_sum other = outages_per_run(results, other_ids);
    const bool is_own_lower = tabulated_s(results, ids, "failure_outage_mean") <
                              tabulated_s(results, other_ids, "failure_outage_mean");
    return (is_own_lower ? is_diluted(own, other) : is_diluted(other, own))
        ? "the lower mean comes with far more outages (compare failure_outages too)" : NULL;
}

const char *analysis_unstated_mix_reason(analysis_results *results, const char *ids,
                                         const char *other_ids)
{
    const char *reason = analysis_outage_mix_reason(results, ids, other_ids);
    g_autofree char *both = g_strconcat(ids, ", ", other_ids, NULL);
    return reason && !analysis_outage_totals_note(results, both, 0) ? reason : NULL;
}

/* A percentile is no weighted sum over the failures, so it cannot be standardised like the mean.
 * Instead, at least one failure must show a fair part of the difference by itself. */
const char *analysis_percentile_mix_reason(analysis_results *results, const char *ids,
                                           const char *other_ids, const char *metric)
{
    const double rank = strcmp(metric, "failure_outage_median") == 0 ? 0.5
                      : strcmp(metric, "failure_outage_p99") == 0 ? 0.99 : 0;
    if (rank == 0 || !analysis_has_table(results, "outage"))
        return NULL;
    const double own_s = tabulated_s(results, ids, metric);
    const double difference_s = tabulated_s(results, other_ids, metric) - own_s;
    if (!(fabs(difference_s) > ANALYSIS_TRIFLE_PERCENT / 100.0 * own_s))
        return NULL;
    g_autoptr(sqlite3_stmt) s = analysis_query(results, 0,
        "WITH ranked AS (SELECT run_id, failure, (ended_ns - began_ns) / 1e9 AS seconds,"
        "  cume_dist() OVER (PARTITION BY run_id, failure ORDER BY ended_ns - began_ns) AS share"
        "  FROM outage WHERE run_id IN (%s, %s)),"
        " percentiles AS (SELECT run_id IN (%s) AS own, failure, min(seconds) AS seconds"
        "  FROM ranked WHERE share >= %g GROUP BY run_id, failure)"
        " SELECT avg(seconds) FILTER (WHERE NOT own) - avg(seconds) FILTER (WHERE own)"
        " FROM percentiles GROUP BY failure", ids, other_ids, ids, rank);
    guint failures = 0;
    for (; analysis_row(results, s); failures++)
        if (sqlite3_column_double(s, 0) / difference_s >= MOST_REMAINING)
            return NULL;
    return failures > 1 ? UNLIKE_FAILURES : NULL;
}
