/* See series.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/read/series.h"

#include <math.h>

#include "analysis/base/each.h"
#include "sim/fit/read/hour.h"

typedef struct quarter_summary {
    float mean_bps, highest_bps, covered_s;
} quarter_summary;

static void free_throughput(void *data)
{
    sim_throughput *series = data;
    g_hash_table_unref(series->days);
    g_clear_pointer(&series->pending, g_array_unref);
    g_clear_pointer(&series->spikes, g_array_unref);
    g_free(series->title);
    g_free(series->name);
    g_free(series->gateway);
    g_free(series->words);
    g_free(series);
}

sim_throughputs *sim_throughputs_new(void)
{
    sim_throughputs *all = g_new(sim_throughputs, 1);
    *all = (sim_throughputs){.all = g_ptr_array_new_with_free_func(free_throughput),
                             .counted = g_ptr_array_new(), .first_s = INFINITY,
                             .by_title = g_hash_table_new(g_str_hash, g_str_equal)};
    return all;
}

void sim_throughputs_free(sim_throughputs *all)
{
    g_hash_table_unref(all->by_title);
    g_ptr_array_unref(all->counted);
    g_ptr_array_unref(all->all);
    g_free(all);
}

sim_throughput *sim_throughputs_add(sim_throughputs *all, const char *title, const char *name)
{
    sim_throughput *series = g_new(sim_throughput, 1);
    *series = (sim_throughput){
        .title = g_strdup(title), .name = g_strdup(name), .number = all->all->len + 1,
        .unit_text = "", .file = all->file, .first_s = INFINITY, .earliest_s = INFINITY,
        .lowest_bps = INFINITY, .mean_bps = NAN,
        .days = g_hash_table_new_full(NULL, NULL, NULL, g_free)};
    g_ptr_array_add(all->all, series);
    g_hash_table_insert(all->by_title, series->title, series);
    return series;
}

static quarter_summary *day_of_series(const sim_throughput *series, int64_t day)
{
    return g_hash_table_lookup(series->days, GUINT_TO_POINTER((guint)day));
}

bool sim_series_has_day(const sim_throughput *series, int64_t day)
{
    return day_of_series(series, day) != NULL;
}

/* Extends the series to a time, and returns the summary of that quarter. */
static quarter_summary *reach_quarter(sim_throughputs *all, sim_throughput *series, double time_s)
{
    const guint at = (guint)(time_s / SIM_QUARTER_S);
    quarter_summary *day = day_of_series(series, at / SIM_DAY_QUARTERS);
    if (!day) {
        day = g_new0(quarter_summary, SIM_DAY_QUARTERS);
        g_hash_table_insert(series->days, GUINT_TO_POINTER(at / SIM_DAY_QUARTERS), day);
        all->days++;
    }
    series->earliest_s = fmin(series->earliest_s, time_s);
    series->latest_s = fmax(series->latest_s, time_s);
    return &day[at % SIM_DAY_QUARTERS];
}

void sim_series_add_spike(sim_throughputs *all, sim_throughput *series, const sim_spike *spike)
{
    reach_quarter(all, series, spike->sample.time_s);
    if (!series->spikes)
        series->spikes = g_array_new(FALSE, FALSE, sizeof *spike);
    g_array_append_vals(series->spikes, spike, 1);
}

void sim_series_add_sample(sim_throughputs *all, sim_throughput *series, const sim_sample *sample)
{
    quarter_summary *quarter = reach_quarter(all, series, sample->time_s);
    const double bps = sample->value;
    quarter->covered_s += sample->interval_s;
    quarter->mean_bps +=
        (float)((bps - quarter->mean_bps) * sample->interval_s / quarter->covered_s);
    quarter->highest_bps = fmaxf(quarter->highest_bps, (float)bps);
    series->level_bps += (bps - series->level_bps) / (double)++series->samples;
    series->lowest_bps = fmin(series->lowest_bps, bps);
    series->highest_bps = fmax(series->highest_bps, bps);
}

static void scale_series(sim_throughput *series, double factor)
{
    GHashTableIter days;
    gpointer value;
    for (g_hash_table_iter_init(&days, series->days); g_hash_table_iter_next(&days, NULL, &value);)
        for (int i = 0; i < SIM_DAY_QUARTERS; i++) {
            quarter_summary *quarter = (quarter_summary *)value + i;
            quarter->mean_bps *= (float)factor;
            quarter->highest_bps *= (float)factor;
        }
    for (guint i = 0; series->spikes && i < series->spikes->len; i++) {
        sim_spike *spike = &g_array_index(series->spikes, sim_spike, i);
        spike->sample.value *= factor;
        spike->level_bps *= factor;
    }
    series->lowest_bps *= factor;
    series->highest_bps *= factor;
    series->level_bps *= factor;
    series->rebound_bps *= factor;
}

static void set_samples(sim_throughput *series, const sim_throughput *from)
{
    series->days = from->days;
    series->spikes = from->spikes;
    series->samples = from->samples;
    series->earliest_s = from->earliest_s;
    series->latest_s = from->latest_s;
    series->lowest_bps = from->lowest_bps;
    series->highest_bps = from->highest_bps;
    series->level_bps = from->level_bps;
}

void sim_series_take_samples(sim_throughput *series, sim_throughput *other, double factor)
{
    const sim_throughput before = *series;
    scale_series(other, factor);
    set_samples(series, other);
    set_samples(other, &before);
}

/* mean_bps accumulates bits here; the caller divides them by covered_s at the end. */
static void add_to_period_rate(sim_period_rate *rate, double mean_bps, double highest_bps,
                               double covered_s)
{
    rate->mean_bps += mean_bps * covered_s;
    rate->highest_bps = fmax(rate->highest_bps, highest_bps);
    rate->covered_s += covered_s;
}

sim_period_rate sim_series_rate(const sim_throughput *series, int64_t first, int64_t n,
                                sim_spikes spikes)
{
    sim_period_rate rate = {0};
    const quarter_summary *day = NULL;
    for (int64_t at = MAX(first, 0); at < first + n; at++) {
        if (at == first || at % SIM_DAY_QUARTERS == 0)
            day = day_of_series(series, at / SIM_DAY_QUARTERS);
        const quarter_summary *quarter = day ? &day[at % SIM_DAY_QUARTERS] : NULL;
        if (!quarter || quarter->covered_s == 0)
            continue;
        add_to_period_rate(&rate, quarter->mean_bps, quarter->highest_bps, quarter->covered_s);
        rate.quarters++;
    }
    for (guint i = 0; series->spikes && spikes != SIM_SPIKES_NONE && i < series->spikes->len; i++) {
        const sim_spike *spike = &g_array_index(series->spikes, sim_spike, i);
        const sim_sample *sample = &spike->sample;
        const int64_t at = (int64_t)(sample->time_s / SIM_QUARTER_S);
        if (at < first || at >= first + n || (spike->is_dropped && spikes != SIM_SPIKES_ALL))
            continue;
        add_to_period_rate(&rate, sample->value, sample->value, sample->interval_s);
        rate.quarters = (uint8_t)MIN(rate.quarters + (series->step_s >= SIM_QUARTER_S), n);
        rate.quarters = MAX(rate.quarters, 1);
    }
    rate.mean_bps = rate.covered_s > 0 ? rate.mean_bps / rate.covered_s : NAN;
    return rate;
}

bool sim_series_is_confirmed(const sim_throughput *series)
{
    return series->role >= SIM_ROLE_GATEWAY && series->role <= SIM_ROLE_PER_SECOND;
}

bool sim_series_is_chosen(const sim_throughput *series)
{
    return series->role == SIM_ROLE_RATE || sim_series_is_confirmed(series);
}

bool sim_series_is_constant(const sim_throughput *series)
{
    return series->highest_bps <= series->lowest_bps * (1 + 1e-9) && !series->spikes;
}

bool sim_series_leave_out(sim_throughput *series, const char *reason)
{
    if (!sim_series_is_chosen(series))
        series->left_out = reason;
    return !sim_series_is_chosen(series);
}
