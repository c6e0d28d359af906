/* See session_hour.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/check/session_hour.h"

#include <math.h>

#include "analysis/base/each.h"

/* Periods begin at origin_s plus a multiple of a quarter of their length. */
typedef struct period_grid {
    double origin_s, quarter_s;
    size_t quarters;
} period_grid;

sim_period sim_measured_sessions_span(const sim_measured_sessions *sessions)
{
    uint32_t first = UINT32_MAX, last = 0;
    SIM_EACH_SESSION(session, sessions) {
        first = MIN(first, session->start_s);
        last = MAX(last, session->start_s);
    }
    return (sim_period){first, (double)last - first};
}

/* If sessions begin during less than an hour, a whole hour would average in the time after the
 * measurement. The traffic cannot rise after the last start, so the grid ends soon after it. */
static period_grid grid_of_sessions(const sim_measured_sessions *sessions, sim_period span)
{
    double n = 0, sum_s = 0;
    SIM_EACH_SESSION(session, sessions) {
        n++;
        sum_s += sim_session_duration(session);
    }
    const double length_s = fmax(fmax(span.length_s, sum_s / n), 1);
    period_grid grid = {.origin_s = span.start_s, .quarter_s = length_s / 4};
    if (length_s > SIM_HOUR_S - 60) {
        grid.quarter_s = SIM_QUARTER_S;
        grid.origin_s -= fmod(span.start_s, SIM_QUARTER_S);
    }
    grid.quarters = (size_t)(span.length_s / grid.quarter_s) + 6;
    return grid;
}

/* Returns how the bytes per quarter change from each quarter to the next; g_free. */
static double *byte_changes(const sim_measured_sessions *sessions, period_grid grid)
{
    double *changes = g_new0(double, grid.quarters + 2);
    SIM_EACH_SESSION(session, sessions) {
        const double quarters = sim_session_duration(session) / grid.quarter_s;
        const double per_quarter = sim_session_bytes(session) / quarters;
        const double start = (session->start_s - grid.origin_s) / grid.quarter_s;
        const double edges[] = {start, fmin(start + quarters, (double)grid.quarters)};
        for (int i = 0; i < 2; i++) {
            const size_t quarter = (size_t)edges[i];
            const double late = edges[i] - (double)quarter, step = i ? -per_quarter : per_quarter;
            changes[quarter] += step * (1 - late);
            changes[quarter + 1] += step * late;
        }
    }
    return changes;
}

static bool find_busiest_period(const sim_measured_sessions *sessions, period_grid grid,
                                const sim_hour_choice *choice, sim_period *period)
{
    g_autofree double *changes = byte_changes(sessions, grid);
    double last[4] = {0}, bytes = 0, most = 0;
    for (size_t i = 0; i < grid.quarters; i++) {
        last[i % 4] = bytes += changes[i];
        const double sum = last[0] + last[1] + last[2] + last[3];
        const double start_s = grid.origin_s + ((double)i - 3) * grid.quarter_s;
        /* Rounding errors must not decide between equal hours. */
        if (i >= 3 && sum > most * (1 + 1e-9) && sim_hour_is_allowed(choice, start_s)) {
            most = sum;
            *period = (sim_period){start_s, 4 * grid.quarter_s};
        }
    }
    return most > 0;
}

bool sim_measured_sessions_hour(const sim_measured_sessions *sessions,
                                const sim_hour_choice *choice, sim_session_hour *hour)
{
    /* Sessions that are shorter than this come and go between two load reports. */
    static const double brief_s = 10;
    const sim_period span = sim_measured_sessions_span(sessions);
    *hour = (sim_session_hour){.period = {choice->start_s, SIM_HOUR_S}};
    if (choice->kind != SIM_HOUR_ONE &&
        !find_busiest_period(sessions, grid_of_sessions(sessions, span), choice, &hour->period))
        return false;
    const double from_s = hour->period.start_s, length_s = hour->period.length_s;
    const double age_of_file_s = from_s + length_s / 2 - span.start_s;
    double arrivals = 0, arriving_bps = 0, largest_bps = 0, bytes = 0, late_bytes = 0;
    SIM_EACH_SESSION(session, sessions) {
        const double duration_s = sim_session_duration(session);
        const double own_bytes = sim_session_bytes(session), bps = 8 * own_bytes / duration_s;
        const double weight = (fmin(session->start_s + duration_s, from_s + length_s) -
                               fmax(session->start_s, from_s)) / length_s;
        bytes += own_bytes;
        late_bytes += own_bytes * fmax(1 - age_of_file_s / duration_s, 0);
        if (weight <= 0)
            continue;
        sim_rate_histogram_add(&hour->rates, bps, weight);
        arrivals += weight / duration_s;
        arriving_bps += bps * weight / fmax(duration_s, brief_s);
        hour->largest_start_s = bps * weight > largest_bps ? session->start_s
                                                           : hour->largest_start_s;
        largest_bps = fmax(largest_bps, bps * weight);
        hour->first_column_bps += bps * weight * session->first_share / SIM_SHARE_STEPS;
        hour->at_limit_bps += session->at_limit != SIM_AT_LIMIT_NOT ? bps * weight : 0;
        hour->large_bps += own_bytes > 1e9 ? bps * weight : 0;
    }
    if (hour->rates.all_bps < 1)
        return false;
    hour->mean_length_s = hour->rates.all_sessions / arrivals;
    hour->traffic_length_s = hour->rates.all_bps / arriving_bps;
    hour->missing_share = late_bytes / bytes;
    hour->largest_share = largest_bps / hour->rates.all_bps;
    return true;
}
