/* Measured sessions, stored compactly. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>
#include <stdint.h>

enum { SIM_SESSION_PARTS = 64, SIM_MOST_GATEWAYS = 32, SIM_SHARE_STEPS = 250 };

/* Does a counter of a session stand at 2^32, the limit of a RADIUS attribute? */
typedef enum sim_at_limit {
    SIM_AT_LIMIT_NOT,
    SIM_AT_LIMIT_ONE,           /* One counter has exactly that value. */
    SIM_AT_LIMIT_BOTH           /* Both directions have that value, or slightly more. */
} sim_at_limit;

/* Ten million of these take 160 MB. */
typedef struct sim_measured_session {
    uint32_t start_s;
    float duration_s, bytes;
    unsigned id : 21;           /* a hash of what identifies the session; 0 if nothing does */
    unsigned has_session_id : 1;    /* Otherwise the hash is only that of the user. */
    unsigned at_limit : 2;      /* sim_at_limit */
    unsigned first_share : 8;   /* the share of the first column of bytes, of SIM_SHARE_STEPS */
} sim_measured_session;

typedef struct sim_measured_sessions {
    /* Sessions are divided by further bits of their hash, so that sorting needs little memory. */
    GArray *parts[SIM_SESSION_PARTS];
    int64_t open;               /* rows without an end */
    GHashTable *gateways;       /* their names, up to SIM_MOST_GATEWAYS + 1 */

    /* How many counters lie in each eighth of the range below 2^32, and above that range. */
    int64_t counters_by_eighth[9];
    int64_t both_below_limit;   /* rows whose two directions lie in the last quarter of it */
    int64_t at_limit[3], first_line_at_limit[3];    /* rows, by sim_at_limit */
} sim_measured_sessions;

#define SIM_EACH_SESSION(session, sessions) \
    for (int part = 0; part < SIM_SESSION_PARTS; part++) \
        ANALYSIS_EACH_IN(const sim_measured_session, session, (sessions)->parts[part])

sim_measured_sessions *sim_measured_sessions_new(void);
void sim_measured_sessions_free(sim_measured_sessions *sessions);
