/* See spy.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/regress/spy.h"

enum { SHOWN_PEERS = 12 };      /* a very long list would take most of the test's time */

static void note_estimates(const sim_episode *e, const mip6_view *view, uint32_t agent)
{
    sim_episode_note(e, mip6_view_nodes(view, agent));
    for (unsigned how = 0; how <= (MIP6_LOAD_PROJECTED | MIP6_LOAD_AS_REPORTED); how++)
        sim_episode_note(e, mip6_view_load(view, agent, how));
    if (view->care_of)
        sim_episode_note(e, (uint64_t)mip6_view_delay_ns(view, 0, agent));
}

static void note_seen_peer(const sim_episode *e, const mip6_view *view, uint32_t i)
{
    const mip6_peer *p = &view->peers[i];
    /* The bounds need not be tight, so only their validity counts. */
    SIM_EPISODE_NOTE(e, p->has_load, p->mn_count >= view->least_mn_count,
                     p->capacity_kbps <= view->most_capacity_kbps, p->capacity_kbps,
                     mip6_get64(p->address.b + 8), p->unanswered, p->blocked);
    if (!p->has_load)
        return;
    SIM_EPISODE_NOTE(e, (uint64_t)p->reported_at_ns, p->sent_rate, p->sent_count, p->queue,
                     p->mn_count, view->loads[i].queue, view->loads[i].moved_rate,
                     mip6_view_compare(view, i, MIP6_SELF) < 0);
    note_estimates(e, view, i);
}

/* Note a view, and return a copy of it for the episode's policy. */
static mip6_view passed_on(const sim_episode *e, const mip6_view *view)
{
    SIM_EPISODE_NOTE(e, (uint64_t)view->now_ns, view->queue, view->light, view->mn_count,
                     view->capacity_kbps, view->queue_bytes, view->light_bytes,
                     (uint64_t)view->queue_tau_ns, view->queue_is_rate, view->mn_count_unit,
                     view->n_peers, view->load.queue, view->load.moved_rate, view->blocked);
    note_estimates(e, view, MIP6_SELF);
    for (uint32_t i = 0; i < MIN(view->n_peers, SHOWN_PEERS); i++)
        note_seen_peer(e, view, i);
    for (uint32_t i = 0; i < view->n_candidates; i++)
        SIM_EPISODE_NOTE(e, mip6_get64(view->candidates[i].home.b + 8), view->candidates[i].rate,
                         (uint64_t)view->candidates[i].since_ns, mip6_get64(view->care_of[i].b));
    mip6_view copy = *view;
    copy.config = e->settings;
    return copy;
}

static bool chooses_at_random(const sim_spy *spy, const mip6_view *view)
{
    return spy->is_erratic && mip6_view_below(view, 2) == 0;
}

/* Each member may be out of its range. */
static mip6_choice random_choice(const mip6_view *view)
{
    const sim_draws d = {view->random64(view)};
    enum { NO_SUCH_BRANCH = 100 };
    int branch = SIM_DRAW_FROM(int, d, "branch", MIP6_BRANCH_NONE, MIP6_BRANCH_QUOTA,
                               MIP6_BRANCH_QUOTA, MIP6_BRANCH_NEARER, MIP6_BRANCH_THRESHOLD,
                               NO_SUCH_BRANCH);
    return (mip6_choice){.branch = (mip6_branch)branch,
                         .peer = sim_draw_below(d, "peer", view->n_peers + 1),
                         .candidate = sim_draw_below(d, "candidate", view->n_candidates + 2)};
}

static mip6_choice spy_look(const mip6_view *view)
{
    const sim_spy *spy = view->config;
    const mip6_view seen = passed_on(spy->episode, view);
    return chooses_at_random(spy, view) ? random_choice(view) : spy->episode->policy->look(&seen);
}

static bool spy_may_move(const mip6_view *view)
{
    const sim_spy *spy = view->config;
    mip6_view seen = *view;
    seen.config = spy->episode->settings;
    return spy->episode->policy->may_move(&seen);
}

static mip6_choice spy_first_bu(const mip6_view *view)
{
    const sim_spy *spy = view->config;
    const mip6_view seen = passed_on(spy->episode, view);
    return chooses_at_random(spy, view) ? random_choice(view)
                                        : spy->episode->policy->first_bu(&seen);
}

static uint32_t spy_place(const mip6_view *view)
{
    const sim_spy *spy = view->config;
    const mip6_view seen = passed_on(spy->episode, view);
    if (!chooses_at_random(spy, view))
        return spy->episode->policy->place(&seen);
    /* MIP6_NOBODY and MIP6_SELF are the two numbers before 0, modulo 2^32. */
    return MIP6_NOBODY + mip6_view_below(view, view->n_peers + 3);
}

static uint16_t spy_preference(const mip6_view *view, uint16_t configured)
{
    const sim_spy *spy = view->config;
    const mip6_view seen = passed_on(spy->episode, view);
    return spy->episode->policy->preference(&seen, configured);
}

sim_spy sim_spy_on(const sim_episode *e)
{
    const mip6_policy *real = e->policy;
    return (sim_spy){
        .episode = e, .is_erratic = sim_draw_one_in(e->draws, "erratic", 2),
        .policy = {.abi = MIP6_POLICY_ABI, .name = real->name, .state_size = real->state_size,
                   .advertises_load = real->advertises_load,
                   .look = real->look ? spy_look : NULL,
                   .may_move = real->may_move ? spy_may_move : NULL,
                   .first_bu = real->first_bu ? spy_first_bu : NULL,
                   .preference = real->preference ? spy_preference : NULL,
                   .place = mip6_policy_places(real) ? spy_place : NULL}};
}
