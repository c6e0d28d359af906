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

/* Ten million of these take 160 MB. With the choice of the part, the hash has 38 bits. It is
 * compared only among sessions that begin within 30 s, so even at 1,000 new sessions per second,
 * about one in ten million is mistaken for a copy. */
typedef struct sim_measured_session {
    uint32_t start_s;
    uint32_t id;                /* a hash of what identifies the session; 0 if nothing does */
    unsigned packed_duration : 24;
    unsigned first_share : 8;   /* the share of the first column of bytes, of SIM_SHARE_STEPS */
    unsigned packed_bytes : 29;
    unsigned has_session_id : 1;    /* If 0, `id` is a hash of the user alone. */
    unsigned at_limit : 2;      /* sim_at_limit */
} sim_measured_session;

/* A packed number is a float from 2^-10 to SIM_MOST_PACKED, which needs no sign and only six bits
 * of exponent. Packed numbers compare like their values. Durations also lose their last five bits,
 * and are still exact to the second for six days. */
#define SIM_MOST_PACKED 0x1p52
enum { SIM_PACKING_BIAS = (127 - 11) << 23 };

typedef union sim_float_bits {
    float value;
    uint32_t bits;
} sim_float_bits;

static inline uint32_t sim_pack_float(double value)
{
    const sim_float_bits number = {.value = (float)MIN(value, SIM_MOST_PACKED)};
    return value < 0x1p-10 ? 0 : number.bits - SIM_PACKING_BIAS;
}

static inline float sim_unpack_float(uint32_t packed)
{
    return packed == 0 ? 0 : (sim_float_bits){.bits = packed + SIM_PACKING_BIAS}.value;
}

static inline float sim_session_duration(const sim_measured_session *session)
{
    return sim_unpack_float((uint32_t)session->packed_duration << 5);
}

static inline float sim_session_bytes(const sim_measured_session *session)
{
    return sim_unpack_float(session->packed_bytes);
}

static inline void sim_session_set_duration(sim_measured_session *session, double seconds)
{
    session->packed_duration = (sim_pack_float(seconds) + 16) >> 5 & 0xffffff;
}

static inline void sim_session_set_bytes(sim_measured_session *session, double bytes)
{
    session->packed_bytes = sim_pack_float(bytes) & 0x1fffffff;
}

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
