/* See hour_check.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/check/hour_check.h"

#include <math.h>

#include "analysis/base/each.h"
#include "analysis/base/format.h"
#include "sim/fit/check/series_report.h"
#include "sim/fit/read/series_advice.h"

/* A smaller change of the throughput is not worth a warning. */
static const double noticeable = 0.01;

typedef struct checked_hour {
    const sim_throughputs *all;
    sim_series_hour hour;
    const sim_hour_choice *choice;
    const sim_file_clock *clock;
    sim_fit_texts *texts;
} checked_hour;

static const char *checked_period_text(const checked_hour *c, sim_period period)
{
    g_autofree char *text = sim_period_text(period, c->clock);
    return g_intern_string(text);
}

/* ---- spikes --------------------------------------------------------------------------------- */

/* Describes the highest of the dropped or of the kept spikes in a period, or returns NULL. */
static const char *highest_spike_text(const checked_hour *c, bool is_dropped, sim_period period)
{
    const sim_throughput *owner = NULL;
    const sim_spike *highest = NULL;
    guint n = 0;
    ANALYSIS_EACH(const sim_throughput, series, c->all->counted)
        for (guint i = 0; series->spikes && i < series->spikes->len; i++) {
            const sim_spike *spike = &g_array_index(series->spikes, sim_spike, i);
            const double after_s = spike->sample.time_s - period.start_s;
            if (spike->is_dropped != is_dropped || after_s < 0 || after_s > period.length_s)
                continue;
            n++;
            if (!highest || spike->sample.value > highest->sample.value) {
                highest = spike;
                owner = series;
            }
        }
    if (!highest)
        return NULL;
    return analysis_print(
        "%s has a spike of %s in line %u%s, %s times its usual maximum%s",
        sim_series_name(c->all, owner), sim_fit_rate_text(highest->sample.value),
        highest->sample.line,
        c->all->has_several_files ? analysis_print(" of file %d", highest->file) : "",
        analysis_format_count(highest->sample.value / highest->level_bps),
        n > 1 ? analysis_print(" (the highest of %u spikes)", n) : "");
}

static void check_spikes(const checked_hour *c, sim_outliers outliers)
{
    const char *dropped = highest_spike_text(c, true, (sim_period){0, INFINITY});
    const char *kept = highest_spike_text(c, false, c->hour.period);
    if (dropped) {
        const sim_series_hour with = sim_series_busy_hour(c->all, c->choice, SIM_SPIKES_ALL);
        if (outliers == SIM_OUTLIERS_AUTO && with.bps > (1 + noticeable) * c->hour.bps)
            sim_fit_warn(c->texts, "%s. Such spikes were left out as false. With --outliers keep, "
                         "the busy hour is %s, with %s", dropped,
                         checked_period_text(c, with.period), sim_fit_rate_text(with.bps));
        else
            sim_fit_report(c->texts, "left out", "%s", dropped);
    }
    if (!kept)
        return;
    const sim_series_hour without = sim_series_busy_hour(c->all, c->choice, SIM_SPIKES_NONE);
    if (without.bps < (1 - noticeable) * c->hour.bps)
        sim_fit_warn(c->texts, "%s. It counts, but may be false. With --outliers drop, the busy "
                     "hour is %s, with %s", kept, checked_period_text(c, without.period),
                     sim_fit_rate_text(without.bps));
}

/* ---- gaps ----------------------------------------------------------------------------------- */

/* Returns the share of a period for which a series has samples. The time before the first sample of
 * all series, and after the last, does not count. */
static double covered_share(const sim_throughput *series, const sim_throughputs *all,
                            sim_period period)
{
    const double inside_s = fmin(period.start_s + period.length_s, all->last_s + series->step_s) -
                            fmax(period.start_s, all->first_s);
    const double covered_s = sim_series_in_period(all, series, period, SIM_SPIKES_ALL).covered_s;
    return inside_s >= series->step_s && !series->is_irregular ? covered_s / inside_s : 1;
}

static bool is_replaced_within(const sim_throughput *series, sim_period period)
{
    const double end_s = period.start_s + period.length_s;
    return series->samples > 2 && (series->earliest_s > period.start_s + series->step_s ||
                                   series->latest_s < end_s - 2 * series->step_s);
}

/* Returns false if the hour has too few samples. */
static bool check_samples_in_hour(const checked_hour *c)
{
    g_autoptr(GPtrArray) absent = g_ptr_array_new(), sparse = g_ptr_array_new();
    double absent_bps = 0, sparse_bps = 0, lowest = 1;
    ANALYSIS_EACH(sim_throughput, series, c->all->counted) {
        const double covered = covered_share(series, c->all, c->hour.period);
        if (series->is_irregular)
            continue;
        if (isnan(series->mean_bps)) {
            g_ptr_array_add(absent, series);
            absent_bps += series->level_bps;
        } else if (covered < 0.7 && (covered < 0.3 || !is_replaced_within(series,
                                                                           c->hour.period))) {
            g_ptr_array_add(sparse, series);
            sparse_bps += series->mean_bps;
            lowest = fmin(lowest, covered);
        }
    }
    if (absent->len > 0)
        sim_fit_warn(c->texts, "no sample in the busy hour for %s (%s on average at other times), "
                     "which counts as idle. If that is a gap, choose another --hour",
                     sim_series_names(c->all, absent), sim_fit_rate_text(absent_bps));
    const bool is_sparse = sparse_bps > 2 * noticeable * c->hour.bps;
    if (is_sparse)
        sim_fit_warn(c->texts, "too few samples in the busy hour for %s (%s): they cover only "
                     "%.0f %% of it, and their mean stands for the rest. Fill the gap, or choose "
                     "another --hour%s", sim_series_names(c->all, sparse),
                     sim_fit_rate_text(sparse_bps), 100 * lowest,
                     c->all->counted->len > 1 && ((sim_throughput *)sparse->pdata[0])->has_labels
                         ? ". " SIM_SERIES_GAP_ADVICE : "");
    return !is_sparse;
}

/* A missing rate is unknown, but a missing volume may also mean that nothing was sent, as in a list
 * of flows. One sample may be missing only because the times do not fit the hour exactly. */
static void check_missing_volumes(const checked_hour *c)
{
    g_autoptr(GPtrArray) filled = g_ptr_array_new();
    double filled_bps = 0;
    ANALYSIS_EACH(sim_throughput, series, c->all->counted) {
        const double missing = 1 - covered_share(series, c->all, c->hour.period);
        if (series->dimension != SIM_DIMENSION_VOLUME || series->is_counter ||
            isnan(series->mean_bps) || missing * c->hour.period.length_s < 1.5 * series->step_s ||
            is_replaced_within(series, c->hour.period))
            continue;
        g_ptr_array_add(filled, series);
        filled_bps += missing * series->mean_bps;
    }
    if (filled_bps > 2 * noticeable * c->hour.bps)
        sim_fit_warn(c->texts, "volumes of %s are missing in the busy hour, and the mean of the "
                     "others stands for them. If nothing was sent at those times, the hour has "
                     "only %s: write 0 there. If each row is a session, name its start, duration "
                     "and bytes with --column", sim_series_names(c->all, filled),
                     sim_fit_rate_text(c->hour.bps - filled_bps));
}

/* Returns the time without samples that includes the middle of a period, up to a week each way. */
static sim_period gap_around(const sim_throughputs *all, const sim_throughput *series,
                             sim_period period)
{
    enum { WEEK = 7 * SIM_DAY_QUARTERS };
    const int64_t middle = (int64_t)(period.start_s / SIM_QUARTER_S) + 2;
    const int64_t first = MAX((int64_t)(all->first_s / SIM_QUARTER_S), middle - WEEK);
    const int64_t last = MIN((int64_t)(all->last_s / SIM_QUARTER_S), middle + WEEK);
    int64_t from = middle, to = middle;
    while (from > first && sim_series_rate(series, from - 1, 1, SIM_SPIKES_ALL).quarters == 0)
        from--;
    while (to <= last && sim_series_rate(series, to, 1, SIM_SPIKES_ALL).quarters == 0)
        to++;
    return (sim_period){(double)from * SIM_QUARTER_S, (double)MAX(to - from, 1) * SIM_QUARTER_S};
}

/* Returns the series of which most traffic is missing in a period, and that share of all. */
static const sim_throughput *most_missed_series(const sim_throughputs *all, sim_period period,
                                                double *share)
{
    const sim_throughput *most = all->counted->pdata[0];
    double most_bps = 0, missed_bps = 0, all_bps = 0;
    ANALYSIS_EACH(const sim_throughput, series, all->counted) {
        const double bps = series->level_bps * fmax(1 - covered_share(series, all, period), 0);
        most = bps > most_bps ? series : most;
        most_bps = fmax(most_bps, bps);
        missed_bps += bps;
        all_bps += series->level_bps;
    }
    *share = missed_bps / all_bps;
    return most;
}

/* If some series have a gap, the others show whether the busy hour lies in it. If all have it, the
 * only sign is that the traffic is highest at the edge of the gap. */
static void check_gaps_near_hour(const checked_hour *c, bool is_covered, double step_s)
{
    enum { MOST_SERIES = 1000 };
    const sim_throughputs *all = c->all;
    double share;
    const sim_series_hour hidden = all->counted->len > 1 && all->counted->len <= MOST_SERIES
        ? sim_series_hidden_hour(all, c->choice) : (sim_series_hour){0};
    if (hidden.bps > (1 + noticeable) * c->hour.bps) {
        const sim_throughput *series = most_missed_series(all, hidden.period, &share);
        sim_fit_warn(c->texts, "%s has a gap, %s, and the other series peak within it. With its "
                     "usual share, the hour %s would have about %s. Fill the gap, or confirm the "
                     "busy hour with --hour", sim_series_name(all, series),
                     checked_period_text(c, gap_around(all, series, hidden.period)),
                     checked_period_text(c, hidden.period), sim_fit_rate_text(hidden.bps));
        return;
    }
    if (!is_covered || c->choice->kind != SIM_HOUR_ANY)
        return;
    /* The hours that are tried begin up to an hour before or after the busy hour. */
    for (int quarter = -4; quarter <= 4; quarter++) {
        const sim_period near = {c->hour.period.start_s + quarter * SIM_QUARTER_S, SIM_HOUR_S};
        const sim_throughput *series = most_missed_series(all, near, &share);
        if (share < 0.6 || quarter == 0)
            continue;
        /* An hourly poll that is a little late leaves an hour without a sample, but no gap. */
        const sim_period gap = gap_around(all, series, near);
        if (step_s > SIM_QUARTER_S && gap.length_s < 1.3 * step_s)
            continue;
        sim_fit_warn(c->texts, "the busy hour borders on a gap of %s, %s, which may hide a busier "
                     "one. Fill the gap, or confirm the busy hour with --hour",
                     sim_series_name(all, series), checked_period_text(c, gap));
        return;
    }
}

/* The mean of a part of an hour can be higher than that of any whole hour. */
static void check_ends_of_file(const checked_hour *c)
{
    const double outside_s = sim_series_time_outside(c->all, c->hour.period.start_s);
    if (outside_s == 0 || c->hour.period.length_s < SIM_HOUR_S)
        return;
    const sim_series_hour whole = sim_series_whole_hour(c->all, c->choice);
    /* Without a whole hour to compare with, only a large missing part is worth a warning. */
    if (whole.bps > (1 - noticeable) * c->hour.bps ||
        (whole.bps == 0 && outside_s < SIM_HOUR_S / 12.0))
        return;
    sim_fit_warn(c->texts, "the measurements lack %s of the busy hour, at their beginning or end, "
                 "and the mean of the rest stands for it. %s", sim_fit_time_text(outside_s),
                 whole.bps == 0 ? "Export a longer time"
                     : analysis_print("The busiest whole hour is %s, with %s: choose it with "
                                      "--hour, or export a longer time",
                                      checked_period_text(c, whole.period),
                                      sim_fit_rate_text(whole.bps)));
}

/* ---- the rest ------------------------------------------------------------------------------- */

static void check_repeated_times(const checked_hour *c)
{
    ANALYSIS_EACH(const sim_throughput, series, c->all->counted)
        if (series->conflict_bps > fmax(series->mean_bps, 0)) {
            sim_fit_warn(c->texts, "%s has several values for one time, as in line %u, which were "
                         "averaged. If they are parts of the traffic, it reaches %s there, more "
                         "than in the busy hour: add --repeats add. Otherwise add --repeats "
                         "average",
                         sim_series_name(c->all, series), series->conflict_line,
                         sim_fit_rate_text(series->conflict_bps));
            return;
        }
}

/* The step may change within a file, so it is taken from the samples of the period. Steps below a
 * quarter of an hour are not told apart. */
static double longest_series_step(const sim_throughputs *all, sim_period period)
{
    double step_s = 0;
    ANALYSIS_EACH(const sim_throughput, series, all->counted) {
        const sim_period_rate rate = sim_series_in_period(all, series, period, SIM_SPIKES_ALL);
        const double own_s = rate.quarters > 1 ? fmin(rate.covered_s, SIM_HOUR_S) / rate.quarters
                                               : rate.covered_s;
        if (series->mean_bps > 0)
            step_s = fmax(step_s, series->is_irregular ? series->step_s : own_s);
    }
    return step_s;
}

bool sim_series_show_peak(const sim_throughputs *all, sim_period period)
{
    return longest_series_step(all, period) < 0.35 * SIM_HOUR_S;
}

static void check_resolution(const checked_hour *c)
{
    const double step_s = longest_series_step(c->all, c->hour.period);
    if (step_s > 1.5 * SIM_HOUR_S)
        sim_fit_warn(c->texts, "the samples are %s apart, too far to show the busy hour or a peak, "
                     "so the demand may be much higher: export them at 15 min or finer",
                     sim_fit_time_text(step_s));
    else if (!sim_series_show_peak(c->all, c->hour.period) && c->all->step_s > 0)
        sim_fit_warn(c->texts, "the samples are %s apart, too far to show a peak within the busy "
                     "hour: to size the headroom, export them at 15 min or finer",
                     sim_fit_time_text(step_s));
}

void sim_hour_check(const sim_throughputs *all, sim_series_hour hour, const sim_hour_choice *choice,
                    const sim_file_clock *clock, sim_outliers outliers, sim_fit_texts *texts)
{
    const checked_hour c = {all, hour, choice, clock, texts};
    check_spikes(&c, outliers);
    const bool is_covered = check_samples_in_hour(&c);
    if (is_covered)
        check_missing_volumes(&c);
    /* Single sessions and events come and go, so their gaps mean nothing. */
    bool are_events = true;
    ANALYSIS_EACH(const sim_throughput, series, all->counted)
        are_events &= series->is_irregular;
    const double step_s = longest_series_step(all, hour.period);
    if (choice->kind != SIM_HOUR_ONE && hour.period.length_s == SIM_HOUR_S && !are_events &&
        all->kind != SIM_SERIES_SESSIONS && step_s <= 1.1 * SIM_HOUR_S)
        check_gaps_near_hour(&c, is_covered, step_s);
    check_ends_of_file(&c);
    check_repeated_times(&c);
    check_resolution(&c);
}
