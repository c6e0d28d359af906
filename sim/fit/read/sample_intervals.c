/* See sample_intervals.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/read/sample_intervals.h"

#include <math.h>

#include "sim/fit/read/hour.h"

static int by_gap_length(const void *a, const void *b)
{
    return (*(const float *)a > *(const float *)b) - (*(const float *)a < *(const float *)b);
}

double sim_samples_median_gap(const sim_throughput *series)
{
    enum { MOST = 1001 };
    const sim_sample *s = sim_series_pending(series);
    if (series->pending->len < 2)
        return 0;
    float gaps[MOST];
    const size_t all = series->pending->len - 1, n = MIN(all, MOST);
    for (size_t i = 0; i < n; i++)
        gaps[i] = (float)(s[i * all / n + 1].time_s - s[i * all / n].time_s);
    qsort(gaps, n, sizeof *gaps, by_gap_length);
    return gaps[(n - 1) / 2];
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

/* Returns the interval of a volume, which is the usual step if a row is missing beside it. */
static double interval_of_volume(const sim_throughput *series, guint i)
{
    const sim_sample *s = sim_series_pending(series);
    const guint n = series->pending->len;
    const double before_s = i > 0 ? s[i].time_s - s[i - 1].time_s : 0;
    const double after_s = i + 1 < n ? s[i + 1].time_s - s[i].time_s : 0;
    if (after_s > 0 && fabs(after_s - before_s) > 0.05 * after_s && is_run_of_gaps(s, n, i))
        return after_s;
    return before_s > 0 && (is_about_step(before_s, series->step_s) || is_run_of_gaps(s, n, i - 1))
        ? before_s : series->step_s;
}

/* Is this an archive with long steps, whose recent part has regular steps that are much shorter? */
static bool has_finer_part(const sim_throughput *series)
{
    const sim_sample *s = sim_series_pending(series);
    const guint n = series->pending->len;
    for (guint i = 0; i + 1 < n && series->step_s > SIM_QUARTER_S; i++)
        if (s[i + 1].time_s - s[i].time_s < series->step_s / 2 && is_run_of_gaps(s, n, i))
            return true;
    return false;
}

/* Rates all stand for the usual step, so that their weighted mean is the arithmetic mean. Only in
 * an archive does each stand for the time since the sample before it. */
static double interval_of_rate(const sim_throughput *series, guint i, bool is_archive)
{
    const sim_sample *s = sim_series_pending(series);
    return is_archive && i > 0 ? fmin(s[i].time_s - s[i - 1].time_s, series->step_s)
                               : series->step_s;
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
        gaps += fabs(s[i + 1].time_s - s[i].time_s - series->step_s) > 0.3 * series->step_s + 1;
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
    const bool is_archive = has_finer_part(series);
    for (guint i = 0; i < series->pending->len; i++) {
        sim_sample *s = &sim_series_pending(series)[i];
        const double averaged = s->interval_s;
        const double interval_s = is_volume ? interval_of_volume(series, i)
                                            : interval_of_rate(series, i, is_archive);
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
