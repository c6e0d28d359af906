/* See demand.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/demand.h"

#include <math.h>
#include <string.h>

#include "analysis/base/each.h"
#include "analysis/base/format.h"
#include "sim/fit/check/column_report.h"
#include "sim/fit/check/hour_check.h"
#include "sim/fit/check/series_report.h"
#include "sim/fit/check/session_check.h"
#include "sim/fit/read/series_advice.h"

/* For a series without sessions. Accounting data of a hotspot and the flows of a backbone both had
 * a spread of 1.0 to 1.2. */
static const double assumed_session_bps = 1e6, assumed_length_s = 1800, assumed_sigma = 1.1;

/* The load changes only as fast as sessions are replaced, so another replication tells more than a
 * longer run. */
static const double usual_run_s = SIM_FITTED_WARM_UP_S + 60;

static const double most_plausible_bps = 1e14;

typedef struct demand_fit {
    const sim_measurements *data;
    const sim_fit_request *request;
    sim_fit_texts *texts;
    sim_fitted_demand *demand;
    sim_session_hour hour;      /* its rates are empty if no sessions were measured */
} demand_fit;

void sim_fitted_demand_free(sim_fitted_demand *demand)
{
    g_clear_pointer(&demand->sites, g_ptr_array_unref);
    g_free(demand);
}

static bool has_given_hour(const demand_fit *fit)
{
    return fit->request->hour.kind != SIM_HOUR_ANY;
}

static bool fail_without_traffic(const demand_fit *fit, sim_period span,
                                 const sim_file_clock *clock, GError **error)
{
    g_autofree char *text = sim_period_text(span, clock);
    if (!has_given_hour(fit))
        return sim_fit_fail(error, "new: the measurements (%s) show no traffic, or less than "
                            "1 bit/s. If the values are rates, state that, as in --unit bit/s",
                            text);
    return sim_fit_fail(error, "--hour: the measurements (%s) show no traffic in that hour", text);
}

static void report_busy_hour(const demand_fit *fit, sim_period period, const sim_file_clock *clock)
{
    g_autofree char *text = sim_period_text(period, clock);
    fit->demand->busy_hour = period;
    sim_fit_report(fit->texts, "busy hour", "%s%s", text, has_given_hour(fit) ? " (--hour)" : "");
    if (period.length_s < SIM_HOUR_S)
        sim_fit_warn(fit->texts, "the measurements cover less than an hour, and may have missed "
                     "the busy hour");
}

/* ---- series --------------------------------------------------------------------------------- */

static void report_series_peak(const demand_fit *fit)
{
    const sim_throughputs *all = fit->data->series;
    double highest_bps = 0;
    ANALYSIS_EACH(const sim_throughput, series, all->counted)
        highest_bps += sim_series_in_period(all, series, fit->demand->busy_hour,
                                            SIM_SPIKES_KEPT).highest_bps;
    if (sim_series_show_peak(all, fit->demand->busy_hour))
        sim_fit_report(fit->texts, "peak", "%s (+%.0f %%), the sum of the highest samples of that "
                       "hour", sim_fit_rate_text(highest_bps),
                       fmax(100 * (highest_bps / fit->demand->bps - 1), 0));
    else
        sim_fit_report(fit->texts, "peak", "unknown: that hour has too few samples");
}

static void report_series_level(const demand_fit *fit)
{
    bool has_directions = false, has_volumes = false, has_bare_places = false;
    ANALYSIS_EACH(const sim_throughput, series, fit->data->series->counted) {
        has_directions |= series->directions &&
                          !sim_series_has_doubt(series, SIM_DOUBT_ONE_DIRECTION);
        has_volumes |= series->dimension == SIM_DIMENSION_VOLUME;
        has_bare_places |= !series->has_labels && !sim_series_is_confirmed(series);
    }
    const sim_fitted_demand *demand = fit->demand;
    const guint n = fit->data->series->counted->len;
    sim_fit_report(fit->texts, "throughput", "%s%s%s", sim_fit_rate_text(demand->bps),
                   n > 1 ? analysis_print(", the sum of %u series", n) : "",
                   has_directions ? " (directions are added)" : "");
    for (guint i = 0; demand->sites && i < demand->sites->len; i++) {
        const sim_measured_site *site = demand->sites->pdata[i];
        sim_fit_report(fit->texts, "", "site %s: %s%s", site->name, sim_fit_rate_text(site->bps),
                       site->gateways->len < 2 ? ""
                           : analysis_print(" at %u gateways", site->gateways->len));
    }
    if (demand->sites && has_bare_places && fit->data->series->kind == SIM_SERIES_BY_TITLE)
        sim_fit_report(fit->texts, "", "ASSUMED: the titles name different sites (see --column)");
    if (demand->gateways > 0)
        sim_fit_report(fit->texts, "", "%u gateways at one site (see --series)", demand->gateways);
    report_series_peak(fit);
    if (demand->bps > most_plausible_bps)
        sim_fit_warn(fit->texts, "hardly any network carries %s: check the units of the values and "
                     "of the times, and the roles in the table", sim_fit_rate_text(demand->bps));
    if (has_volumes && demand->bps < 1000)
        sim_fit_warn(fit->texts, "the volumes amount to only %s, so their unit is probably wrong, "
                     "or they are rates", sim_fit_rate_text(demand->bps));
}

static bool group_series(demand_fit *fit, GError **error)
{
    const sim_series_kind kind = fit->data->series->kind;
    g_autoptr(GPtrArray) sites = sim_sites_of_series(fit->data->series);
    guint n = 0;
    ANALYSIS_EACH(const sim_measured_site, site, sites) {
        fit->demand->bps += site->bps;
        n += site->gateways->len;
        for (guint i = 0; kind == SIM_SERIES_SESSIONS && i < site->gateways->len; i++)
            sim_rate_histogram_add(&fit->hour.rates, g_array_index(site->gateways, double, i), 1);
    }
    if (kind == SIM_SERIES_BY_TITLE && n > SIM_MOST_GATEWAYS)
        return sim_fit_fail(error, "new: %u series are many for gateways or sites%s%s", n,
                            sim_series_kind_advice(fit->data->series, n),
                            sim_series_early_advice(fit->data->series, true));
    if (sites->len > 1)
        fit->demand->sites = g_steal_pointer(&sites);
    else if (n > 1 && kind != SIM_SERIES_SESSIONS)
        fit->demand->gateways = n;
    return true;
}

static bool fit_series_level(demand_fit *fit, GError **error)
{
    const sim_throughputs *all = fit->data->series;
    const sim_file_clock *clock = &fit->data->series_clock;
    const sim_hour_choice choice = sim_hour_choice_of(&fit->request->hour, clock);
    const sim_series_hour hour = sim_series_busy_hour(all, &choice, SIM_SPIKES_KEPT);
    if (hour.bps < 1)
        return fail_without_traffic(fit, (sim_period){all->first_s, all->last_s - all->first_s},
                                    clock, error);
    ANALYSIS_EACH(sim_throughput, series, all->all)
        series->mean_bps = sim_series_in_period(all, series, hour.period, SIM_SPIKES_KEPT).mean_bps;
    if (!group_series(fit, error))
        return false;
    sim_series_report(all, hour.bps, fit->texts);
    sim_hour_check(all, hour, &choice, clock, fit->request->outliers, fit->texts);
    report_busy_hour(fit, hour.period, clock);
    report_series_level(fit);
    return true;
}

/* ---- sessions ------------------------------------------------------------------------------- */

/* The sessions may be from another day than the series, or have another clock. Their own busy hour
 * is used if they show much less traffic in that of the series. */
static bool find_session_hour(demand_fit *fit, GError **error)
{
    const sim_measurements *data = fit->data;
    sim_hour_choice choice = {0};
    if (!data->series)
        choice = sim_hour_choice_of(&fit->request->hour, &data->sessions_clock);
    if (!sim_measured_sessions_hour(data->sessions, &choice, &fit->hour))
        return fail_without_traffic(fit, sim_measured_sessions_span(data->sessions),
                                    &data->sessions_clock, error);
    sim_session_hour same;
    choice = (sim_hour_choice){.kind = SIM_HOUR_ONE, .start_s = fit->demand->busy_hour.start_s};
    if (data->series && fit->hour.period.length_s == SIM_HOUR_S &&
        sim_measured_sessions_hour(data->sessions, &choice, &same) &&
        same.rates.all_bps >= (has_given_hour(fit) ? 0.05 : 0.7) * fit->hour.rates.all_bps)
        fit->hour = same;
    return true;
}

static void fit_session_level(const demand_fit *fit)
{
    const sim_session_hour *hour = &fit->hour;
    sim_columns_report_traffic(fit->texts, hour->rates.all_bps, hour->first_column_bps);
    sim_sessions_check_hour(fit->data->sessions, hour, fit->request, &fit->data->sessions_clock,
                            fit->texts);
    if (fit->data->series) {
        g_autofree char *text = sim_period_text(hour->period, &fit->data->sessions_clock);
        sim_fit_report(fit->texts, "sessions' hour", "%s: %s sessions with %s", text,
                       analysis_format_count(round(hour->rates.all_sessions)),
                       sim_fit_rate_text(hour->rates.all_bps));
        return;
    }
    fit->demand->bps = hour->rates.all_bps;
    report_busy_hour(fit, hour->period, &fit->data->sessions_clock);
    sim_fit_report(fit->texts, "throughput", "%s", sim_fit_rate_text(hour->rates.all_bps));
    const sim_period starts = sim_measured_sessions_span(fit->data->sessions);
    if (has_given_hour(fit) && starts.length_s > 0 &&
        starts.start_s + starts.length_s < hour->period.start_s + hour->period.length_s / 2)
        sim_fit_warn(fit->texts, "no session of the file begins in the second half of that hour or "
                     "later. If the export ends there, the throughput is too low");
    if (hour->missing_share > 0.1)
        sim_fit_warn(fit->texts, "the file begins shortly before its busy hour. Older sessions are "
                     "missing, with an estimated %.0f %% of the traffic: export a longer time, or "
                     "add a throughput series with a second --from", 100 * hour->missing_share);
}

/* How fast the load is replaced decides how much stale load reports harm. That differs from the
 * mean length if the heavy sessions are the short ones, or the long ones. */
static void fit_session_length(const demand_fit *fit)
{
    const sim_session_hour *hour = &fit->hour;
    const double ratio = hour->traffic_length_s / hour->mean_length_s;
    const bool is_weighted = ratio > 1.5 || ratio < 1 / 1.5;
    fit->demand->length_s = CLAMP(is_weighted ? hour->traffic_length_s : hour->mean_length_s, 10,
                                  365 * 86400);
    fit->demand->length_from = is_weighted ? "measured mean, weighted by rate" : "measured mean";
    sim_fit_report(fit->texts, "session length", "%s on average%s",
                   sim_fit_time_text(hour->mean_length_s), !is_weighted ? ""
                       : analysis_print(", %s weighted by rate",
                                        sim_fit_time_text(hour->traffic_length_s)));
}

/* Accounting spreads bytes evenly over a session, and so differs from a series in the busy hour. A
 * difference of more than a factor of two means that the rows are a sample of the sessions. */
static void fit_session_count(const demand_fit *fit)
{
    sim_fitted_demand *demand = fit->demand;
    const sim_rate_histogram *rates = &fit->hour.rates;
    const double ratio = rates->all_bps > 0 ? demand->bps / rates->all_bps : 1;
    if (fit->request->sessions > 0) {
        demand->sessions = fit->request->sessions;
        demand->sessions_from = "given by --nodes";
    } else if (rates->all_bps == 0) {
        demand->sessions = fmax(demand->bps / assumed_session_bps, 200);
        demand->sessions_from = "ASSUMED; set it with --nodes";
    } else if (ratio > 2 || ratio < 0.5) {
        demand->sessions = rates->all_sessions * ratio;
        demand->sessions_from = "throughput / mean rate of the measured sessions";
    } else {
        demand->sessions = rates->all_sessions;
        demand->sessions_from = "measured mean";
    }
    demand->sessions = fmax(round(demand->sessions), 1);
    sim_fit_report(fit->texts, "sessions present", "%s (%s), %s each",
                   analysis_format_count(demand->sessions), demand->sessions_from,
                   sim_fit_rate_text(demand->bps / demand->sessions));
    if (ratio < 0.5)
        sim_fit_warn(fit->texts, "the sessions carry %.3g times the throughput of the series: "
                     "check the units, and that both cover the same network", 1 / ratio);
}

static void fit_rate_spread(const demand_fit *fit)
{
    sim_fitted_demand *demand = fit->demand;
    const sim_rate_histogram *rates = &fit->hour.rates;
    if (rates->all_bps == 0) {
        demand->spread = (sim_spread){assumed_sigma, 100};
        demand->spread_from = "ASSUMED: the heaviest tenth has 43 % of the traffic";
        sim_fit_report(fit->texts, "heaviest tenth", "43 %% of the traffic (ASSUMED)");
        sim_fit_warn(fit->texts, "a series does not show the sizes of sessions, on which the "
                     "differences between policies depend: add rows of sessions with a second "
                     "--from");
        return;
    }
    /* A run draws rates for the sessions that are present or arrive, and for some spare ones. */
    const double n = fmin(rates->all_sessions, demand->sessions) *
                     (1 + demand->duration_s / demand->length_s);
    demand->spread = sim_spread_fit(rates, n + 6 * sqrt(n) + 12);
    demand->spread_from = "fitted to the measured variance of the rates";
    demand->measured = *rates;
    sim_fit_report(fit->texts, "heaviest tenth", "%.0f %% of the traffic; the highest rate of a "
                   "session is %s", 100 * sim_heaviest_tenth(rates),
                   sim_fit_rate_text(rates->highest_bps));
    const double variation = sim_load_variation(rates, demand->sessions);
    if (variation > 0.1)
        sim_fit_report(fit->texts, "variation", "few sessions carry the traffic, so runs differ in "
                       "throughput by %.0f %% (standard deviation), and may need more anchors than "
                       "the measured hour did", 100 * variation);
    if (rates->all_sessions < 30) {
        sim_fit_warn(fit->texts, "few sessions were present, so the spread of rates is uncertain");
    } else if (fit->hour.largest_share > 0.25) {
        g_autofree char *start = sim_period_text((sim_period){fit->hour.largest_start_s, 1},
                                                 &fit->data->sessions_clock);
        sim_fit_warn(fit->texts, "one session, which begins at %.*s, has %.0f %% of the bytes of "
                     "the busy hour: check its counters, or choose another --hour",
                     (int)(strstr(start, " to ") - start), start, 100 * fit->hour.largest_share);
    }
}

sim_fitted_demand *sim_demand_fit(const sim_measurements *data, const sim_fit_request *request,
                                  sim_fit_texts *texts, GError **error)
{
    g_autoptr(sim_fitted_demand) demand = g_new(sim_fitted_demand, 1);
    *demand = (sim_fitted_demand){.length_s = assumed_length_s, .length_from = "ASSUMED"};
    demand_fit fit = {.data = data, .request = request, .texts = texts, .demand = demand};
    if ((data->series && !fit_series_level(&fit, error)) ||
        (data->sessions && !find_session_hour(&fit, error)))
        return NULL;
    if (data->sessions)
        fit_session_level(&fit);
    fit_session_count(&fit);
    if (data->sessions) {
        const guint gateways = g_hash_table_size(data->sessions->gateways);
        if (!demand->sites && demand->gateways == 0 && gateways > 1 &&
            gateways <= SIM_MOST_GATEWAYS)
            demand->gateways = gateways;
        fit_session_length(&fit);
    }
    demand->duration_s = request->duration_s > 0 ? request->duration_s : usual_run_s;
    fit_rate_spread(&fit);
    return g_steal_pointer(&demand);
}
