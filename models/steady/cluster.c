/* See cluster.h. The steps follow proto/ha/dhaad.c, place.c and reassign.c.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/steady/cluster.h"

#include "models/config/config_sites.h"
#include "models/config/demand.h"
#include "models/hosts/ha_host.h"
#include "models/hosts/mn_host.h"
#include "models/steady/candidates.h"

typedef struct cluster_member {
    const model_ha_host *host;
    const model_home_agent_config *settings;
    model_server server;
    double bytes, packets;      /* per second */
    uint32_t sessions;
    uint64_t queue_bytes;       /* as in mip6_view */
    uint16_t preference;
    void *state;                /* of the policy; the run's agent has a state of its own */
} cluster_member;

typedef struct cluster_session {
    uint32_t like;
    uint32_t member;            /* MIP6_NOBODY: there is no session, or it has no agent */
} cluster_session;

struct model_cluster {
    const model_places *places;
    const mip6_policy *policy;
    const mip6_ha_tuning *tuning;
    const model_sites *sites;
    const model_node_rate *rates;
    sim_stream *draws;
    int64_t now_ns;             /* from 0 on; not the time of the run */

    uint32_t n;
    cluster_member *members;
    mip6_peer *peers;           /* by member, but see cluster_swap */
    mip6_agent_load *loads;     /* likewise */
    cluster_session *sessions;  /* by node */
    model_candidates *candidates;       /* NULL if the policy reassigns no nodes */

    /* The question that the policy is being asked. */
    uint32_t self;
    uint32_t cells[MIP6_MAX_CANDIDATES];
    mip6_addr care_of[MIP6_MAX_CANDIDATES];
};

/* ---- load -------------------------------------------------------------------------------- */

static double member_reference_bytes(const model_cluster *c, const cluster_member *m)
{
    if (c->tuning->queue_signal != MIP6_SIGNAL_RATE)
        return (double)c->tuning->reference_bytes;
    double bytes = (double)m->server.capacity_bps / 8 * (double)c->tuning->queue_tau_ns / 1e9;
    return bytes > 0 ? bytes : 0x1p55;
}

/* The mean length of an M/D/1 queue (Pollaczek-Khinchine), or the buffer if that is less. */
static double member_queue_packets(const cluster_member *m, double load, double packet_bytes)
{
    double packets = load < 1 ? load + load * load / (2 * (1 - load)) : 1e9;
    if (m->settings->queue_packets > 0)
        packets = MIN(packets, (double)m->settings->queue_packets);
    if (m->settings->queue_bytes > 0)
        packets = MIN(packets, (double)m->settings->queue_bytes / packet_bytes);
    return packets;
}

static void cluster_report(model_cluster *c, uint32_t i)
{
    const mip6_ha_tuning *t = c->tuning;
    cluster_member *m = &c->members[i];
    double reference = member_reference_bytes(c, m), share = 0;
    if (m->bytes > 0 && m->packets > 0 && m->server.capacity_bps > 0) {
        double work = model_server_work(&m->server, m->packets, m->bytes);
        share = work * 8 / (double)m->server.capacity_bps;
    }
    if (share > 0 && t->queue_signal != MIP6_SIGNAL_RATE) {
        double size = m->bytes / m->packets, packets = member_queue_packets(m, share, size);
        share = MAX(packets / (double)t->reference_packets, packets * size / reference);
    }
    share = MIN(share, (double)t->queue_full_scale);
    m->queue_bytes = (uint64_t)(share * reference);
    c->loads[i].queue = (uint32_t)(share * UINT16_MAX);
    c->peers[i].queue = (uint16_t)MIN(c->loads[i].queue, UINT16_MAX);
    c->peers[i].mn_count = (uint16_t)MIN(m->sessions / t->mn_count_unit, UINT16_MAX);
}

static bool member_is_full(const cluster_member *m)
{
    return m->host->config.max_bindings > 0 && m->sessions >= m->host->config.max_bindings;
}

static int64_t member_delay_ns(const model_cluster *c, uint32_t member, uint32_t cell)
{
    const model_sites *s = c->sites;
    return s ? model_sites_delay(s, s->of_cell[cell], s->of_agent[c->members[member].host->index])
             : 0;
}

/* ---- sessions ---------------------------------------------------------------------------- */

static const model_mn_host *cluster_like(const model_cluster *c, uint32_t node)
{
    return &c->places->nodes[c->sessions[node].like];
}

/* As in mip6_candidate. */
static uint64_t cluster_rate(const model_cluster *c, uint32_t node)
{
    const cluster_session *s = &c->sessions[node];
    const model_node_rate *rate = &c->rates[s->like];
    const cluster_member *m = &c->members[s->member];
    if (model_server_work_of_packets(&m->server, m->packets) >
        model_server_work_of_bits(&m->server, m->packets, m->bytes))
        return (uint64_t)model_server_work_of_packets(&m->server, (double)rate->packets);
    return (uint64_t)((double)rate->bytes + (double)rate->packets * (double)m->server.packet_cost);
}

static bool cluster_is_far(const model_cluster *c, uint32_t member, uint32_t cell)
{
    int64_t own_ns = member_delay_ns(c, member, cell);
    for (uint32_t i = 0; own_ns > 0 && i < c->n; i++)
        if (member_delay_ns(c, i, cell) < own_ns)
            return true;
    return false;
}

/* sign: 1 adds the node's session to its agent, -1 subtracts it. */
static void cluster_book(model_cluster *c, uint32_t node, int sign)
{
    const cluster_session *s = &c->sessions[node];
    cluster_member *m = &c->members[s->member];
    m->bytes += sign * (double)c->rates[s->like].bytes;
    m->packets += sign * (double)c->rates[s->like].packets;
    m->sessions += (uint32_t)sign;
    c->peers[s->member].blocked = mip6_policy_places(c->policy) && member_is_full(m);
    cluster_report(c, s->member);
}

static void cluster_bind(model_cluster *c, uint32_t node, uint32_t member)
{
    const model_mn_host *like = cluster_like(c, node);
    c->sessions[node].member = member;
    cluster_book(c, node, 1);
    if (c->candidates && like->follows_switch)
        model_candidates_add(c->candidates, node, member, cluster_rate(c, node),
                             cluster_is_far(c, member, like->cell));
}

void model_cluster_depart(model_cluster *c, uint32_t node)
{
    if (c->sessions[node].member == MIP6_NOBODY)
        return;
    cluster_book(c, node, -1);
    c->sessions[node].member = MIP6_NOBODY;
    if (c->candidates)
        model_candidates_remove(c->candidates, node);
}

const mip6_addr *model_cluster_agent(const model_cluster *c, uint32_t node)
{
    uint32_t member = c->sessions[node].member;
    return member == MIP6_NOBODY ? NULL : model_ha_host_address(c->members[member].host);
}

/* ---- the policy's view ------------------------------------------------------------------- */

/* Exchanges the entries of the asking member and the last one. Between two calls the first n - 1
 * entries are its peers, in an order that is the same for each of its questions. */
static void cluster_swap(model_cluster *c)
{
    uint32_t last = c->n - 1;
    mip6_peer peer = c->peers[c->self];
    mip6_agent_load load = c->loads[c->self];
    c->peers[c->self] = c->peers[last];
    c->loads[c->self] = c->loads[last];
    c->peers[last] = peer;
    c->loads[last] = load;
}

/* agent: the index of a peer, or MIP6_SELF. */
static uint32_t cluster_member_of(const model_cluster *c, uint32_t agent)
{
    return agent == MIP6_SELF ? c->self : agent == c->self ? c->n - 1 : agent;
}

static uint64_t cluster_view_draw(const mip6_view *view)
{
    const model_cluster *c = view->random_state;
    return sim_stream_u64(c->draws);
}

static int64_t cluster_view_delay_ns(const mip6_view *view, uint32_t node, uint32_t agent)
{
    const model_cluster *c = view->random_state;
    return member_delay_ns(c, cluster_member_of(c, agent), c->cells[node]);
}

/* Begins a question of `member`. End it with cluster_swap. */
static mip6_view cluster_view(model_cluster *c, uint32_t member, int64_t now_ns)
{
    const mip6_ha_tuning *t = c->tuning;
    const cluster_member *m = &c->members[member];
    const mip6_peer *own = &c->peers[c->n - 1];
    uint32_t most_kbps = 0;
    for (uint32_t i = 0; i < c->n; i++) {
        c->peers[i].reported_at_ns = now_ns;
        most_kbps = MAX(most_kbps, c->peers[i].capacity_kbps);
    }
    c->self = member;
    cluster_swap(c);
    return (mip6_view){
        .now_ns = now_ns, .self = own->address, .queue = own->queue, .mn_count = own->mn_count,
        .capacity_kbps = own->capacity_kbps, .load = c->loads[c->n - 1],
        .queue_bytes = m->queue_bytes, .light = (uint16_t)(t->light_ppm * UINT16_MAX / 1000000),
        .light_bytes = (uint64_t)(member_reference_bytes(c, m) * (double)t->light_ppm / 1e6),
        .queue_tau_ns = t->queue_signal == MIP6_SIGNAL_INSTANTANEOUS ? 0 : t->queue_tau_ns,
        .queue_is_rate = t->queue_signal == MIP6_SIGNAL_RATE,
        .mn_count_unit = (uint32_t)t->mn_count_unit, .most_capacity_kbps = most_kbps,
        .n_peers = c->n - 1, .peers = c->peers, .loads = c->loads,
        .config = c->places->run->policy_config, .state = m->state,
        .random64 = cluster_view_draw, .random_state = c,
        .delay_ns = c->sites ? cluster_view_delay_ns : NULL};
}

/* The node becomes the i-th one of the next question. */
static void cluster_locate(model_cluster *c, uint32_t i, uint32_t node)
{
    c->cells[i] = cluster_like(c, node)->cell;
    c->care_of[i] = model_mn_care_of(&c->places->nodes[node], c->cells[i]);
}

/* The run's agents report a policy's invalid choices, so here they are only ignored. */
static bool cluster_may_choose(const mip6_view *view, uint32_t peer)
{
    return peer < view->n_peers && view->peers[peer].has_load && !view->peers[peer].blocked;
}

/* ---- arrivals ---------------------------------------------------------------------------- */

/* The first agent in a DHAAD reply: by preference, then by delay, then at random. */
static uint32_t cluster_discover(model_cluster *c, uint32_t cell, bool skips_full)
{
    uint32_t best[MIP6_HA_MAX_PEERS + 1], n = 0;
    int64_t best_rank = INT64_MIN;
    for (uint32_t i = 0; i < c->n; i++) {
        int64_t rank = ((int64_t)c->members[i].preference << 44) - member_delay_ns(c, i, cell);
        if (rank < best_rank || (skips_full && member_is_full(&c->members[i])))
            continue;
        n = rank > best_rank ? 0 : n;
        best_rank = rank;
        best[n++] = i;
    }
    return n == 0 ? MIP6_NOBODY : best[n == 1 ? 0 : sim_below(sim_stream_u64(c->draws), n)];
}

static uint32_t cluster_least_loaded(const mip6_view *view)
{
    uint32_t best = MIP6_SELF;
    for (uint32_t i = 0; i < view->n_peers; i++)
        if (cluster_may_choose(view, i) &&
            (best == MIP6_SELF || mip6_view_compare(view, i, best) < 0))
            best = i;
    return best;
}

/* Where `member` sends a first Binding Update; may be that member itself. */
static uint32_t cluster_redirect(model_cluster *c, uint32_t member, uint32_t node)
{
    bool blocked = c->peers[member].blocked;
    cluster_locate(c, 0, node);
    mip6_view view = cluster_view(c, member, c->now_ns);
    view.registering = model_mn_home(&c->places->nodes[node]);
    view.care_of = c->care_of;
    view.blocked = blocked;
    uint32_t agent;
    if (blocked) {
        agent = c->policy->place(&view);
    } else {
        mip6_choice choice = c->policy->first_bu(&view);
        agent = choice.branch == MIP6_BRANCH_NONE ? MIP6_SELF : choice.peer;
    }
    if (!cluster_may_choose(&view, agent))
        agent = blocked ? cluster_least_loaded(&view) : MIP6_SELF;
    cluster_swap(c);
    return cluster_member_of(c, agent);
}

void model_cluster_arrive(model_cluster *c, uint32_t node, uint32_t like)
{
    const model_mn_host *host = &c->places->nodes[like];
    c->sessions[node].like = like;
    uint32_t member = cluster_discover(c, host->cell, false);
    if (member != MIP6_NOBODY && c->policy->first_bu && host->follows_redirect &&
        !c->members[member].settings->legacy)
        member = cluster_redirect(c, member, node);
    if (member != MIP6_NOBODY && member_is_full(&c->members[member]))
        member = cluster_discover(c, host->cell, true);
    if (member != MIP6_NOBODY)
        cluster_bind(c, node, member);
}

/* ---- time -------------------------------------------------------------------------------- */

/* Returns false if the policy has looked at the candidates and moves none. */
static bool cluster_look(model_cluster *c, uint32_t member, int64_t now_ns)
{
    uint32_t nodes[MIP6_MAX_CANDIDATES];
    mip6_candidate candidates[MIP6_MAX_CANDIDATES];
    mip6_view view = cluster_view(c, member, now_ns);
    mip6_choice choice = {.branch = MIP6_BRANCH_NONE};
    bool looks = !c->policy->may_move || c->policy->may_move(&view);
    view.n_candidates = looks ? model_candidates_collect(c->candidates, member, nodes) : 0;
    view.candidates = candidates;
    view.care_of = c->care_of;
    for (uint32_t i = 0; i < view.n_candidates; i++) {
        cluster_locate(c, i, nodes[i]);
        candidates[i] = (mip6_candidate){.home = *model_mn_home(&c->places->nodes[nodes[i]]),
                                         .rate = cluster_rate(c, nodes[i])};
    }
    if (view.n_candidates > 0)
        choice = c->policy->look(&view);
    bool moves = choice.branch != MIP6_BRANCH_NONE && choice.candidate < view.n_candidates &&
                 cluster_may_choose(&view, choice.peer);
    cluster_swap(c);
    if (!moves || member_is_full(&c->members[cluster_member_of(c, choice.peer)]))
        return !looks;
    model_cluster_depart(c, nodes[choice.candidate]);
    cluster_bind(c, nodes[choice.candidate], cluster_member_of(c, choice.peer));
    return true;
}

/* An adaptive limit has reached its largest value, because all switches are answered. */
static uint32_t cluster_switches(const mip6_ha_tuning *t, int64_t ns, uint32_t most)
{
    if (t->rate_limit == MIP6_RATE_UNLIMITED)
        return most;
    int64_t per_s = t->rate_limit == MIP6_RATE_ADAPTIVE ? MAX(t->rate_per_s, t->rate_max_per_s)
                                                        : t->rate_per_s;
    return (uint32_t)MIN((double)per_s * (double)ns / 1e9, most);
}

void model_cluster_advance(model_cluster *c, int64_t ns, uint32_t most)
{
    uint32_t switches = c->candidates ? cluster_switches(c->tuning, ns, most) : 0;
    for (uint32_t i = 0; i < c->n; i++) {
        cluster_member *m = &c->members[i];
        if (m->settings->legacy)
            continue;
        for (uint32_t k = 0; k < switches; k++)
            if (!cluster_look(c, i, c->now_ns + ns / switches * k))
                break;
        if (!c->policy->preference)
            continue;
        mip6_view view = cluster_view(c, i, c->now_ns + ns);
        m->preference = c->policy->preference(&view, (uint16_t)m->settings->preference);
        cluster_swap(c);
    }
    c->now_ns += ns;
}

/* ---- creation ---------------------------------------------------------------------------- */

static void cluster_join(model_cluster *c, const model_ha_host *host)
{
    const model_settings *s = c->places->run->settings;
    const model_home_agent_config *own = &s->agents[host->index].own;
    c->members[c->n] = (cluster_member){
        .host = host, .settings = own, .server = model_settings_server(s, own),
        .preference = (uint16_t)own->preference, .state = g_malloc0(c->policy->state_size)};
    c->peers[c->n++] = (mip6_peer){
        .address = *model_ha_host_address(host),
        .has_load = c->policy->advertises_load && !own->legacy,
        .capacity_kbps = c->tuning->advertise_capacity ? host->config.capacity_kbps : 0};
}

model_cluster *model_cluster_new(const model_places *places, const model_node_rate *rates,
                                 sim_stream *draws)
{
    const model_run *run = places->run;
    model_cluster *c = g_new(model_cluster, 1);
    *c = (model_cluster){
        .places = places, .policy = run->settings->policy_class->policy, .tuning = &run->tuning,
        .sites = run->settings->sites, .rates = rates, .draws = draws,
        .members = g_new(cluster_member, places->n_agents),
        .peers = g_new(mip6_peer, places->n_agents),
        .loads = g_new0(mip6_agent_load, places->n_agents),
        .sessions = g_new(cluster_session, places->n_nodes)};
    for (uint32_t i = 0; i < places->n_agents; i++)
        if (model_agent_in_service(&run->settings->agents[i], run->start_ns))
            cluster_join(c, &places->agents[i]);
    g_assert(c->n <= MIP6_HA_MAX_PEERS + 1);
    for (uint32_t i = 0; i < places->n_nodes; i++)
        c->sessions[i] = (cluster_session){i, MIP6_NOBODY};
    if (c->policy->look)
        c->candidates = model_candidates_new(places->n_nodes, c->n,
                                             run->tuning.candidates == MIP6_CANDIDATES_BY_RATE);
    return c;
}

void model_cluster_free(model_cluster *c)
{
    if (!c)
        return;
    for (uint32_t i = 0; i < c->n; i++)
        g_free(c->members[i].state);
    model_candidates_free(c->candidates);
    g_free(c->members);
    g_free(c->peers);
    g_free(c->loads);
    g_free(c->sessions);
    g_free(c);
}
