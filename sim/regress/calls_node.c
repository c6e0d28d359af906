/* The call test of mobile nodes: one node moves at random, and gets random switches and replies of
 * three agents. Some of the messages are misdirected, or name unusable addresses.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <assert.h>

#include "sim/regress/calls_private.h"

enum { NODE_STEPS = 300, NODE_AGENTS = 3, MOST_NAMED = 3 };

typedef struct tested_node {
    sim_episode *episode;
    mip6_mn *mn;
    mip6_mn_config config;
    mip6_addr home, care_of;
    mip6_bu updates[NODE_AGENTS];       /* the last that the node has sent to each agent */
    uint32_t asked;                     /* the agent that has got the last update */
    uint16_t request;                   /* the identifier of the last DHAAD request */
    sim_draws step;
} tested_node;

/* ---- the embedding application -------------------------------------------------------------- */

static void configure_tested_node(tested_node *n)
{
    sim_draws d = n->episode->draws;
    mip6_mn_config *c = &n->config;
    mip6_mn_config_defaults(c);
    c->shared = n->episode->shared;
    c->home_prefix = n->home;
    memset(c->home_prefix.b + 8, 0, 8);
    c->handover = (int)n->episode->tuning.handover;
    c->asks_again = mip6_policy_places(n->episode->policy);
    c->max_timeout_ns = SIM_DRAW_FROM(int64_t, d, "longest wait", 2, 4, 32) * MIP6_SECOND_NS;
    c->old_agent_ns = SIM_DRAW_FROM(int64_t, d, "old agent", 0, 3, 10) * MIP6_SECOND_NS;
    c->deregister_retries = SIM_DRAW_FROM(uint32_t, d, "retries", 0, 1, 3);
    c->return_after_dad = !sim_draw_one_in(d, "abandons", 4);
    c->protected_switch = sim_draw_one_in(d, "protected", 10);
}

static void remember_request(tested_node *n, const uint8_t *packet, size_t len)
{
    mip6_header h;
    mip6_message message;
    mip6_drop cause;
    if (mip6_decode(packet, len, 0, &h, &message, &cause) != 0)
        return;
    if (message.kind == MIP6_MSG_DHAAD_REQUEST)
        n->request = message.u.dhaad.id;
    if (message.kind == MIP6_MSG_BU) {
        n->asked = h.dst.b[15] % NODE_AGENTS;
        n->updates[n->asked] = message.u.bu;
    }
}

static void poll_tested_node(tested_node *n)
{
    mip6_action action;
    uint8_t packet[MIP6_MAX_PACKET];
    while (mip6_mn_poll(n->mn, &action, packet, sizeof packet, n->episode->now_ns)) {
        sim_episode_note(n->episode, (uint64_t)n->episode->now_ns);
        sim_episode_note_action(n->episode, &action, packet);
        if (action.kind == MIP6_ACTION_SEND)
            remember_request(n, packet, action.len);
    }
}

static void pause_node(tested_node *n)
{
    sim_episode *e = n->episode;
    int64_t end_ns = e->now_ns + sim_episode_pause_ns(n->step);
    while (mip6_mn_next_expiry(n->mn) <= end_ns) {
        e->now_ns = MAX(e->now_ns, mip6_mn_next_expiry(n->mn));
        mip6_mn_expire(n->mn, e->now_ns);
        poll_tested_node(n);
    }
    e->now_ns = end_ns;
}

static void deliver_to_node(tested_node *n, mip6_addr from, mip6_message message)
{
    uint8_t packet[MIP6_MAX_PACKET];
    mip6_header h = {.src = from, .dst = n->care_of, .final = n->home, .hop_limit = 64};
    if (sim_draw_one_in(n->step, "misdirected", 20))
        h.dst = sim_draw_one_in(n->step, "to home", 2) ? n->home : sim_episode_care_of(0, 0);
    h.has_final = message.kind != MIP6_MSG_DHAAD_REPLY && !mip6_addr_equal(&h.dst, &n->home) &&
                  !sim_draw_one_in(n->step, "no routing header", 10);
    int len = mip6_encode(packet, sizeof packet, &h, &message);
    assert(len > 0);
    int result = mip6_mn_receive(n->mn, &(mip6_rx){0}, packet, (size_t)len, n->episode->now_ns);
    sim_episode_note(n->episode, (uint64_t)result);
}

/* ---- messages ------------------------------------------------------------------------------- */

/* Mostly an agent's address. The others are of another link, of a group, and of the node itself. */
static mip6_addr drawn_agent(const tested_node *n, sim_draws d)
{
    switch (sim_draw_below(d, "unusable", 24)) {
    case 0: return sim_episode_care_of(0, 1);
    case 1: return mip6_addr_all_routers();
    case 2: return n->home;
    default: return sim_episode_agent_address(sim_draw_below(d, "agent", NODE_AGENTS));
    }
}

static mip6_addr drawn_sender(const tested_node *n)
{
    mip6_mn_figures figures;
    mip6_mn_get_figures(n->mn, &figures);
    mip6_addr sender = sim_draw_one_in(n->step, "from own agent", 2) ? figures.agent
                                                                     : drawn_agent(n, n->step);
    return mip6_addr_is_routable(&sender) ? sender : sim_episode_agent_address(n->asked);
}

/* Returns the number of addresses. */
static uint8_t draw_named_agents(const tested_node *n, mip6_addr named[MOST_NAMED])
{
    for (uint32_t i = 0; i < MOST_NAMED; i++)
        named[i] = drawn_agent(n, sim_draws_at(n->step, i));
    return SIM_DRAW_FROM(uint8_t, n->step, "named", 0, 1, 1, 1, 1, 2, MOST_NAMED);
}

static void get_discovery_reply(tested_node *n)
{
    mip6_addr named[MOST_NAMED];
    const mip6_dhaad reply = {.id = n->request, .n = draw_named_agents(n, named),
                              .addresses = named};
    deliver_to_node(n, drawn_sender(n),
                    (mip6_message){.kind = MIP6_MSG_DHAAD_REPLY, .u.dhaad = reply});
}

static void get_draft_switch(tested_node *n)
{
    mip6_addr named[MOST_NAMED];
    const mip6_dhaad reply = {.n = draw_named_agents(n, named), .addresses = named};
    deliver_to_node(n, drawn_sender(n), (mip6_message){.kind = MIP6_MSG_SWITCH, .u.dhaad = reply});
}

static void get_home_agent_switch(tested_node *n)
{
    mip6_addr named[MOST_NAMED];
    const mip6_has has = {.n = draw_named_agents(n, named), .addresses = named,
                          .has_refresh = !sim_draw_one_in(n->step, "no advice", 4),
                          .refresh_units = SIM_DRAW_FROM(uint16_t, n->step, "advice", 0, 1, 1, 3)};
    deliver_to_node(n, drawn_sender(n), (mip6_message){.kind = MIP6_MSG_HAS, .u.has = has});
}

static void get_acknowledgement(tested_node *n)
{
    uint32_t agent = sim_draw_one_in(n->step, "any agent", 3)
                         ? sim_draw_below(n->step, "agent", NODE_AGENTS) : n->asked;
    uint8_t refusal = SIM_DRAW_FROM(uint8_t, n->step, "refusal", MIP6_STATUS_UNSPECIFIED,
                                    MIP6_STATUS_PROHIBITED, MIP6_STATUS_RESOURCES,
                                    MIP6_STATUS_NOT_HOME_AGENT, MIP6_STATUS_DAD_FAILED);
    uint16_t most_units = SIM_DRAW_FROM(uint16_t, n->step, "granted", 1, 4, 30);
    const mip6_ba ba = {.status = sim_draw_one_in(n->step, "refused", 5) ? refusal : 0,
                        .sequence = n->updates[agent].sequence,
                        .lifetime_units = MIN(n->updates[agent].lifetime_units, most_units)};
    deliver_to_node(n, sim_episode_agent_address(agent),
                    (mip6_message){.kind = MIP6_MSG_BA, .u.ba = ba});
}

/* ---- calls ---------------------------------------------------------------------------------- */

static void attach_to_cell(tested_node *n)
{
    n->care_of = sim_episode_care_of(sim_draw_below(n->step, "cell", 2), 0);
    mip6_mn_attached(n->mn, &n->care_of, n->episode->now_ns);
}

static void attach_at_home(tested_node *n)
{
    const mip6_lladdr lladdr = sim_episode_lladdr(2000);
    n->care_of = n->home;
    mip6_mn_attached_home(n->mn, &lladdr, n->episode->now_ns);
}

static void lose_link(tested_node *n)
{
    mip6_mn_detached(n->mn, n->episode->now_ns);
}

static void assign_to_agent(tested_node *n)
{
    const mip6_addr agent = sim_episode_agent_address(sim_draw_below(n->step, "to", NODE_AGENTS));
    sim_episode_note(n->episode, (uint64_t)mip6_mn_assign(n->mn, &agent, n->episode->now_ns));
}

static void take_node_step(tested_node *n)
{
    typedef void (*node_step)(tested_node *n);
    node_step moves = SIM_DRAW_FROM(node_step, n->step, "movement", attach_to_cell, attach_to_cell,
                                    attach_to_cell, attach_to_cell, attach_at_home, lose_link);
    SIM_DRAW_FROM(node_step, n->step, "step", get_discovery_reply, get_draft_switch,
                  get_home_agent_switch, get_home_agent_switch, get_acknowledgement,
                  get_acknowledgement, get_acknowledgement, assign_to_agent, moves)(n);
    poll_tested_node(n);
    sim_episode_note(n->episode, mip6_mn_get_state(n->mn));
}

void sim_calls_to_node(sim_episode *e)
{
    tested_node n = {.episode = e, .home = sim_episode_home_address(0), .step = e->draws};
    uint32_t flags = sim_draw_one_in(e->draws, "unmodified", 16)
                         ? MIP6_MN_UNMODIFIED : MIP6_MN_HOME_AGENT_SWITCH | MIP6_MN_REDIRECT;
    configure_tested_node(&n);
    n.mn = mip6_mn_init(g_malloc(mip6_mn_size()), &n.config, &n.home, flags, 0);
    attach_to_cell(&n);
    poll_tested_node(&n);
    for (uint32_t i = 0; i < NODE_STEPS; i++) {
        n.step = sim_draws_at(sim_draws_for(e->draws, "steps"), i);
        pause_node(&n);
        take_node_step(&n);
    }
    mip6_mn_free(n.mn);
    g_free(n.mn);
}
