/* The call test of home agents: one agent gets random messages of nodes and of other agents, and
 * the calls that the simulator and the daemon make.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <assert.h>

#include "sim/regress/calls_private.h"
#include "sim/regress/spy.h"

enum { AGENT_STEPS = 500, AGENT_CELLS = 3, OWN_NUMBER = 900 };

typedef struct tested_agent {
    sim_episode *episode;
    mip6_ha *ha;
    mip6_ha_config config;
    mip6_prefix_info prefix;    /* as the link's router advertises it */
    sim_spy spy;
    uint32_t n_peers, n_nodes;
    uint16_t sequence;          /* of the last Binding Update of any node */
    uint32_t told;              /* the node that has got the last switch */
    sim_draws step;
    uint32_t node, peer;        /* those that act in this step */
} tested_agent;

/* ---- the embedding application -------------------------------------------------------------- */

static bool drawn_is_fixed(void *user, uint64_t cookie, const mip6_addr *home)
{
    const sim_episode *e = user;
    (void)cookie;
    sim_draws period = sim_draws_at(e->draws, (uint64_t)(e->now_ns / (8 * MIP6_SECOND_NS)));
    return sim_draw_one_in(sim_draws_at(period, home->b[15]), "fixed", 4);
}

static int64_t drawn_distance_ns(void *user, const mip6_addr *care_of, const mip6_addr *agent)
{
    const sim_episode *e = user;
    sim_draws cell = sim_draws_at(e->draws, care_of->b[7]);
    return sim_draw_below(sim_draws_at(cell, agent->b[15]), "distance", 4);
}

static void configure_tested_agent(tested_agent *a)
{
    sim_draws d = a->episode->draws;
    const mip6_lladdr lladdr = sim_episode_lladdr(OWN_NUMBER);
    a->spy = sim_spy_on(a->episode);
    a->n_peers = sim_draw_one_in(d, "too many peers", 60)
                     ? 2 * MIP6_HA_MAX_PEERS : SIM_DRAW_FROM(uint32_t, d, "peers", 1, 2, 3, 4, 9);
    a->n_nodes = SIM_DRAW_FROM(uint32_t, d, "nodes", 2, 5, 5, 12, 40);
    a->prefix = (mip6_prefix_info){.on_link = sim_draw_one_in(d, "on link", 2),
                                   .autonomous = sim_draw_one_in(d, "autonomous", 2),
                                   .valid_s = 5000, .preferred_s = 40};
    a->config = (mip6_ha_config){
        .global = sim_episode_agent_address(OWN_NUMBER), .prefix_len = 64, .tunnel_mtu = 1500,
        .lladdr = lladdr, .link_local = mip6_addr_link_local(&lladdr),
        .tuning = &a->episode->tuning, .policy = &a->spy.policy, .policy_config = &a->spy,
        .preference = SIM_DRAW_FROM(uint16_t, d, "preference", 0, 3),
        .capacity_kbps = SIM_DRAW_FROM(uint32_t, d, "capacity", 0, 1, 2, 100, 100, 50000),
        .legacy = sim_draw_one_in(d, "legacy", 16),
        .dad = sim_draw_one_in(d, "dad", 3), .dad_timeout_ns = MIP6_SECOND_NS,
        .ra_min_ns = SIM_DRAW_FROM(int64_t, d, "advertisements", 66666666, 66666667, 333333334,
                                   MIP6_SECOND_NS, MIP6_SECOND_NS, MIP6_SECOND_NS,
                                   4 * MIP6_SECOND_NS, 20 * MIP6_SECOND_NS, 700 * MIP6_SECOND_NS),
        .ra_min_delay_ns = SIM_DRAW_FROM(int64_t, d, "least delay", 0, 0, 1, MIP6_SECOND_NS),
        .max_lifetime_s = 400,
        .prefix_valid_s = SIM_DRAW_FROM(int64_t, d, "prefix", 100, UINT32_MAX, INT64_MAX),
        .max_bindings = SIM_DRAW_FROM(uint32_t, d, "bindings", 0, 0, 0, 4, 10, 65536),
        .check_load = sim_draw_one_in(d, "check load", 5),
        .is_fixed = sim_draw_one_in(d, "fixed nodes", 4) ? drawn_is_fixed : NULL,
        .advertised = sim_draw_one_in(d, "router", 4) ? &a->prefix : NULL,
        .delay_ns = sim_draw_one_in(d, "distances", 2) ? drawn_distance_ns : NULL};
}

static void poll_tested_agent(tested_agent *a)
{
    mip6_action action;
    uint8_t packet[MIP6_MAX_PACKET];
    while (mip6_ha_poll(a->ha, &action, packet, sizeof packet, a->episode->now_ns)) {
        sim_episode_note_action(a->episode, &action, packet);
        if (action.kind != MIP6_ACTION_SEND)
            continue;
        if (action.message == MIP6_MSG_SWITCH || action.message == MIP6_MSG_HAS)
            a->told = action.addr.b[15];
        if (sim_draw_one_in(sim_draws_at(a->step, (uint64_t)a->episode->now_ns), "dropped", 5))
            mip6_ha_dropped(a->ha, &action, a->episode->now_ns);
    }
}

/* Run the timers that are due by `due_ns`, and go on to `now_ns`. */
static void advance_agent(tested_agent *a, int64_t due_ns, int64_t now_ns)
{
    sim_episode *e = a->episode;
    while (mip6_ha_next_expiry(a->ha) <= due_ns) {
        e->now_ns = MAX(e->now_ns, mip6_ha_next_expiry(a->ha));
        mip6_ha_expire(a->ha, e->now_ns);
        poll_tested_agent(a);
    }
    e->now_ns = now_ns;
}

static void deliver_to_agent(tested_agent *a, mip6_lladdr from, mip6_header h, mip6_message message)
{
    uint8_t packet[MIP6_MAX_PACKET];
    const mip6_rx rx = {.src = from, .dst = a->config.lladdr};
    h.hop_limit = 255;
    int len = mip6_encode(packet, sizeof packet, &h, &message);
    assert(len > 0);
    int result = mip6_ha_receive(a->ha, &rx, packet, (size_t)len, a->episode->now_ns);
    sim_episode_note(a->episode, (uint64_t)result);
    poll_tested_agent(a);
}

/* ---- other agents --------------------------------------------------------------------------- */

/* Pairs of agents have the same last bytes, so that their addresses collide in hash tables. */
static mip6_addr peer_link_local(uint32_t peer)
{
    mip6_addr address = {{0xfe, 0x80, [11] = (uint8_t)(peer % 2)}};
    mip6_put16(address.b + 14, (uint16_t)(peer / 2 * 97));
    return address;
}

static uint16_t drawn_report(const tested_agent *a)
{
    const mip6_ha_tuning *t = a->config.tuning;
    uint32_t light = (uint32_t)(t->light_ppm * UINT16_MAX / 1000000 / t->queue_full_scale);
    uint32_t any = sim_draw_below(a->step, "any load", 65536), fifth = UINT16_MAX / 5;
    return (uint16_t)SIM_DRAW_FROM(uint32_t, a->step, "load", 0, 0, 1, light, light, fifth,
                                   2 * fifth, any / 8, any, UINT16_MAX);
}

/* The first address is the peer's usual one. Others come and go, and may belong to other links. */
static void add_drawn_prefixes(const tested_agent *a, sim_draws d, mip6_ra *ra)
{
    ra->n_prefixes = SIM_DRAW_FROM(uint8_t, d, "prefixes", 0, 1, 1, 1, 1, 1, 1, 1, 2, 2, 4, 4);
    for (uint32_t i = 0; i < ra->n_prefixes; i++) {
        sim_draws p = sim_draws_at(d, i);
        uint32_t other = a->peer + 1024 * (1 + sim_draw_below(p, "other address", 5));
        bool usual = i == 0 && !sim_draw_one_in(p, "renumbered", 8);
        ra->prefixes[i] = (mip6_prefix_info){
            .prefix = sim_episode_agent_address(usual ? a->peer : other), .length = 64,
            .router_address = !sim_draw_one_in(p, "prefix only", 16),
            .valid_s = SIM_DRAW_FROM(uint32_t, p, "valid", 0, 2, 4, 10, 60, 60, 60, UINT32_MAX)};
    }
    if (ra->n_prefixes > 1 && sim_draw_one_in(d, "wrong address", 4))
        ra->prefixes[1].prefix = sim_draw_one_in(d, "foreign", 2) ? sim_episode_care_of(0, 0)
                                                                  : a->config.global;
}

/* Most advertisements of a peer differ only in their load, as those of real agents do. */
static void hear_advertisement(tested_agent *a)
{
    bool is_odd = sim_draw_one_in(a->step, "odd advertisement", 5);
    sim_draws d = is_odd ? a->step : sim_draws_at(a->episode->draws, a->peer);
    uint32_t sender = a->peer + (is_odd && sim_draw_one_in(d, "impostor", 4) ? 1000 : 0);
    mip6_ra ra = {
        .flags = is_odd && sim_draw_one_in(d, "no agent", 10) ? 0 : MIP6_RA_HOME_AGENT,
        .router_lifetime_s = SIM_DRAW_FROM(uint16_t, d, "router lifetime", 0, 9, 30),
        .has_slla = !sim_draw_one_in(d, "no source", 8), .slla = sim_episode_lladdr(sender),
        .has_ha_info = !sim_draw_one_in(d, "no information", 10),
        .ha_preference = SIM_DRAW_FROM(uint16_t, d, "preference", 0, 3),
        .ha_lifetime_s = SIM_DRAW_FROM(uint16_t, d, "lifetime", 1, 5, 30, 300, 300),
        .has_load = !sim_draw_one_in(d, "no load", 6), .load_queue = drawn_report(a),
        .load_mn_count = (uint16_t)sim_draw_below(a->step, "nodes", 5),
        .load_vacancies = SIM_DRAW_FROM(uint16_t, a->step, "vacancies", 0, 0, 0, 0, 1, 2, 3),
        .has_capacity = !sim_draw_one_in(d, "no capacity", 5),
        .capacity_kbps = SIM_DRAW_FROM(uint32_t, d, "capacity", 1, 2, 100, 100, 200)};
    add_drawn_prefixes(a, d, &ra);
    bool printed = a->config.tuning->load_option == MIP6_LOAD_OPTION_8;
    if (printed != sim_draw_one_in(d, "other option", 10)) {
        ra.flags |= MIP6_RA_LOAD;
        ra.ha_preference = ra.load_queue;
        ra.ha_lifetime_s = ra.load_mn_count;
        ra.has_load = false;
    }
    deliver_to_agent(a, ra.slla,
                     (mip6_header){.src = peer_link_local(a->peer), .dst = mip6_addr_all_nodes()},
                     (mip6_message){.kind = MIP6_MSG_RA, .u.ra = ra});
}

static void hear_solicitation(tested_agent *a)
{
    deliver_to_agent(a, sim_episode_lladdr(a->peer),
                     (mip6_header){.src = peer_link_local(a->peer), .dst = mip6_addr_all_routers()},
                     (mip6_message){.kind = MIP6_MSG_RS});
}

/* A peer announces that it serves the node. */
static void hear_announcement(tested_agent *a)
{
    const mip6_nd na = {.target = sim_episode_home_address(a->node), .override = true,
                        .has_lladdr = true, .lladdr = sim_episode_lladdr(a->peer)};
    const mip6_header h = {.src = sim_episode_agent_address(a->peer), .dst = mip6_addr_all_nodes()};
    deliver_to_agent(a, na.lladdr, h, (mip6_message){.kind = MIP6_MSG_NA, .u.nd = na});
}

static void hear_of_failure(tested_agent *a)
{
    const mip6_addr peer = sim_episode_agent_address(a->peer);
    mip6_ha_peer_failed(a->ha, &peer, a->episode->now_ns);
}

/* ---- nodes ---------------------------------------------------------------------------------- */

/* A node is mostly in its own cell. Now and then it has the care-of address of another node. */
static mip6_addr drawn_care_of(const tested_agent *a)
{
    uint32_t node = sim_draw_one_in(a->step, "shared address", 16) ? 0 : a->node;
    return sim_episode_care_of((node + sim_draw_one_in(a->step, "away", 5)) % AGENT_CELLS, node);
}

static void hear_update(tested_agent *a, mip6_addr source, uint16_t lifetime_units)
{
    const mip6_bu bu = {
        .sequence = ++a->sequence, .flags = MIP6_BU_ACK | MIP6_BU_HOME,
        .lifetime_units = lifetime_units,
        .opt = {.redirect_capable = sim_draw_one_in(a->step, "redirect", 2),
                .has_failed_agent = sim_draw_one_in(a->step, "failed agent", 8),
                .failed_agent = sim_episode_agent_address(a->peer)}};
    const mip6_header h = {.src = source, .dst = a->config.global, .has_home = true,
                           .home = sim_episode_home_address(a->node)};
    deliver_to_agent(a, sim_episode_lladdr(2000), h,
                     (mip6_message){.kind = MIP6_MSG_BU, .u.bu = bu});
}

static void hear_registration(tested_agent *a)
{
    hear_update(a, drawn_care_of(a), SIM_DRAW_FROM(uint16_t, a->step, "lifetime", 1, 3, 15, 100));
}

static void hear_deregistration(tested_agent *a)
{
    bool at_home = sim_draw_one_in(a->step, "at home", 5);
    hear_update(a, at_home ? sim_episode_home_address(a->node) : drawn_care_of(a), 0);
}

static void hear_binding_error(tested_agent *a)
{
    const mip6_be be = {.status = sim_draw_one_in(a->step, "status", 4) ? MIP6_BE_NO_BINDING
                                                                        : MIP6_BE_UNKNOWN_TYPE};
    deliver_to_agent(a, sim_episode_lladdr(2000),
                     (mip6_header){.src = drawn_care_of(a), .dst = a->config.global},
                     (mip6_message){.kind = MIP6_MSG_BE, .u.be = be});
}

/* ---- traffic, failover and shutdown --------------------------------------------------------- */

static void change_queue(tested_agent *a)
{
    uint32_t packets = SIM_DRAW_FROM(uint32_t, a->step, "packets", 0, 0, 0, 1, 1, 2, 5, 20, 21, 50,
                                     100, 450, 13107, 65535);
    uint64_t size = SIM_DRAW_FROM(uint64_t, a->episode->draws, "packet size", 1, 1, 100, 1500);
    mip6_ha_queue_changed(a->ha, packets, packets * size, a->episode->now_ns);
}

static void report_traffic(tested_agent *a)
{
    uint32_t scale = SIM_DRAW_FROM(uint32_t, a->episode->draws, "traffic", 4, 9, 9, 16, 16, 40);
    for (uint32_t node = a->node % 2; node < a->n_nodes; node += 2) {
        const mip6_addr home = sim_episode_home_address(node);
        uint64_t bytes = UINT64_C(1) << sim_draw_below(sim_draws_at(a->step, node), "bytes", scale);
        int result = mip6_ha_forwarded(a->ha, &home, bytes - 1, a->episode->now_ns);
        sim_episode_note(a->episode, (uint64_t)result);
    }
    if (sim_draw_one_in(a->episode->draws, "reports totals", 4))
        mip6_ha_carried(a->ha, sim_draw_below(a->step, "total", 20000));
}

/* The node's agent has failed. */
static void adopt_orphan(tested_agent *a)
{
    const int64_t now_ns = a->episode->now_ns;
    const mip6_sync_record record = {
        .kind = MIP6_SYNC_NEW, .sequence = a->sequence, .lifetime_units = 15,
        .expires_ns = now_ns + 60 * MIP6_SECOND_NS, .home = sim_episode_home_address(a->node),
        .care_of = drawn_care_of(a)};
    mip6_addr agent = {{0}};
    uint32_t pending = sim_draw_below(a->step, "pending", 4);
    sim_episode_note(a->episode, mip6_ha_place_orphan(a->ha, &record, pending, &agent, now_ns));
    sim_episode_note_bytes(a->episode, &agent, sizeof agent);
    if (sim_draw_one_in(a->step, "takes over", 2))
        sim_episode_note(a->episode, (uint64_t)mip6_ha_take_over(a->ha, &record, now_ns));
}

static void hand_node_on(tested_agent *a)
{
    const mip6_addr home = sim_episode_home_address(a->node);
    const mip6_addr peer = sim_episode_agent_address(a->peer);
    mip6_ha_hand_on(a->ha, &home, &peer, a->episode->now_ns);
}

static void stop_or_start(tested_agent *a)
{
    if (sim_draw_one_in(a->step, "stops", 8))
        mip6_ha_stop(a->ha, a->episode->now_ns);
    else
        mip6_ha_start(a->ha, a->episode->now_ns);
}

/* ---- an episode ----------------------------------------------------------------------------- */

static void note_agent_state(const tested_agent *a)
{
    const mip6_addr home = sim_episode_home_address(a->node);
    mip6_ha_figures f;
    mip6_band band;
    mip6_ha_get_figures(a->ha, &f, a->episode->now_ns);
    mip6_ha_queue_band(a->ha, &band);
    SIM_EPISODE_NOTE(a->episode, f.mn_count, f.handoff_entries, f.peers, f.queue_wire,
                     f.drops[MIP6_DROP_NONE], f.handoff_full, f.looks, band.packets_low,
                     band.packets_high, band.bytes_low, band.bytes_high,
                     mip6_ha_why_stays(a->ha, &home), mip6_shared_minds(a->episode->shared, &home));
}

/* Timers mostly run on time. Sometimes they run late, or after a call at the same instant. */
static void pause_agent(tested_agent *a)
{
    sim_episode *e = a->episode;
    enum { MOST_PUNCTUAL_TAUS = 4 };    /* an agent samples its load 16 times in each */
    int64_t pause_ns = sim_episode_pause_ns(a->step), end_ns = e->now_ns + pause_ns;
    if (pause_ns > MOST_PUNCTUAL_TAUS * e->tuning.queue_tau_ns ||
        sim_draw_one_in(a->step, "late", 16))
        e->now_ns = end_ns;
    advance_agent(a, end_ns - sim_draw_one_in(a->step, "call first", 3), end_ns);
}

static void take_agent_step(tested_agent *a)
{
    typedef void (*agent_step)(tested_agent *a);
    a->peer = sim_draw_below(a->step, "peer", a->n_peers);
    a->node = sim_draw_below(a->step, "node", a->n_nodes);
    if (sim_draw_one_in(a->step, "told node", 3))
        a->node = a->told;
    agent_step rare = SIM_DRAW_FROM(agent_step, a->step, "rare step", hear_solicitation,
                                    hear_of_failure, hear_binding_error, hear_binding_error,
                                    adopt_orphan, adopt_orphan, hand_node_on, stop_or_start,
                                    stop_or_start, stop_or_start);
    SIM_DRAW_FROM(agent_step, a->step, "step", hear_advertisement, hear_advertisement,
                  hear_advertisement, hear_registration, hear_registration, hear_registration,
                  hear_deregistration, hear_announcement, change_queue, change_queue,
                  report_traffic, report_traffic, rare, rare)(a);
    poll_tested_agent(a);
    note_agent_state(a);
}

void sim_calls_to_agent(sim_episode *e)
{
    tested_agent a = {.episode = e};
    configure_tested_agent(&a);
    a.ha = mip6_ha_init(g_malloc(mip6_ha_size()), e->shared, &a.config, 0, 0);
    mip6_ha_start(a.ha, 0);
    poll_tested_agent(&a);
    for (a.peer = 0; a.peer < a.n_peers; a.peer++) {
        a.step = sim_draws_at(sim_draws_for(e->draws, "first advertisement"), a.peer);
        hear_advertisement(&a);
    }
    for (uint32_t i = 0; i < AGENT_STEPS; i++) {
        a.step = sim_draws_at(sim_draws_for(e->draws, "steps"), i);
        pause_agent(&a);
        take_agent_step(&a);
    }
    mip6_ha_free(a.ha);
    g_free(a.ha);
}
