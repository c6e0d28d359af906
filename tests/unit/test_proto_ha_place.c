/* Placement: a policy with `place` chooses for drains and for a full agent, and leaves out agents
 * that are full or have failed. A policy without it is treated as in earlier releases.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "ha_harness.h"

static uint64_t first_peer_nodes;   /* the estimate in the last call of the policy */
/* Likewise, the loads of the first peer and of the agent itself, for each set of flags. */
static uint32_t first_peer_load[4], own_load[4];

static uint32_t first_usable(const mip6_view *view)
{
    for (unsigned how = 0; how < 4; how++) {
        first_peer_load[how] = mip6_view_load(view, 0, how);
        own_load[how] = mip6_view_load(view, MIP6_SELF, how);
    }
    first_peer_nodes = mip6_view_nodes(view, 0);
    for (uint32_t i = 0; i < view->n_peers; i++)
        if (view->peers[i].has_load && !view->peers[i].blocked)
            return i;
    return view->blocked ? MIP6_NOBODY : MIP6_SELF;
}

static mip6_choice to_first_usable(const mip6_view *view)
{
    uint32_t agent = first_usable(view);
    return (mip6_choice){agent == MIP6_SELF ? MIP6_BRANCH_NONE : MIP6_BRANCH_FIRST_BU, agent, 0};
}

static mip6_policy policy;

/* The agent knows two others; the first is the busier one. */
static h_world *placing_world(uint32_t abi)
{
    h_world *w = h_new(1, "hybrid", MIP6_PROFILE_SAFE);
    policy = (mip6_policy){.abi = abi, .name = "first", .advertises_load = true,
                           .first_bu = to_first_usable, .place = first_usable};
    w->config[0].policy = &policy;
    w->config[0].dad = false;
    h_boot(w);
    h_report(w, 0, 1, 60000, 100);
    h_report(w, 0, 2, 0, 0);
    return w;
}

/* Returns the number of the agent to which a new node is redirected; 0: it is not. failed: the
 * agent that the node reports, or 0. */
static uint8_t redirected_to(h_world *w, uint32_t node, uint8_t failed)
{
    mip6_lladdr router = {{2, 0, 0, 0, 9, 9}};
    mip6_header h = {.src = h_care_of(node), .dst = w->config[0].global, .has_home = true,
                     .home = h_home(node), .hop_limit = 64};
    mip6_message msg = {.kind = MIP6_MSG_BU};
    msg.u.bu = (mip6_bu){.sequence = 1, .lifetime_units = 30, .flags = MIP6_BU_ACK | MIP6_BU_HOME,
                         .opt = {.redirect_capable = true, .has_failed_agent = failed != 0,
                                 .failed_agent = h_reporter(failed)}};
    h_forget(w);
    h_send(w, 0, &router, &h, &msg);
    const mip6_ba *ba = &h_last(w, 0, MIP6_MSG_BA)->msg.u.ba;
    return ba->opt.has_redirect ? ba->opt.redirect.b[15] : 0;
}

/* The agent forwards up to 8 Mbit/s, and its load is its forwarding rate. */
static h_world *rate_world(void)
{
    h_world *w = h_new(1, "fair", MIP6_PROFILE_SAFE);
    policy = (mip6_policy){.abi = MIP6_POLICY_ABI, .name = "first", .advertises_load = true,
                           .first_bu = to_first_usable, .place = first_usable};
    w->config[0].policy = &policy;
    w->config[0].dad = false;
    w->config[0].capacity_kbps = 8000;
    h_boot(w);
    return w;
}

static uint8_t drained_to(uint32_t abi)
{
    h_world *w = placing_world(abi);
    h_bound(w, 0, 1);
    h_forget(w);
    mip6_ha_stop(w->ha[0], w->now);
    h_settle(w);
    h_wait(w, H_S);
    uint8_t target = h_last(w, 0, MIP6_MSG_HAS)->action.peer.b[15];
    h_free_world(w);
    return target;
}

Test(proto_ha_place, a_drain_asks_the_policy)
{
    cr_assert_eq(drained_to(MIP6_POLICY_ABI), 1);
}

Test(proto_ha_place, an_older_policy_drains_to_the_least_loaded_agent)
{
    cr_assert_eq(drained_to(6), 2);
}

Test(proto_ha_place, a_reported_agent_is_left_out_until_its_next_report)
{
    h_world *w = placing_world(MIP6_POLICY_ABI);
    cr_assert_eq(redirected_to(w, 1, 0), 1);
    cr_assert_eq(redirected_to(w, 2, 1), 2);
    cr_assert_eq(redirected_to(w, 3, 0), 2);
    h_report(w, 0, 1, 60000, 100);
    cr_assert_eq(redirected_to(w, 4, 0), 1);
    h_free_world(w);
}

Test(proto_ha_place, an_older_policy_ignores_reported_agents)
{
    h_world *w = placing_world(6);
    cr_assert_eq(redirected_to(w, 1, 1), 1);
    h_free_world(w);
}

/* Ten nodes a second go to an agent that keeps reporting 100, so a tenth of its sessions ends each
 * second, and 100 / e^0.5 = 60.7 are left after 5 s without new ones. */
Test(proto_ha_place, the_estimate_decays_as_sessions_end)
{
    h_world *w = placing_world(MIP6_POLICY_ABI);
    for (uint32_t node = 1; node <= 100; node++) {
        h_wait(w, H_S / 10);
        redirected_to(w, node, 0);
        if (node % 20 == 0)
            h_report(w, 0, 1, 60000, 100);
    }
    h_wait(w, 5 * H_S);
    redirected_to(w, 101, 0);
    cr_assert_float_eq((double)first_peer_nodes / MIP6_ONE_NODE, 60.7, 0.5);
    h_free_world(w);
}

/* The peer's 100 nodes cause a load of 40,000, which it advertises on a scale of 4. */
Test(proto_ha_place, a_projected_load_includes_the_nodes_sent_since_the_report)
{
    h_world *w = rate_world();
    h_report_limits(w, 0, 1, 10000, 100, 8000, 0);
    for (uint32_t node = 1; node <= 11; node++)
        redirected_to(w, node, 0);
    cr_assert_eq(first_peer_load[0], 40000);
    cr_assert_float_eq((double)first_peer_load[MIP6_LOAD_PROJECTED], 40000 + 10 * 400, 10);
    h_free_world(w);
}

/* The nodes of the first peer have doubled in the last second, which its 5 s average hardly shows:
 * 100 nodes at 400 each, and a sixth of 100 more. */
Test(proto_ha_place, a_projected_load_anticipates_the_moving_average)
{
    h_world *w = rate_world();
    h_report_limits(w, 0, 1, 10000, 100, 8000, 0);
    h_wait(w, H_S);
    h_report_limits(w, 0, 1, 11667, 200, 8000, 0);
    redirected_to(w, 1, 0);
    cr_assert_float_eq((double)first_peer_load[MIP6_LOAD_PROJECTED], 200 * 400, 100);
    h_free_world(w);
}

Test(proto_ha_place, the_own_load_as_reported_changes_only_with_an_advertisement)
{
    h_world *w = rate_world();
    h_report(w, 0, 1, 0, 0);
    h_forget(w);
    while (h_count(w, 0, MIP6_MSG_RA) == 0)
        h_wait(w, H_S / 100);
    mip6_ha_carried(w->ha[0], 1000000);
    h_wait(w, H_S / 2);
    redirected_to(w, 1, 0);
    cr_assert(own_load[0] > 10000 && own_load[MIP6_LOAD_AS_REPORTED] == 0);
    while (h_count(w, 0, MIP6_MSG_RA) == 0)
        h_wait(w, H_S / 100);
    uint16_t advertised = h_last(w, 0, MIP6_MSG_RA)->msg.u.ra.load_queue;
    redirected_to(w, 2, 0);
    cr_assert(advertised > 0 && own_load[MIP6_LOAD_AS_REPORTED] == 4u * advertised);
    h_free_world(w);
}

/* A tenth of the first peer's sessions ends each second, as above. It then reports two vacancies,
 * which the wire format gives as 3. */
Test(proto_ha_place, a_known_vacancy_is_preferred_to_an_expected_one)
{
    h_world *w = placing_world(MIP6_POLICY_ABI);
    for (uint32_t node = 1; node <= 40; node++) {
        h_wait(w, H_S / 10);
        redirected_to(w, node, 0);
        if (node % 20 == 0)
            h_report(w, 0, 1, 60000, 100);
    }
    h_report_limits(w, 0, 1, 60000, 100, 0, 3);
    cr_assert(redirected_to(w, 41, 0) == 1 && redirected_to(w, 42, 0) == 1);
    h_wait(w, H_S);
    cr_assert_eq(redirected_to(w, 43, 0), 2);
    cr_assert_lt(first_peer_nodes, 100 * MIP6_ONE_NODE, "although vacancies are expected");
    h_free_world(w);
}

Test(proto_ha_place, the_others_take_the_anycast_address_of_an_agent_that_stops)
{
    h_world *w = h_new(2, "fair", MIP6_PROFILE_SAFE);
    h_boot(w);
    h_wait(w, 5 * H_S);
    h_forget(w);
    mip6_ha_stop(w->ha[0], w->now);
    h_settle(w);
    h_wait(w, H_S / 10);
    const mip6_nd *na = &h_last(w, 1, MIP6_MSG_NA)->msg.u.nd;
    mip6_addr anycast = mip6_addr_ha_anycast(&w->config[1].global);
    cr_assert(na->override && mip6_addr_equal(&na->target, &anycast));
    h_free_world(w);
}

/* Returns the number of advertisements in the half second after one was dropped. */
static size_t advertisements_after_a_drop(const char *name)
{
    h_world *w = h_new(1, name, MIP6_PROFILE_SAFE);
    h_boot(w);
    while (h_count(w, 0, MIP6_MSG_RA) == 0)
        h_wait(w, H_S / 100);
    mip6_ha_dropped(w->ha[0], &h_last(w, 0, MIP6_MSG_RA)->action, w->now);
    h_forget(w);
    h_wait(w, H_S / 2);
    size_t n = h_count(w, 0, MIP6_MSG_RA);
    h_free_world(w);
    return n;
}

Test(proto_ha_place, a_dropped_advertisement_is_sent_again_under_fair_alone)
{
    cr_assert_eq(advertisements_after_a_drop("fair"), 1);
    cr_assert_eq(advertisements_after_a_drop("hybrid"), 0);
}

/* Returns the number of solicitations that an agent sends when it starts. */
static size_t solicitations_at_start(const char *name)
{
    h_world *w = h_new(1, name, MIP6_PROFILE_SAFE);
    h_boot(w);
    h_wait(w, 5 * H_S);
    size_t n = h_count(w, 0, MIP6_MSG_RS);
    h_free_world(w);
    return n;
}

Test(proto_ha_place, an_agent_solicits_at_its_start_only_if_the_policy_holds_an_election)
{
    cr_assert_eq(solicitations_at_start("assign"), 1);
    cr_assert_eq(solicitations_at_start("fair"), 0);
    cr_assert_eq(solicitations_at_start("static-dhaad"), 0);
}
