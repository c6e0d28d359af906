/* The call test of policies: their functions get random views. Values come from small sets, so that
 * agents tie, and loads meet thresholds exactly. Each view keeps the promises of mip6_policy.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/regress/calls_private.h"

enum { VIEWS = 64, MOST_PEERS = 11 };

typedef struct drawn_view {
    mip6_view view;
    mip6_peer peers[MOST_PEERS];
    mip6_agent_load loads[MOST_PEERS];
    mip6_candidate candidates[MIP6_MAX_CANDIDATES];
    mip6_addr care_of[MIP6_MAX_CANDIDATES];
    sim_draws constant;         /* what holds for the whole episode */
    sim_draws current;          /* loads and nodes; they may hold for several views */
    sim_draws for_policy;
    uint64_t n_draws;           /* that the policy has taken */
} drawn_view;

/* ---- agents --------------------------------------------------------------------------------- */

/* The draws for one property of an agent. Agents that get the common draws tie in that property. */
static sim_draws property_draws(const drawn_view *v, sim_draws draws, uint32_t agent,
                                const char *property)
{
    uint32_t variety = SIM_DRAW_FROM(uint32_t, v->constant, property, 0, 1, 2, 4, 4);
    sim_draws own = sim_draws_at(draws, agent);
    return sim_draw_below(own, property, 4) < variety ? own : draws;
}

/* Small capacities make rates in bytes per second small, and therefore often equal. */
static uint32_t drawn_capacity(const drawn_view *v, uint32_t agent)
{
    sim_draws d = property_draws(v, v->constant, agent, "capacities");
    uint32_t unit = SIM_DRAW_FROM(uint32_t, v->constant, "unit", 1, 1, 1, 8, 500, 20000000);
    return sim_draw_one_in(d, "no capacity", 12) ? 0 : unit * (1 + sim_draw_below(d, "size", 3));
}

static uint32_t drawn_load(const drawn_view *v, sim_draws draws, uint32_t agent)
{
    sim_draws d = property_draws(v, draws, agent, "loads");
    uint32_t light = v->view.light, twentieths = sim_draw_below(d, "twentieths", 25);
    uint32_t step = twentieths * UINT16_MAX / 20, any = sim_draw_below(d, "any", 90000);
    uint32_t above_light = light + sim_draw_below(d, "above", 40);
    return SIM_DRAW_FROM(uint32_t, d, "load", 0, 1, light - (light > 0), light, above_light,
                         above_light, step, step, step + 1, any, any, any);
}

static uint16_t drawn_count(const drawn_view *v, uint32_t agent)
{
    sim_draws d = property_draws(v, v->current, agent, "counts");
    uint32_t least = SIM_DRAW_FROM(uint32_t, v->constant, "least count", 0, 0, 0, 18, 5000);
    return (uint16_t)(least + sim_draw_below(d, "count", 7));
}

/* A node's rate in bytes per second, up to half of what this agent can forward. */
static uint64_t drawn_rate(const drawn_view *v, sim_draws d)
{
    uint64_t unit = MAX(v->view.capacity_kbps, 1);
    return sim_draw_below(d, "rate", SIM_DRAW_FROM(uint32_t, d, "largest rate", 3, 20, 63)) * unit;
}

static mip6_agent_load drawn_agent_load(const drawn_view *v, uint32_t agent)
{
    sim_draws d = sim_draws_at(v->current, agent);
    return (mip6_agent_load){.queue = drawn_load(v, v->current, agent),
                             .moved_rate = sim_draw_one_in(d, "moved", 4) ? drawn_rate(v, d) : 0};
}

static void draw_peer(drawn_view *v, uint32_t i)
{
    sim_draws d = sim_draws_at(v->current, i);
    uint32_t sent = SIM_DRAW_FROM(uint32_t, d, "sent", 0, 0, 0, 0, 1, 2);
    bool blocked = sim_draw_one_in(d, "blocked", 8);
    v->loads[i] = drawn_agent_load(v, i);
    v->peers[i] = (mip6_peer){
        .address = sim_episode_agent_address(1 + (i + 3) % MOST_PEERS),
        .reported_at_ns = v->view.now_ns - sim_episode_pause_ns(d),
        .sent_count = sent, .sent_rate = sent * drawn_rate(v, d),
        .capacity_kbps = drawn_capacity(v, i), .mn_count = drawn_count(v, i),
        .queue = (uint16_t)MIN(v->loads[i].queue, UINT16_MAX),
        .has_load = !sim_draw_one_in(d, "silent", 8), .blocked = blocked, .unanswered = blocked};
    v->view.least_mn_count = MIN(v->view.least_mn_count, v->peers[i].mn_count);
    v->view.most_capacity_kbps = MAX(v->view.most_capacity_kbps, v->peers[i].capacity_kbps);
}

static void draw_agents(drawn_view *v)
{
    mip6_view *view = &v->view;
    view->load = drawn_agent_load(v, MIP6_SELF);
    view->queue = (uint16_t)MIN(view->load.queue, UINT16_MAX);
    view->queue_bytes = view->light ? view->load.queue * view->light_bytes / view->light : 0;
    view->mn_count = drawn_count(v, MIP6_SELF);
    view->least_mn_count = UINT16_MAX;
    view->most_capacity_kbps = 0;
    for (uint32_t i = 0; i < view->n_peers; i++)
        draw_peer(v, i);
}

static void draw_candidates(drawn_view *v)
{
    int64_t tau_ns = v->view.queue_tau_ns;
    v->view.n_candidates = SIM_DRAW_FROM(uint32_t, v->current, "candidates", 1, 2, 3, 6, 16);
    v->view.candidates = v->candidates;
    for (uint32_t i = 0; i < v->view.n_candidates; i++) {
        sim_draws d = sim_draws_at(sim_draws_for(v->current, "candidate"), i);
        int64_t age_ns = SIM_DRAW_FROM(int64_t, d, "age", 0, 1, tau_ns / 2, tau_ns * 3 / 5, tau_ns,
                                       tau_ns, tau_ns, 5 * tau_ns);
        v->candidates[i] = (mip6_candidate){.home = sim_episode_home_address(i),
                                            .rate = drawn_rate(v, d),
                                            .since_ns = v->view.now_ns - age_ns};
    }
}

/* ---- the view's functions ------------------------------------------------------------------- */

static uint64_t drawn_random64(const mip6_view *view)
{
    drawn_view *v = view->random_state;
    return sim_draws_at(v->for_policy, v->n_draws++).bits;
}

static int64_t drawn_delay_ns(const mip6_view *view, uint32_t node, uint32_t agent)
{
    const drawn_view *v = view->random_state;
    sim_draws d = property_draws(v, sim_draws_at(v->current, node), agent, "delays");
    return SIM_DRAW_FROM(int64_t, d, "delay", 0, 1, MIP6_MS_NS, 2 * MIP6_MS_NS);
}

static uint64_t drawn_nodes(const mip6_view *view, uint32_t agent)
{
    const drawn_view *v = view->random_state;
    uint32_t quarters = sim_draw_below(sim_draws_at(v->current, agent), "quarters", 4);
    return drawn_count(v, agent) * MIP6_ONE_NODE + quarters * MIP6_ONE_NODE / 4;
}

static uint32_t drawn_load_of(const mip6_view *view, uint32_t agent, unsigned how)
{
    const drawn_view *v = view->random_state;
    sim_draws corrected = sim_draws_at(sim_draws_for(v->current, "corrected"), how);
    uint32_t load = agent == MIP6_SELF ? view->load.queue : view->loads[agent].queue;
    if (how == 0 || sim_draw_one_in(corrected, "unchanged", 2))
        return load;
    bool doubles = sim_draw_one_in(corrected, "doubled", 3);
    return doubles ? 2 * load + 1 : drawn_load(v, corrected, agent);
}

/* ---- an episode ----------------------------------------------------------------------------- */

static void draw_constants(drawn_view *v, const sim_episode *e)
{
    sim_draws d = v->constant = e->draws;
    bool estimates = mip6_policy_places(e->policy) && !sim_draw_one_in(d, "no estimates", 4);
    bool averaged = e->tuning.queue_signal != MIP6_SIGNAL_INSTANTANEOUS;
    v->view = (mip6_view){
        .self = sim_episode_agent_address(SIM_DRAW_FROM(uint32_t, d, "self", 0, 100)),
        .light = (uint16_t)(e->tuning.light_ppm * UINT16_MAX / 1000000),
        .capacity_kbps = drawn_capacity(v, MIP6_SELF),
        .queue_tau_ns = averaged ? e->tuning.queue_tau_ns : 0,
        .queue_is_rate = e->tuning.queue_signal == MIP6_SIGNAL_RATE,
        .mn_count_unit = (uint32_t)e->tuning.mn_count_unit,
        .n_peers = SIM_DRAW_FROM(uint32_t, d, "peers", 0, 1, 1, 2, 2, 3, 3, 4, 6, MOST_PEERS),
        .peers = v->peers, .loads = v->loads, .care_of = v->care_of,
        .config = e->settings, .state = g_malloc0(e->policy->state_size),
        .random64 = drawn_random64, .random_state = v,
        .delay_ns = sim_draw_one_in(d, "no delays", 3) ? NULL : drawn_delay_ns,
        .nodes = estimates ? drawn_nodes : NULL, .load_of = estimates ? drawn_load_of : NULL};
    uint64_t light = v->view.light;
    v->view.light_bytes = SIM_DRAW_FROM(uint64_t, d, "light bytes", 0, 1, 50, 1000, light, light);
}

/* may_move only saves time, so its result counts only by its effect on the choice. */
static void call_look(const sim_episode *e, drawn_view *v)
{
    mip6_choice choice = {.branch = MIP6_BRANCH_NONE};
    if (!e->policy->may_move || e->policy->may_move(&v->view)) {
        draw_candidates(v);
        choice = e->policy->look(&v->view);
    }
    sim_episode_note_choice(e, choice, true);
    v->view.n_candidates = 0;
    v->view.candidates = NULL;
}

static void call_policy(const sim_episode *e, drawn_view *v)
{
    const mip6_policy *policy = e->policy;
    const mip6_addr home = sim_episode_home_address(0);
    if (policy->look)
        call_look(e, v);
    if (policy->preference)
        sim_episode_note(e, policy->preference(&v->view, 7));
    v->view.registering = &home;
    if (policy->first_bu)
        sim_episode_note_choice(e, policy->first_bu(&v->view), false);
    v->view.blocked = sim_draw_one_in(v->for_policy, "full", 3);
    if (mip6_policy_places(policy))
        sim_episode_note(e, policy->place(&v->view));
    v->view.blocked = false;
    v->view.registering = NULL;
    sim_episode_note(e, v->n_draws);
}

void sim_calls_to_policy(sim_episode *e)
{
    drawn_view v = {0};
    draw_constants(&v, e);
    /* Loads that last let a policy's averages settle. */
    uint32_t lasts = SIM_DRAW_FROM(uint32_t, e->draws, "loads last", 1, 1, 2, 8, 48);
    int64_t pace = SIM_DRAW_FROM(int64_t, e->draws, "pace", 1, 1, 4, 40);
    for (uint32_t i = 0; i < VIEWS; i++) {
        v.for_policy = sim_draws_at(e->draws, i);
        v.view.now_ns += pace * sim_episode_pause_ns(v.for_policy);
        if (i % lasts == 0) {
            v.current = sim_draws_for(v.for_policy, "current");
            draw_agents(&v);
        }
        call_policy(e, &v);
    }
    g_free(v.view.state);
}
