/* Finds the busy hour of measured sessions, each of which sends at its mean rate.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/check/spread.h"
#include "sim/fit/read/hour.h"
#include "sim/fit/read/sessions.h"

typedef struct sim_session_hour {
    sim_period period;
    sim_rate_histogram rates;
    double mean_length_s;       /* by Little's law */
    double traffic_length_s;    /* the mean length weighted by rate */
    double missing_share;       /* the estimated traffic of sessions older than the file */
    double largest_share;       /* of the bytes, in one session */
    double largest_start_s;     /* of that session */
    double first_column_bps;    /* the part of the traffic that is in the first column of bytes */
    double at_limit_bps;        /* the traffic of sessions with a counter at 2^32 */
    double large_bps;           /* the traffic of sessions with more than 1 GB */
} sim_session_hour;

/* Returns the time from the first start to the last one. */
sim_period sim_measured_sessions_span(const sim_measured_sessions *sessions);
/* False if there is no traffic in any allowed hour. */
bool sim_measured_sessions_hour(const sim_measured_sessions *sessions,
                                const sim_hour_choice *choice, sim_session_hour *hour);
