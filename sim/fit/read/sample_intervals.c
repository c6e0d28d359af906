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

/* Returns the time that a sample has measured, if its timestamp marks the start or the end. */
static double measured_interval(const sim_throughput *series, guint i, bool marks_start)
{
    const guint n = series->pending->len, poll = i + marks_start;
    const double interval_s = time_since_poll(series, poll);
    if (n < 2 || (poll > 0 && poll < n))
        return interval_s;
    /* This sample's interval lies outside the series, so the nearest gap stands in for it. An extra
     * poll may have shortened that gap, so it counts as at least a step unless it recurs. */
    return is_run_of_gaps(sim_series_pending(series), n, poll == 0 ? 0 : n - 2)
        ? interval_s : fmax(interval_s, series->step_s);
}

/* Measures how much the rate changes from the volume i - 1 to the volume i. The root makes one
 * sharp change, as in real traffic, cost less than the several that wrong intervals cause. */
static double cost_of_rate_change(const sim_throughput *series, guint i, bool marks_start)
{
    const sim_sample *s = sim_series_pending(series);
    const double a = s[i - 1].value / measured_interval(series, i - 1, marks_start);
    const double b = s[i].value / measured_interval(series, i, marks_start);
    return a + b > 0 ? sqrt(fabs(a - b) / (a + b)) : 0;
}

static bool interval_changes_at(const sim_throughput *series, guint i)
{
    return !differ_only_by_jitter(measured_interval(series, i, true),
                                  measured_interval(series, i, false));
}

/* The volumes of a series bear either the start or the end of their intervals. Where the interval
 * changes, the right reading gives steadier rates. The result is positive if that is the start. */
static double evidence_of_start_times(const sim_throughput *series)
{
    double evidence = 0;
    for (guint i = 1; i < series->pending->len; i++)
        if (interval_changes_at(series, i - 1) || interval_changes_at(series, i))
            evidence +=
                cost_of_rate_change(series, i, false) - cost_of_rate_change(series, i, true);
    return evidence;
}

static bool has_start_times(const sim_throughput *series)
{
    return series->is_counter || series->start_evidence > 0;
}

/* Regular rates all stand for the usual step, so that their weighted mean is the arithmetic one. */
static double interval_of_rate(const sim_throughput *series, guint i)
{
    const double interval_s = measured_interval(series, i, false);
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
    if (is_volume && !series->is_irregular)
        series->start_evidence += evidence_of_start_times(series);
    for (guint i = 0; i < series->pending->len; i++) {
        sim_sample *s = &sim_series_pending(series)[i];
        const double averaged = s->interval_s;
        const double interval_s = is_volume ? measured_interval(series, i, has_start_times(series))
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

/* Returns the poll that is one step after the poll `from`, if only extra polls lie between them.
 * Otherwise it returns the next poll. A spell of faster polling keeps its finer resolution. */
static guint next_scheduled_poll(const sim_throughput *series, guint from)
{
    enum { MOST_EXTRA_POLLS = 16 };
    const sim_sample *s = sim_series_pending(series);
    const guint n = series->pending->len;
    if (from + 2 >= n)
        return from + 1;
    const double step_s =
        fmax(sim_samples_step_near(series, from), sim_samples_step_near(series, from + 1));
    const double due_s = s[from].time_s + step_s;
    double longest_s = 0;
    guint to = from;
    for (; to + 1 < n && fabs(s[to + 1].time_s - due_s) < fabs(s[to].time_s - due_s); to++) {
        if (to - from > MOST_EXTRA_POLLS)
            return from + 1;
        longest_s = fmax(longest_s, s[to + 1].time_s - s[to].time_s);
    }
    const bool is_divided = to > from + 1 && longest_s < step_s &&
                            fabs(s[to].time_s - due_s) < 0.03 * step_s;
    return is_divided && longest_s > 0.3 * step_s && !is_run_of_gaps(s, n, from) ? to : from + 1;
}

static int64_t quarter_of_sample(const sim_sample *sample)
{
    return (int64_t)(sample->time_s / SIM_QUARTER_S);
}

/* A restart or a change of the step puts short samples into the quarter of a long one, where they
 * would dilute it in every hour. They move to the adjacent quarter, unless they would distort the
 * sample in that quarter more. */
static void clear_quarter_of_long_sample(sim_throughput *series, guint at)
{
    sim_sample *s = sim_series_pending(series);
    const int64_t n = series->pending->len, side = has_start_times(series) ? -1 : 1;
    const int64_t quarter = quarter_of_sample(&s[at]);
    int64_t end = at + side;
    while (end >= 0 && end < n && quarter_of_sample(&s[end]) == quarter)
        end += side;
    const bool is_occupied = end >= 0 && end < n && quarter_of_sample(&s[end]) == quarter + side;
    for (int64_t i = at + side; i != end; i += side) {
        if (s[i].time_s == s[at].time_s || s[i].interval_s > 0.95 * s[at].interval_s)
            continue;
        if (!is_occupied || fabs(s[i].value - s[end].value) < fabs(s[i].value - s[at].value))
            s[i].time_s = (double)MAX(quarter + side, 0) * SIM_QUARTER_S;
    }
}

void sim_samples_align_extra_polls(sim_throughput *series)
{
    sim_sample *s = sim_series_pending(series);
    const guint n = series->pending->len;
    if (series->is_irregular)
        return;
    /* The schedule is found from the original times, so none changes until all are known. */
    g_autofree double *times_s = g_new(double, n);
    for (guint from = 0, to; from < n; from = to) {
        to = next_scheduled_poll(series, from);
        times_s[from] = s[from].time_s;
        for (guint i = from + 1; i < to; i++)
            times_s[i] = s[has_start_times(series) ? from : to].time_s;
    }
    for (guint i = 0; i < n; i++)
        s[i].time_s = times_s[i];
    for (guint i = 0; i < n; i++)
        if (s[i].interval_s > 0.95 * SIM_QUARTER_S)
            clear_quarter_of_long_sample(series, i);
}
