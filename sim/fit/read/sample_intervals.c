/* See sample_intervals.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/read/sample_intervals.h"

#include <math.h>

#include "sim/fit/read/hour.h"

static int by_gap_length(const void *a, const void *b)
{
    return (*(const float *)a > *(const float *)b) - (*(const float *)a < *(const float *)b);
}

static double median_gap_between(const sim_sample *s, guint n_samples)
{
    enum { MOST = 1001 };
    if (n_samples < 2)
        return 0;
    float gaps[MOST];
    const size_t all = n_samples - 1, n = MIN(all, MOST);
    for (size_t i = 0; i < n; i++)
        gaps[i] = (float)(s[i * all / n + 1].time_s - s[i * all / n].time_s);
    qsort(gaps, n, sizeof *gaps, by_gap_length);
    return gaps[(n - 1) / 2];
}

double sim_samples_median_gap(const sim_throughput *series)
{
    return median_gap_between(sim_series_pending(series), series->pending->len);
}

/* Timers are late, and times are often rounded to whole seconds. */
static bool is_about_step(double gap_s, double step_s)
{
    return gap_s >= step_s / 2 && gap_s <= 1.5 * step_s + fmin(step_s, 1);
}

/* Do several equal gaps follow each other here? Archives keep older data at longer steps. */
static bool is_run_of_gaps(const sim_sample *s, guint n, guint at)
{
    enum { RUN = 8 };
    const double gap_s = s[at + 1].time_s - s[at].time_s;
    guint from = at, to = at + 1;
    while (to - from < RUN && from > 0 &&
           fabs(s[from].time_s - s[from - 1].time_s - gap_s) < 0.05 * gap_s)
        from--;
    while (to - from < RUN && to + 1 < n &&
           fabs(s[to + 1].time_s - s[to].time_s - gap_s) < 0.05 * gap_s)
        to++;
    return to - from == RUN;
}

double sim_samples_step_near(const sim_throughput *series, guint at)
{
    enum { REACH = 3 };
    const sim_sample *s = sim_series_pending(series);
    const guint n = series->pending->len;
    const double gap_s = s[at + 1].time_s - s[at].time_s;
    if (gap_s < series->step_s || is_about_step(gap_s, series->step_s))
        return series->step_s;
    if (is_run_of_gaps(s, n, at))
        return gap_s;
    const guint from = at > REACH ? at - REACH : 0, to = MIN(at + REACH + 2, n);
    const double near_s = median_gap_between(&s[from], to - from);
    /* A few gaps of two steps are more likely missed polls than a new step. */
    return near_s > 2.5 * series->step_s && !series->is_irregular ? near_s : series->step_s;
}

/* Returns the time since the previous poll, which is one step if rows are missing. The ends of the
 * series take the interval of their neighbour. */
static double time_since_poll(const sim_throughput *series, guint i)
{
    const sim_sample *s = sim_series_pending(series);
    if (series->pending->len < 2)
        return series->step_s;
    const guint at = CLAMP(i, 1, series->pending->len - 1) - 1;
    const double gap_s = s[at + 1].time_s - s[at].time_s;
    const double step_s = sim_samples_step_near(series, at);
    const bool is_extra_poll = gap_s < step_s && !series->is_irregular;
    return is_extra_poll || is_about_step(gap_s, step_s) ? gap_s : step_s;
}

static bool differ_only_by_jitter(double a_s, double b_s)
{
    return fabs(a_s - b_s) <= 0.1 * b_s + fmin(b_s, 1);
}

/* A volume may bear the time of the end of its interval, or that of the start. Where this matters,
 * the interval is the one that better continues the previous sample, which is already a rate. */
static double interval_of_volume(const sim_throughput *series, guint i)
{
    const sim_sample *s = sim_series_pending(series);
    const double before_s = time_since_poll(series, i), after_s = time_since_poll(series, i + 1);
    if (i == 0)     /* The first gap alone may have been shortened by an extra poll. */
        return series->pending->len > 1 && is_run_of_gaps(s, series->pending->len, 0)
            ? after_s : fmax(after_s, series->step_s);
    if (series->is_irregular || differ_only_by_jitter(after_s, before_s))
        return before_s;
    const bool fits_longer = 8 * s[i].value > s[i - 1].value * sqrt(before_s * after_s);
    return fits_longer ? fmax(before_s, after_s) : fmin(before_s, after_s);
}

/* Regular rates all stand for the usual step, so that their weighted mean is the arithmetic one. */
static double interval_of_rate(const sim_throughput *series, guint i)
{
    const double interval_s = time_since_poll(series, i);
    return differ_only_by_jitter(interval_s, series->step_s) ? series->step_s : interval_s;
}

/* Missing rows leave gaps that are multiples of the step. Other gaps show that the rows are events,
 * such as transfers, and not measurements at regular times. */
static bool has_irregular_times(const sim_throughput *series)
{
    const sim_sample *s = sim_series_pending(series);
    const guint n = series->pending->len;
    guint odd = 0;
    for (guint i = 0; i + 1 < n; i++) {
        const double gap_s = s[i + 1].time_s - s[i].time_s, steps = gap_s / series->step_s;
        const bool is_multiple = steps > 0.5 && steps < 4.5 && fabs(steps - round(steps)) < 0.1;
        odd += !is_multiple && !is_about_step(gap_s, series->step_s) && !is_run_of_gaps(s, n, i);
    }
    return 5 * odd > n;
}

/* If a column of remarks, such as a state, is taken for the name, it splits one series into
 * several, each with many gaps. */
static bool has_many_gaps(const sim_throughput *series)
{
    const sim_sample *s = sim_series_pending(series);
    const guint n = series->pending->len;
    guint gaps = 0;
    for (guint i = 0; i + 1 < n; i++)
        gaps += fabs(s[i + 1].time_s - s[i].time_s - series->step_s) > 0.3 * series->step_s + 1 &&
                !is_run_of_gaps(s, n, i);
    return n >= SIM_ENOUGH_SAMPLES && 6 * gaps > n;
}

/* Returns the factor that turns the value of an event into the volume of all rows with its time. */
static double rows_of_event(const sim_throughput *series, const sim_sample *event)
{
    return sim_series_has_doubt(series, SIM_DOUBT_COPIED_ROWS) ? 1 : fabs(event->interval_s);
}

/* Sums the events of each second. Each sum keeps the time of its first event. If an earlier block
 * began the second, the sample has the rate of the whole second, and stands for its own part. */
static void sum_events_in_bins(sim_throughput *series)
{
    sim_sample *s = sim_series_pending(series);
    guint n = 0;
    for (guint i = 0, end; i < series->pending->len; i = end) {
        const double bin_s = floor(s[i].time_s);
        double bytes = 0;
        for (end = i; end < series->pending->len && s[end].time_s < bin_s + 1; end++)
            bytes += s[end].value * rows_of_event(series, &s[end]);
        series->latest_s = fmax(series->latest_s, s[end - 1].time_s);
        series->bin_bytes = bytes + (bin_s == series->bin_s ? series->bin_bytes : 0);
        series->bin_s = bin_s;
        s[n++] = (sim_sample){s[i].time_s, 8 * series->bin_bytes, s[i].line,
                              bytes > 0 ? (float)(bytes / series->bin_bytes) : 1};
    }
    g_array_set_size(series->pending, n);
    series->step_s = 1;
    series->is_binned = true;
}

void sim_samples_to_rates(sim_throughput *series, double event_s, sim_repeats repeats)
{
    const bool has_events = event_s > 0;
    const bool is_volume = series->dimension == SIM_DIMENSION_VOLUME;
    /* The gap between two packets of a burst shows the speed of a link, and not the demand. Such
     * gaps can be regular, so rows that the user has called parts of the traffic are events too. */
    const bool is_dense = series->step_s < 0.5;
    if (is_volume && (has_events || series->is_irregular || has_irregular_times(series) ||
                      (is_dense && repeats == SIM_REPEATS_ADD))) {
        series->is_irregular = true;
        /* The events of one name among many are rare, but each still belongs to its own hour. */
        series->step_s = has_events ? fmin(series->step_s, event_s) : series->step_s;
        sim_series_doubt(series, SIM_DOUBT_IRREGULAR);
    } else if (series->has_labels && has_many_gaps(series)) {
        sim_series_doubt(series, SIM_DOUBT_PATCHY);
    }
    if (series->is_binned || (series->is_irregular && is_dense)) {
        sum_events_in_bins(series);
        return;
    }
    for (guint i = 0; i < series->pending->len; i++) {
        sim_sample *s = &sim_series_pending(series)[i];
        const double averaged = s->interval_s;
        const double interval_s = is_volume ? interval_of_volume(series, i)
                                            : interval_of_rate(series, i);
        s->value *= is_volume ? 8 / interval_s : 1;
        s->interval_s = (float)interval_s;
        series->intervals_s += interval_s;
        if (series->is_irregular && !sim_series_has_doubt(series, SIM_DOUBT_COPIED_ROWS)) {
            s->value *= fabs(averaged);
        } else if (averaged > 1 && s->value * averaged > series->conflict_bps) {
            series->conflict_bps = s->value * averaged;
            series->conflict_line = s->line;
        }
    }
}

double sim_samples_longest_event(const sim_throughput *longest)
{
    if (!longest->has_labels)
        return 0;
    if (has_irregular_times(longest))
        return SIM_HOUR_S;
    return longest->is_irregular ? fmax(longest->step_s, SIM_HOUR_S) : 0;
}
