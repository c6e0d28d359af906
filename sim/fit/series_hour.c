/* The busy hour of throughput series. See series.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/base/each.h"
#include "sim/fit/series.h"

/* For each hour, by the quarter with which it begins. */
typedef struct hour_sums {
    int64_t first, n;
    float *bps;
    uint8_t *quarters;          /* the most quarters with samples that any series has */
} hour_sums;

typedef struct hour_rate {
    double mean_bps, highest_bps;
    uint8_t quarters;
} hour_rate;

static const sim_quarter *day_of_series(const sim_throughput *series, int64_t day)
{
    return g_hash_table_lookup(series->days, GUINT_TO_POINTER((guint)day));
}

/* Gaps do not count as zero: the mean is that of the samples that exist. */
static hour_rate rate_in_quarters(const sim_throughput *series, int64_t first, int64_t n)
{
    hour_rate rate = {0};
    const sim_quarter *day = NULL;
    double samples = 0;
    for (int64_t at = first; at < first + n; at++) {
        if (at == first || at % SIM_DAY_QUARTERS == 0)
            day = day_of_series(series, at / SIM_DAY_QUARTERS);
        const sim_quarter *quarter = day ? &day[at % SIM_DAY_QUARTERS] : NULL;
        if (!quarter || quarter->samples == 0)
            continue;
        samples += quarter->samples;
        rate.mean_bps += (double)quarter->mean_bps * quarter->samples;
        rate.highest_bps = fmax(rate.highest_bps, quarter->highest_bps);
        rate.quarters++;
    }
    rate.mean_bps = samples > 0 ? rate.mean_bps / samples : NAN;
    return rate;
}

/* The share of an hour that lies between the first sample of a series and its last. A gateway that
 * is replaced, or renamed, would otherwise count twice in that hour. */
static double share_present(const sim_throughputs *all, const sim_throughput *series,
                            int64_t first_quarter)
{
    if (series->samples < 2 || series->latest_s == series->earliest_s)
        return 1;
    const double step_s = (series->latest_s - series->earliest_s) / (double)(series->samples - 1);
    const double from_s = fmax((double)first_quarter * SIM_QUARTER_S, all->first_s);
    const double to_s = fmin((double)(first_quarter + 4) * SIM_QUARTER_S, all->last_s + step_s);
    /* A sample or two that are missing at an end of the file are a gap. */
    const double begin_s = series->earliest_s - all->first_s > 2 * step_s ? series->earliest_s : 0;
    const double end_s = all->last_s - series->latest_s > 2 * step_s ? series->latest_s + step_s
                                                                     : to_s;
    return to_s > from_s ? fmax(fmin(end_s, to_s) - fmax(begin_s, from_s), 0) / (to_s - from_s) : 1;
}

/* Only the days with samples are visited, since one wrong date can stretch a file over decades. */
static void add_series_hours(const sim_throughputs *all, const sim_throughput *series,
                             const hour_sums *sums)
{
    GHashTableIter days;
    gpointer key;
    for (g_hash_table_iter_init(&days, series->days); g_hash_table_iter_next(&days, &key, NULL);) {
        const int64_t day = GPOINTER_TO_UINT(key), midnight = day * SIM_DAY_QUARTERS;
        const int64_t from = MAX(midnight - (day_of_series(series, day - 1) ? 0 : 3), sums->first);
        const int64_t to = MIN(midnight + SIM_DAY_QUARTERS, sums->first + sums->n);
        for (int64_t at = from; at < to; at++) {
            const hour_rate rate = rate_in_quarters(series, at, 4);
            const int64_t i = at - sums->first;
            if (rate.quarters > 0)
                sums->bps[i] += (float)(rate.mean_bps * share_present(all, series, at));
            sums->quarters[i] = MAX(sums->quarters[i], rate.quarters);
        }
    }
}

/* An hour with few samples, at a gap or at the end of the file, could win by a single peak. Of
 * equal hours the last one is taken, so that an hourly sample begins its hour. Returns -1 if no
 * hour has traffic. */
static int64_t busiest_first_quarter(const sim_throughputs *series, const sim_hour_choice *choice)
{
    const int64_t first = (int64_t)(series->first_s / SIM_QUARTER_S);
    const int64_t n = (int64_t)(series->last_s / SIM_QUARTER_S) - first + 1;
    g_autofree float *bps = g_new0(float, (gsize)n);
    g_autofree uint8_t *quarters = g_new0(uint8_t, (gsize)n);
    ANALYSIS_EACH(const sim_throughput, one, series->all)
        add_series_hours(series, one, &(hour_sums){first, n, bps, quarters});
    int usual = 0;
    for (int64_t i = 0; i < n; i++)
        usual = MAX(usual, quarters[i]);
    const int64_t last = usual == 4 ? n - 4 : n - 1;
    int64_t best = -1;
    for (int64_t i = 0; i <= last; i++)
        if (bps[i] > 0 && 4 * quarters[i] >= 3 * usual && (best < 0 || bps[i] >= bps[best]) &&
            sim_hour_is_allowed(choice, (double)(first + i) * SIM_QUARTER_S))
            best = i;
    return best < 0 ? -1 : first + best;
}

bool sim_throughputs_hour(sim_throughputs *series, const sim_hour_choice *choice,
                          sim_period *period)
{
    const double span_s = series->last_s - series->first_s;
    const bool is_short = choice->kind == SIM_HOUR_ANY && span_s < SIM_HOUR_S - SIM_QUARTER_S;
    const int64_t first = is_short ? (int64_t)(series->first_s / SIM_QUARTER_S)
                        : choice->kind == SIM_HOUR_ONE ? (int64_t)(choice->start_s / SIM_QUARTER_S)
                        : busiest_first_quarter(series, choice);
    if (first < 0)
        return false;
    *period = is_short ? (sim_period){series->first_s, span_s}
                       : (sim_period){(double)first * SIM_QUARTER_S, SIM_HOUR_S};
    double sum_bps = 0;
    ANALYSIS_EACH(sim_throughput, one, series->all) {
        const hour_rate rate = rate_in_quarters(one, first, 4);
        one->mean_bps = rate.mean_bps * share_present(series, one, first);
        one->highest_bps = rate.highest_bps;
        sum_bps += rate.quarters > 0 ? one->mean_bps : 0;
    }
    return sum_bps >= 1;
}
