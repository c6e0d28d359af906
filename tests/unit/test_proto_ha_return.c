/* A node that another agent has sent back: the agent must notice although messages are lost.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "ha_harness.h"

/* With *register at once* the node leaves without a word, and here the other agent's announcement
 * is lost, too. Neighbours that have heard it must learn where the address is now, and the node
 * must not be sent away by a decision that is over. */
Test(proto_ha_return, is_announced_although_nobody_said_that_the_node_was_away)
{
    h_world *w = h_new(1, "hybrid", MIP6_PROFILE_SAFE);
    w->tuning.handover = MIP6_HANDOVER_REGISTER;
    w->config[0].dad = false;
    h_boot(w);
    h_register(w, 0, 1, 1);
    h_queue(w, 0, 100, 100000);
    h_wait(w, 2 * H_S);
    h_forget(w);
    h_report(w, 0, 9, 0, 0);
    cr_assert_eq(h_count(w, 0, MIP6_MSG_SWITCH), 1);
    h_queue(w, 0, 0, 0);
    h_forget(w);
    h_register(w, 0, 1, 3);
    cr_assert_eq(h_count(w, 0, MIP6_MSG_BA), 1);
    cr_assert_eq(h_count(w, 0, MIP6_MSG_NA), 1);
    cr_assert(h_last(w, 0, MIP6_MSG_NA)->msg.u.nd.override);
    cr_assert_eq(h_count(w, 0, MIP6_MSG_SWITCH), 0);
    h_register(w, 0, 1, 4);
    cr_assert_eq(h_count(w, 0, MIP6_MSG_NA), 1, "once");
    h_free_world(w);
}

/* Node 1 has a binding. For 10 s, a peer's advertisements arrive or do not. Returns how often the
 * agent announces the address when the node's next update has this sequence number. */
static int announcements_after(bool is_isolated, uint16_t sequence)
{
    h_world *w = h_new(1, "static-dhaad", MIP6_PROFILE_SAFE);
    w->config[0].dad = false;
    h_boot(w);
    h_report(w, 0, 9, 0, 0);
    h_register(w, 0, 1, 1);
    for (int s = 0; s < 10; s++) {
        h_wait(w, H_S);
        if (!is_isolated)
            h_report(w, 0, 9, 0, 0);
    }
    h_report(w, 0, 9, 0, 0);
    h_forget(w);
    cr_assert_eq(h_register(w, 0, 1, sequence), 0);
    const int count = (int)h_count(w, 0, MIP6_MSG_NA);
    cr_assert(count == 0 || h_last(w, 0, MIP6_MSG_NA)->msg.u.nd.override);
    h_register(w, 0, 1, (uint16_t)(sequence + 2));
    cr_assert_eq((int)h_count(w, 0, MIP6_MSG_NA), count, "later updates change nothing");
    h_free_world(w);
    return count;
}

Test(proto_ha_return, is_announced_after_an_isolation)
{
    cr_assert_eq(announcements_after(true, 4), 1);
    cr_assert_eq(announcements_after(true, 2), 0, "the node has registered nowhere else");
    cr_assert_eq(announcements_after(false, 4), 0, "the agent would have heard of a move");
}
