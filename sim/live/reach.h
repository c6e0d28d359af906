/* Is the way to the home agent still good? The state of a check that runs about every second, or
 * less often while the node is idle.
 *
 * Packets out of the agent's tunnel are proof. While none comes the node asks for one, then
 * refreshes its binding, since the agent may have restarted without it, and then gives the way up.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <stdbool.h>
#include <stdint.h>

/* Who has answered, without a proof since. */
typedef enum live_answer {
    LIVE_NO_ANSWER,
    LIVE_DISCOVERED,            /* some agent, perhaps not the node's own */
    LIVE_ANSWERED             /* the node's agent, but perhaps its tunnel does not work */
} live_answer;

typedef enum live_step { LIVE_REST, LIVE_ASK, LIVE_REFRESH, LIVE_GIVE_UP } live_step;

typedef struct live_reach {
    bool heard;                 /* there was a proof since the last step */
    bool proven;                /* there was a proof since this way was taken */
    bool refreshed;             /* the binding was refreshed, without a proof since */
    live_answer answer;
    unsigned silent_s;          /* number of recent checks in vain */
    unsigned give_up_s;         /* silence after which the way is given up */
    /* This replaces give_up_s when an agent replies, but no packet has come through its tunnel. */
    unsigned patience_s;
    int64_t last_ns;            /* time of the last proof; 0: none on this link */
    int64_t returned_ns;        /* when the agent last returned a packet; 0: never on this link */
    int64_t slow_ns;            /* when a proof last came late; 0: never on this link */
    int64_t asked_ns;           /* time of the first request since `returned_ns`; 0: none */
    int64_t rtt_ns;             /* round-trip time of the packet that was returned last */
    int64_t taken_ns;           /* when another node probably last took the binding; 0: never */
    bool contended;             /* that happened twice within a short time */
} live_reach;

/* Begin on another link. */
void live_reach_begin(live_reach *r);
/* A request for proof was sent. */
void live_reach_asked(live_reach *r, int64_t now_ns);
/* The agent has returned one of this node's packets, which is the best proof. */
void live_reach_returned(live_reach *r, int64_t rtt_ns, int64_t now_ns);
/* Another packet has come out of the tunnel. Once the agent has returned packets, this is a proof
 * only shortly after the last of them, because packets to the agent may get lost. */
void live_reach_prove(live_reach *r, int64_t now_ns);
/* An agent has answered: give the tunnel more time to prove itself. */
void live_reach_answered(live_reach *r, live_answer answer);
/* The agent has refused a sequence number, so another node may have taken the binding. */
void live_reach_taken(live_reach *r, int64_t now_ns);
/* What to do now. */
live_step live_reach_step(live_reach *r);
/* Time until the next step. busy: applications use the tunnel. metered: the link is paid by
 * volume. */
int64_t live_reach_pause(const live_reach *r, bool busy, bool metered, int64_t now_ns);
/* Time until an additional request; 0: none is needed. They keep a lossy link or a full queue from
 * looking like an outage. */
int64_t live_reach_retry(const live_reach *r, bool busy, int64_t now_ns);

/* Does the round-trip time indicate a long queue? */
bool live_reach_is_queued(const live_reach *r);
/* Is there still no proof after refreshing the binding? Then ask whether any agent answers. */
bool live_reach_is_doubtful(const live_reach *r);
/* Does another node keep taking the binding? */
bool live_reach_is_contended(const live_reach *r, int64_t now_ns);
/* Were several requests for proof in vain? */
bool live_reach_is_silent(const live_reach *r, int64_t now_ns);
