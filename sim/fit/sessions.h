/* Measured sessions: session_rows.c reads them, and session_hour.c finds their busy hour.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/hour.h"
#include "sim/fit/source.h"
#include "sim/fit/spread.h"

/* Ten million of these take 160 MB. */
typedef struct sim_measured_session {
    uint32_t start_s;
    uint32_t id;                /* a hash of what identifies it, odd for a session id; or 0 */
    float duration_s, bytes;
} sim_measured_session;

enum { SIM_SESSION_PARTS = 64, SIM_MOST_GATEWAYS = 32 };

typedef struct sim_measured_sessions {
    /* Sessions are divided by their id, so that sorting needs little further memory. */
    GArray *parts[SIM_SESSION_PARTS];
    int64_t open;               /* rows without an end */
    GHashTable *gateways;       /* their names, up to SIM_MOST_GATEWAYS + 1 */
} sim_measured_sessions;

typedef struct sim_session_hour {
    sim_period period;
    sim_rate_histogram rates;
    double mean_length_s;       /* by Little's law */
    double traffic_length_s;    /* the same, weighted by rate: how fast the load is replaced */
    double missing_share;       /* of the traffic, estimated: sessions older than the file */
    double largest_share;       /* of the bytes, in one session */
} sim_session_hour;

sim_measured_sessions *sim_measured_sessions_new(void);
void sim_measured_sessions_free(sim_measured_sessions *sessions);
/* Adds the rows of a file. */
bool sim_measured_sessions_read(sim_measured_sessions *sessions, sim_source *source,
                                GError **error);
/* Of rows with the same id and start, keeps the longest. Returns how many were dropped. */
int64_t sim_measured_sessions_drop_copies(sim_measured_sessions *sessions);

/* From the first start to the last one. */
sim_period sim_measured_sessions_span(const sim_measured_sessions *sessions);
/* False if there is no traffic in any allowed hour. */
bool sim_measured_sessions_hour(const sim_measured_sessions *sessions,
                                const sim_hour_choice *choice, sim_session_hour *hour);
