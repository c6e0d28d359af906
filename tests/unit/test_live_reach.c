/* sim/live/reach: how soon a node gives up a way from which nothing comes.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <glib.h>
#include <string.h>

#include "mip6_types.h"
#include "sim/live/reach.h"

/* What is done in each second: '.' nothing, 'a' ask, 'r' refresh the binding, 'X' give up. */
static const char *steps(live_reach *r, unsigned n)
{
    static char text[128];
    for (unsigned i = 0; i < n; i++)
        text[i] = ".arX"[live_reach_step(r)];
    text[n] = '\0';
    return text;
}

Test(live_reach, a_silent_way_is_given_up_within_five_seconds)
{
    live_reach r = {.silent_s = 7};
    live_reach_begin(&r);
    cr_assert_str_eq(steps(&r, 10), "araXXXXXaX", "nobody answers on this link");
    live_reach_prove(&r, MIP6_SECOND_NS);
    cr_assert_str_eq(steps(&r, 5), ".araX");
}

Test(live_reach, proofs_keep_a_way)
{
    live_reach r = {0};
    live_reach_begin(&r);
    for (int i = 0; i < 100; i++) {
        live_reach_prove(&r, i * 2 * MIP6_SECOND_NS);
        cr_assert_str_eq(steps(&r, 2), ".a", "a ping every two seconds");
        cr_assert_not(live_reach_is_silent(&r, i * MIP6_SECOND_NS * 2));
        cr_assert_not(live_reach_is_doubtful(&r));
    }
}

/* Behind some filters no proof comes although the node can be reached. */
Test(live_reach, a_way_whose_agent_answers_is_changed_ever_less_often)
{
    live_reach r = {0};
    unsigned changes = 0;
    live_reach_begin(&r);
    for (int i = 0; i < 600; i++) {
        live_step step = live_reach_step(&r);
        changes += step == LIVE_GIVE_UP;
        if (step == LIVE_REFRESH || step == LIVE_GIVE_UP)
            live_reach_answered(&r, LIVE_ANSWERED);
    }
    cr_assert(changes >= 5 && changes <= 15, "%u changes in ten minutes", changes);
}

/* A restarted agent has lost the binding, and looks for other owners of the address before it
 * answers. */
Test(live_reach, an_agent_that_answers_gets_time_for_its_tunnel)
{
    live_reach r = {0};
    live_reach_begin(&r);
    live_reach_prove(&r, 0);
    cr_assert_str_eq(steps(&r, 4), ".ara");
    live_reach_answered(&r, LIVE_ANSWERED);
    cr_assert_str_eq(steps(&r, 2), "aa");
    live_reach_answered(&r, LIVE_ANSWERED);
    cr_assert_str_eq(steps(&r, 1), "X", "but only once");
}

/* An agent that returns packets does so at once after its answer: else the way drops tunnels. */
Test(live_reach, an_answer_without_a_returned_packet_is_not_enough)
{
    live_reach r = {0};
    live_reach_begin(&r);
    live_reach_returned(&r, 0, 0);
    live_reach_returned(&r, 0, MIP6_SECOND_NS);
    cr_assert_str_eq(steps(&r, 3), ".ar");
    live_reach_answered(&r, LIVE_ANSWERED);
    cr_assert_str_eq(steps(&r, 2), "aX");
}

/* Packets may still come in, by another router, when nothing gets out any more. */
Test(live_reach, traffic_alone_does_not_keep_a_way_whose_agent_returns_packets)
{
    live_reach r = {0};
    char text[16] = "";
    live_reach_begin(&r);
    live_reach_returned(&r, 0, MIP6_SECOND_NS);
    for (int i = 1; i <= 9; i++) {
        live_reach_prove(&r, i * MIP6_SECOND_NS);
        strcat(text, steps(&r, 1));
    }
    cr_assert_str_eq(text, "...araXXX");
}

/* Which seconds have a request for proof if each is answered after rtt_s, or none from the 20th
 * second on? Returns when the way is given up. */
static double idle(double rtt_s, bool metered, unsigned *asked)
{
    live_reach r = {0};
    double now_s = 1, answer_s = 1e9;
    live_reach_begin(&r);
    live_reach_returned(&r, 0, MIP6_SECOND_NS);
    while (now_s < 200) {
        if (answer_s <= now_s) {
            live_reach_returned(&r, 0, (int64_t)(answer_s * 1e9));
            answer_s = 1e9;
        }
        live_step step = live_reach_step(&r);
        if (step == LIVE_GIVE_UP)
            break;
        *asked += step != LIVE_REST;
        if (step != LIVE_REST && now_s < 20 && answer_s > 1e8)
            answer_s = now_s + rtt_s;
        now_s += (double)live_reach_pause(&r, false, metered, (int64_t)(now_s * 1e9)) / 1e9;
    }
    return now_s;
}

Test(live_reach, an_idle_node_asks_seldom)
{
    unsigned asked = 0, on_slow_link = 0, metered = 0;
    double given_up_s = idle(0.1, false, &asked);
    cr_assert(given_up_s > 20 && given_up_s <= 25, "%.1f", given_up_s);
    cr_assert_leq(asked, 11, "%u", asked);
    given_up_s = idle(0.9, false, &on_slow_link);
    cr_assert(given_up_s > 22 && given_up_s <= 25, "%.1f", given_up_s);
    given_up_s = idle(0.1, true, &metered);
    cr_assert(given_up_s <= 20 + 65, "%.1f", given_up_s);
    cr_assert_leq(metered, 6, "%u", metered);
}

/* The agent may still deliver packets when it receives none. */
Test(live_reach, traffic_in_one_direction_is_an_outage_within_five_seconds)
{
    live_reach r = {0};
    live_reach_begin(&r);
    live_reach_returned(&r, 0, MIP6_SECOND_NS);
    for (int i = 2; i <= 5; i++) {
        live_reach_prove(&r, i * MIP6_SECOND_NS);
        live_reach_step(&r);
        live_reach_asked(&r, i * MIP6_SECOND_NS);
        cr_assert_not(live_reach_is_silent(&r, i * MIP6_SECOND_NS));
    }
    cr_assert(live_reach_is_silent(&r, 6 * MIP6_SECOND_NS - 1));
}

Test(live_reach, overdue_requests_are_repeated_for_a_limited_time)
{
    live_reach r = {0};
    unsigned requests = 0;
    int64_t now_ns = MIP6_SECOND_NS, pause_ns;
    live_reach_begin(&r);
    live_reach_returned(&r, MIP6_SECOND_NS / 10, now_ns);
    cr_assert_eq(live_reach_retry(&r, false, now_ns), 0, "none is outstanding");
    cr_assert_gt(live_reach_retry(&r, true, now_ns), 0, "an upload may fill the queue at once");
    live_reach_asked(&r, now_ns);
    for (; (pause_ns = live_reach_retry(&r, true, now_ns)) > 0 && requests < 99; requests++)
        now_ns += pause_ns;
    cr_assert(requests >= 30 && requests <= 40, "%u", requests);
    live_reach_returned(&r, 3 * MIP6_SECOND_NS, now_ns);
    cr_assert_gt(live_reach_retry(&r, true, now_ns), 0, "a full queue drops some");
    cr_assert_eq(live_reach_retry(&r, false, now_ns), 0, "an idle node does not fill it");
}

Test(live_reach, contention_ends_soon_after_the_other_node_stops)
{
    live_reach r;
    live_reach_begin(&r);
    live_reach_taken(&r, 1 * MIP6_SECOND_NS);
    cr_assert_not(live_reach_is_contended(&r, 2 * MIP6_SECOND_NS), "a restart does that once");
    live_reach_taken(&r, 5 * MIP6_SECOND_NS);
    live_reach_returned(&r, 0, 5 * MIP6_SECOND_NS);
    cr_assert(live_reach_is_contended(&r, 8 * MIP6_SECOND_NS));
    cr_assert_not(live_reach_is_contended(&r, 19 * MIP6_SECOND_NS / 2));
    cr_assert_str_eq(steps(&r, 2), ".a");
    cr_assert(live_reach_is_contended(&r, 11 * MIP6_SECOND_NS), "a proof is missing again");
    cr_assert_not(live_reach_is_contended(&r, 40 * MIP6_SECOND_NS));
}
