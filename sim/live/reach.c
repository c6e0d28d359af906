/* See reach.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/live/reach.h"

#include <glib.h>

#include "mip6_types.h"

enum {
    REFRESH_S = 2,              /* refresh the binding after this silence */
    GIVE_UP_S = 4,              /* give the way up after this silence. An agent that has lost the
                                 * binding needs a second for duplicate address detection */
    NEXT_S = 1,                 /* time for each further way; slow ones may need more */
    LONGEST_NEXT_S = 4,
    RETURN_S = 2,               /* an agent that returns packets does so soon after it answers */
    LONGEST_S = 64
};

#define ONE_WAY_NS (2 * MIP6_SECOND_NS)

/* Interval of checks while the node is idle. If no proof comes, the next check follows after
 * QUICK_NS, later ones every second. */
#define IDLE_NS (2 * MIP6_SECOND_NS)
#define QUICK_NS (MIP6_SECOND_NS / 2)
#define METERED_NS (60 * MIP6_SECOND_NS)
/* After a late proof, check every second for this long. */
#define SLOW_NS (60 * MIP6_SECOND_NS)
/* A round-trip time above this indicates a long queue. */
#define QUEUED_NS MIP6_SECOND_NS
/* The tunnel is down if no request is returned for this long, even if other packets arrive. */
#define UNRETURNED_NS (15 * MIP6_SECOND_NS / 4)
/* Intervals of additional requests: while the tunnel is in use, since an upload can fill a queue at
 * any moment and overflow it for seconds, and while a proof is overdue. */
#define STEADY_NS (MIP6_SECOND_NS / 4)
#define OVERDUE_NS (MIP6_SECOND_NS / 10)
/* Two nodes contend for a binding if it is taken twice within CONTENDED_NS. The other node has
 * probably stopped once this one has kept the binding for KEPT_NS, and while proofs arrive. */
#define CONTENDED_NS (30 * MIP6_SECOND_NS)
#define KEPT_NS (4 * MIP6_SECOND_NS)

void live_reach_begin(live_reach *r)
{
    *r = (live_reach){.give_up_s = GIVE_UP_S, .patience_s = GIVE_UP_S};
}

void live_reach_asked(live_reach *r, int64_t now_ns)
{
    if (r->asked_ns == 0)
        r->asked_ns = now_ns;
}

void live_reach_returned(live_reach *r, int64_t rtt_ns, int64_t now_ns)
{
    r->returned_ns = now_ns;
    r->rtt_ns = rtt_ns;
    r->asked_ns = 0;
    live_reach_prove(r, now_ns);
}

void live_reach_prove(live_reach *r, int64_t now_ns)
{
    if (r->returned_ns != 0 && now_ns - r->returned_ns > ONE_WAY_NS)
        return;
    if (r->silent_s > 1)
        r->slow_ns = now_ns;
    r->heard = r->proven = true;
    r->refreshed = false;
    r->answer = LIVE_NO_ANSWER;
    r->silent_s = 0;
    r->give_up_s = r->patience_s = GIVE_UP_S;
    r->last_ns = now_ns;
}

void live_reach_answered(live_reach *r, live_answer answer)
{
    if (answer <= r->answer || (r->proven && r->silent_s == 0))
        return;
    r->answer = answer;
    if (r->returned_ns != 0) {
        r->give_up_s = MAX(r->give_up_s, r->silent_s + RETURN_S);
        return;
    }
    r->silent_s = MIN(r->silent_s, 1);
    r->give_up_s = r->patience_s;
}

void live_reach_taken(live_reach *r, int64_t now_ns)
{
    r->contended = r->taken_ns != 0 && now_ns - r->taken_ns < CONTENDED_NS;
    r->taken_ns = now_ns;
}

live_step live_reach_step(live_reach *r)
{
    if (r->heard) {
        r->heard = false;
        return LIVE_REST;
    }
    r->silent_s++;
    if (r->silent_s >= r->give_up_s) {
        /* An agent that answers may serve well, even if it never proves that data gets through. So
         * wait longer each time. */
        r->patience_s = r->answer == LIVE_ANSWERED ? MIN(2 * r->patience_s, LONGEST_S) : GIVE_UP_S;
        r->give_up_s = r->silent_s + MIN(NEXT_S + r->silent_s / 8, LONGEST_NEXT_S);
        r->answer = LIVE_NO_ANSWER;
        r->proven = r->refreshed = false;
        return LIVE_GIVE_UP;
    }
    if (r->silent_s != REFRESH_S || r->refreshed)
        return LIVE_ASK;
    r->refreshed = true;
    return LIVE_REFRESH;
}

int64_t live_reach_pause(const live_reach *r, bool busy, bool metered, int64_t now_ns)
{
    if (busy || r->returned_ns == 0 || r->silent_s > 1 ||
        (r->slow_ns != 0 && now_ns - r->slow_ns < SLOW_NS))
        return MIP6_SECOND_NS;
    return r->silent_s == 1 ? QUICK_NS : metered ? METERED_NS : IDLE_NS;
}

int64_t live_reach_retry(const live_reach *r, bool busy, int64_t now_ns)
{
    const int64_t waited_ns = now_ns - r->asked_ns;
    const int64_t due_ns = QUICK_NS + MIN(r->rtt_ns, QUEUED_NS);
    if (r->asked_ns != 0 && waited_ns > UNRETURNED_NS)
        return 0;
    if (r->asked_ns != 0 && waited_ns >= due_ns)
        return OVERDUE_NS;
    if (busy)
        return STEADY_NS;
    return r->asked_ns != 0 ? due_ns - waited_ns : 0;
}

bool live_reach_is_queued(const live_reach *r)
{
    return r->rtt_ns > QUEUED_NS;
}

bool live_reach_is_doubtful(const live_reach *r)
{
    return r->silent_s >= REFRESH_S && r->answer == LIVE_NO_ANSWER;
}

bool live_reach_is_contended(const live_reach *r, int64_t now_ns)
{
    return r->contended && now_ns - r->taken_ns < (r->silent_s > 0 ? CONTENDED_NS : KEPT_NS);
}

bool live_reach_is_silent(const live_reach *r, int64_t now_ns)
{
    if (r->returned_ns != 0 && r->asked_ns != 0 && now_ns - r->asked_ns > UNRETURNED_NS)
        return true;
    return r->silent_s > REFRESH_S;
}
