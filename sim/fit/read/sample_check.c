/* See sample_check.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/read/sample_check.h"

#include <math.h>

#include "analysis/base/each.h"
#include "sim/fit/read/hour.h"
#include "sim/fit/read/sample_intervals.h"

static int by_sample_time(const void *a, const void *b)
{
    const sim_sample *x = a, *y = b;
    return x->time_s != y->time_s ? (x->time_s < y->time_s ? -1 : 1)
                                  : (x->line > y->line) - (x->line < y->line);
}

/* Dashboards draw one direction below the axis. Values with the rarer sign are errors, such as
 * the difference across the reset of a counter, and become gaps. */
static void settle_sample_signs(sim_throughput *series)
{
    sim_sample *s = sim_series_pending(series);
    int64_t balance = 0;
    for (guint i = 0; i < series->pending->len; i++)
        balance += (s[i].value > 0) - (s[i].value < 0);
    if (series->highest_bps == 0)
        series->is_negative = balance < 0;
    guint n = 0;
    for (guint i = 0; i < series->pending->len; i++) {
        s[i].value = series->is_negative ? -s[i].value : s[i].value;
        if (s[i].value >= 0)
            s[n++] = s[i];
    }
    series->unreadable += series->pending->len - n;
    g_array_set_size(series->pending, n);
}

/* ---- repeated times ------------------------------------------------------------------------- */

static void note_conflict(sim_conflict *conflict, const sim_throughput *series,
                          const sim_sample *first, guint n)
{
    *conflict = (sim_conflict){.series = series, .n_lines = MIN(n, SIM_MOST_CONFLICT_LINES)};
    for (guint i = 0; i < conflict->n_lines; i++)
        conflict->lines[i] = first[i].line;
}

/* A few repeated times are normal, for example when the clock is put back, and are averaged. If
 * volumes are added, and their number keeps changing from one time to the next, they are events. */
static void merge_repeated_times(sim_throughputs *all, sim_throughput *series, sim_repeats repeats,
                                 sim_conflict *conflict)
{
    sim_sample *s = sim_series_pending(series);
    sim_conflict first = {0};
    guint n = 0, conflicts = 0, copies = 0, changes = 0, rows_before = 0;
    for (guint i = 0, end; i < series->pending->len; i = end) {
        double sum = s[i].value;
        bool differ = false;
        for (end = i + 1; end < series->pending->len && s[end].time_s == s[i].time_s; end++) {
            sum += s[end].value;
            differ |= s[end].value != s[i].value;
        }
        if (differ && conflicts++ == 0)
            note_conflict(&first, series, &s[i], end - i);
        copies += end - i > 1 && !differ && sum > 0;
        changes += end - i != rows_before;
        rows_before = end - i;
        s[n] = s[i];
        s[n].value = repeats == SIM_REPEATS_ADD ? sum : sum / (end - i);
        /* Until the intervals are known, this member holds the number of averaged values. It is
         * negative if they are equal. */
        s[n++].interval_s = repeats != SIM_REPEATS_AUTO ? 1 : (float)(end - i) * (differ ? 1 : -1);
    }
    all->repeated += series->pending->len - n;
    g_array_set_size(series->pending, n);
    if (repeats == SIM_REPEATS_AUTO && 10 * conflicts >= n && !conflict->series)
        *conflict = first;
    if (repeats == SIM_REPEATS_AUTO && 2 * copies > n)
        sim_series_doubt(series, SIM_DOUBT_COPIED_ROWS);
    series->is_irregular |= repeats == SIM_REPEATS_ADD && n >= SIM_ENOUGH_SAMPLES &&
                            2 * changes > n && series->dimension == SIM_DIMENSION_VOLUME;
}

/* ---- counters ------------------------------------------------------------------------------- */

typedef struct sample_trend {
    guint rises, falls;
    guint resets;               /* falls to below half */
    guint wraps;                /* falls by more than 2^31 */
    guint eighths[2];           /* values in the last but one and in the last eighth below 2^32 */
    double highest;
} sample_trend;

static sample_trend trend_of_samples(const sim_throughput *series)
{
    const sim_sample *s = sim_series_pending(series);
    sample_trend trend = {0};
    for (guint i = 0; i < series->pending->len; i++) {
        const double before = s[i > 0 ? i - 1 : 0].value;
        trend.rises += s[i].value > before;
        trend.falls += s[i].value < before;
        trend.resets += s[i].value < before / 2;
        trend.wraps += s[i].value < before - 0x1p31;
        if (s[i].value >= 0.75 * 0x1p32)
            trend.eighths[s[i].value >= 0.875 * 0x1p32]++;
        trend.highest = fmax(trend.highest, s[i].value);
    }
    return trend;
}

static bool reaches_32_bits(const sim_throughput *series, sample_trend trend)
{
    return series->dimension == SIM_DIMENSION_VOLUME && trend.highest > 0.97 * 0x1p32 &&
           trend.highest <= 0x1p32;
}

/* A counter only rises, except when it is reset or wraps. The volumes of real traffic do so for
 * some hours at most, since they fall every night. A sum of counters falls only a little when one
 * of them is reset, so over a day the size of the falls does not matter. */
static void recognise_counter(sim_throughput *series, sample_trend trend)
{
    const sim_sample *s = sim_series_pending(series);
    const guint most_falls = trend.rises / (reaches_32_bits(series, trend) ? 3 : 20);
    const bool is_short = s[series->pending->len - 1].time_s - s[0].time_s < 20 * SIM_HOUR_S;
    series->is_counter = series->role == SIM_ROLE_COUNTER;
    if (series->dimension != SIM_DIMENSION_VOLUME || series->role == SIM_ROLE_VOLUME ||
        series->is_counter || trend.rises < 5 || trend.falls > most_falls ||
        trend.falls > trend.resets + (is_short ? 0 : trend.rises / 20))
        return;
    series->is_counter = true;
    if (is_short)
        sim_series_doubt(series, SIM_DOUBT_SHORT_COUNTER);
}

/* A counter also measures the time of missed polls, so such an interval is divided among its
 * quarters. An outage of over an hour leaves a gap. */
static void add_counter_interval(GArray *rates, sim_sample rate, double seconds, double step_s)
{
    const double usual_s = 1.5 * step_s + 1, end_s = rate.time_s + seconds;
    if (seconds <= usual_s || seconds > SIM_HOUR_S || step_s > SIM_QUARTER_S) {
        rate.interval_s = (float)fmin(seconds, usual_s);
        g_array_append_val(rates, rate);
        return;
    }
    while (rate.time_s < end_s) {
        const double next_s = fmin((floor(rate.time_s / SIM_QUARTER_S) + 1) * SIM_QUARTER_S, end_s);
        rate.interval_s = (float)(next_s - rate.time_s);
        g_array_append_val(rates, rate);
        rate.time_s = next_s;
    }
}

/* Does this sample end a fall to below half, after which the counter continues from its earlier
 * value? After a true reset, it would continue from the low value. */
static bool counter_resumes_after(const sim_sample *s, guint at)
{
    const double next = s[at + 1].value;
    guint earlier = at;
    while (earlier > 0 && s[earlier].value < next / 2)
        earlier--;
    return earlier < at && s[at].value < s[earlier].value / 2 && next >= s[earlier].value;
}

/* Each difference is given the time at which its interval begins. A reset leaves a gap. */
static void differentiate_counter(sim_throughput *series)
{
    const sim_sample *s = sim_series_pending(series);
    series->is_irregular = false;
    const bool wraps = reaches_32_bits(series, trend_of_samples(series));
    GArray *rates = g_array_sized_new(FALSE, FALSE, sizeof *s, series->pending->len);
    for (guint i = 0; i + 1 < series->pending->len; i++) {
        const double seconds = s[i + 1].time_s - s[i].time_s;
        double bytes = s[i + 1].value - s[i].value;
        bytes += wraps && bytes < -0x1p31 ? 0x1p32 : 0;
        const sim_sample rate = {s[i].time_s, 8 * bytes / seconds, s[i + 1].line, 0};
        if (counter_resumes_after(s, i) &&
            (series->rebound_bps == 0 || rate.value < series->rebound_bps))
            series->rebound_bps = rate.value;
        /* Over missed polls, a counter of 32 bits may have wrapped several times. */
        if (bytes >= 0 && (!wraps || seconds <= 1.5 * series->step_s + 1))
            add_counter_interval(rates, rate, seconds, sim_samples_step_near(series, i));
    }
    g_array_unref(series->pending);
    series->pending = rates;
}

/* ---- spikes --------------------------------------------------------------------------------- */

/* Returns the highest value apart from the top 2 %, and the mean of the values up to it. */
static double ordinary_level(const sim_sample *s, guint n, double *mean)
{
    enum { MOST_SPIKES = 64 };
    const guint k = CLAMP(n / 50, 2, MOST_SPIKES);
    double top[MOST_SPIKES + 1] = {0}, sum = 0;
    for (guint i = 0; i < n; i++) {
        guint at = k;
        if (s[i].value <= top[at])
            continue;
        for (; at > 0 && s[i].value > top[at - 1]; at--)
            top[at] = top[at - 1];
        top[at] = s[i].value;
    }
    for (guint i = 0; i < n; i++)
        sum += fmin(s[i].value, top[k]);
    *mean = sum / n;
    return top[k];
}

/* A real peak lasts longer than two samples. */
static bool is_isolated_sample(const sim_sample *s, guint n, guint at)
{
    guint high = 0;
    for (guint i = at > 2 ? at - 2 : 0; i < n && i <= at + 2; i++)
        high += s[i].value > s[at].value / 2;
    return high <= 2;
}

/* A spike is taken for false if it is 50 times too high, in a series that is not bursty anyway. A
 * counter jumps falsely when it recovers from a fall; if it never falls, it confirms its spikes. */
static void store_checked_samples(sim_throughputs *all, sim_throughput *series,
                                  sim_outliers outliers)
{
    const sim_sample *s = sim_series_pending(series);
    const guint n = series->pending->len;
    double mean = 0;
    const double level = n >= SIM_ENOUGH_SAMPLES && outliers != SIM_OUTLIERS_KEEP
        ? ordinary_level(s, n, &mean) : 0;
    const bool may_be_false = level < 5 * mean && !series->is_irregular &&
                              !(series->is_counter && series->falls == 0);
    for (guint i = 0; i < n; i++) {
        if (level == 0 || s[i].value <= 2 * level || !is_isolated_sample(s, n, i)) {
            sim_series_add_sample(all, series, &s[i]);
            continue;
        }
        const sim_spike spike = {
            .sample = s[i], .level_bps = level, .file = all->file,
            .is_dropped = outliers == SIM_OUTLIERS_DROP ||
                          (may_be_false && s[i].value > 50 * level)};
        sim_series_add_spike(all, series, &spike);
    }
}

/* ---- blocks --------------------------------------------------------------------------------- */

/* Does the middle of this block fall into a quarter that an earlier block has filled? */
static bool overlaps_earlier_block(const sim_throughput *series)
{
    const sim_sample *s = sim_series_pending(series);
    const guint n = series->pending->len;
    const int64_t middle = (int64_t)(s[n / 2].time_s / SIM_QUARTER_S);
    return middle > (int64_t)(s[0].time_s / SIM_QUARTER_S) &&
           middle < (int64_t)(s[n - 1].time_s / SIM_QUARTER_S) &&
           sim_series_rate(series, middle, 1, SIM_SPIKES_NONE).quarters > 0;
}

static void prepare_pending_samples(sim_throughputs *all, sim_throughput *series,
                                    sim_repeats repeats, sim_conflict *conflict)
{
    settle_sample_signs(series);
    g_array_sort(series->pending, by_sample_time);
    merge_repeated_times(all, series, repeats, conflict);
    if (series->pending->len == 0)
        return;
    if (overlaps_earlier_block(series))
        sim_series_doubt(series, SIM_DOUBT_UNORDERED);
    const sample_trend trend = trend_of_samples(series);
    if (series->samples == 0)
        recognise_counter(series, trend);
    series->rises += trend.rises;
    series->falls += trend.falls;
    series->resets += trend.resets;
    series->exceeds_32_bits |= series->dimension == SIM_DIMENSION_VOLUME && trend.highest > 0x1p32;
    /* The maximum of a series may be near 2^32 by chance, but then few values come close to it. */
    const bool piles_up = trend.eighths[1] >= 3 && 5 * trend.eighths[1] >= 3 * trend.eighths[0];
    if (!series->is_counter && reaches_32_bits(series, trend) && trend.wraps > 0 && piles_up)
        sim_series_doubt(series, SIM_DOUBT_WRAPPED);
}

/* A series with few samples may have rows only while it is active, so the step of the longest
 * series applies if it is shorter. Without any step, a sample stands for an hour. */
static void choose_sample_step(const sim_throughputs *all, sim_throughput *series)
{
    const double own_s = sim_samples_median_gap(series);
    const bool is_short = series->pending->len < SIM_ENOUGH_SAMPLES;
    if (series->step_s > 0 && (is_short || series->dimension == SIM_DIMENSION_RATE))
        return;
    series->step_s = own_s == 0 || (is_short && all->step_s < own_s) ? all->step_s : own_s;
    series->step_s = series->step_s > 0 ? series->step_s : SIM_HOUR_S;
}

void sim_samples_check(sim_throughputs *all, const sim_fit_request *request,
                       sim_conflict *conflict)
{
    sim_throughput *longest = NULL;
    bool has_counters = false;
    ANALYSIS_EACH(sim_throughput, series, all->all) {
        if (!series->pending)
            continue;
        prepare_pending_samples(all, series, request->repeats, conflict);
        longest = !longest || series->pending->len > longest->pending->len ? series : longest;
        has_counters |= series->is_counter;
    }
    if (longest && longest->pending->len > (all->step_s > 0 ? SIM_ENOUGH_SAMPLES : 1))
        all->step_s = sim_samples_median_gap(longest);
    if (longest)
        choose_sample_step(all, longest);
    const double event_s = longest ? sim_samples_longest_event(longest) : 0;
    ANALYSIS_EACH(sim_throughput, series, all->all) {
        if (!series->pending)
            continue;
        choose_sample_step(all, series);
        /* The counter of an idle interface does not rise, but stands beside others that do. */
        series->is_counter |= has_counters && series->samples == 0 && series->falls == 0 &&
                              series->dimension == SIM_DIMENSION_VOLUME &&
                              series->role != SIM_ROLE_VOLUME;
        if (series->is_counter)
            differentiate_counter(series);
        else
            sim_samples_to_rates(series, event_s, request->repeats);
        sim_samples_align_extra_polls(series);
        store_checked_samples(all, series, request->outliers);
        g_clear_pointer(&series->pending, g_array_unref);
    }
}
