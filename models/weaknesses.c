/* See weaknesses.h. The thresholds separate the scenarios that were outside the tolerances of
 * tests/validation from most of those that were not. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/weaknesses.h"

#include <math.h>

#include "models/config/config_nodes.h"
#include "models/config/config_scale.h"
#include "models/config/config_sites.h"
#include "models/config/config_system.h"
#include "models/config/start.h"
#include "models/config/support.h"
#include "models/config/support_conditions.h"
#include "models/fluid/fluid.h"
#include "models/hosts/ha_host.h"

static bool is_redundancy_message(unsigned message)
{
    return message == MIP6_MSG_VRRP || (message >= MIP6_MSG_PEER_HELLO && message < MIP6_MSG_IKE);
}

static void count_dropped_message(model_dropped_signalling *dropped, unsigned message)
{
    dropped->updates += message == MIP6_MSG_BU;
    dropped->acknowledgements += message == MIP6_MSG_BA;
    dropped->redundancy += is_redundancy_message(message);
}

static void count_early_drops(model_weaknesses *counts, const sim_packet *batch, int64_t warm_up_ns)
{
    const int64_t step_ns = batch->past_us * INT64_C(1000);
    if (batch->created_ns < warm_up_ns || batch->created_ns - step_ns >= warm_up_ns)
        return;
    counts->dropped_early += batch->count;
    counts->early_steps_ns += batch->count * (double)step_ns;
}

void model_weaknesses_lost(model_weaknesses *counts, const sim_packet *packet, unsigned cause,
                           int64_t warm_up_ns)
{
    if (cause != MODEL_CAUSE_QUEUE_FULL && cause != MODEL_CAUSE_LINK_FULL)
        return;
    if (packet->flow != SIM_NO_FLOW) {
        *(cause == MODEL_CAUSE_QUEUE_FULL ? &counts->dropped_at_agents
                                          : &counts->dropped_at_links) += packet->count;
        count_early_drops(counts, packet, warm_up_ns);
        return;
    }
    count_dropped_message(&counts->signalling, packet->message);
}

size_t model_weaknesses_pairs(const model_settings *s)
{
    const bool is_needed = s->policy_class->policy->look &&
                           (model_is_approximated(s, MODEL_SAMPLE) || model_start_is_steady(s));
    return is_needed ? (size_t)s->n_agents * s->n_agents : 0;
}

void model_weaknesses_traced(model_weaknesses *counts, const model_places *places,
                             const model_traced *traced)
{
    const mip6_trace *trace = traced->trace;
    const size_t n = places->run->settings->n_agents, from = traced->agent;
    if (!counts->net_reassignments || trace->kind != MIP6_TRACE_DECISION || from >= n ||
        trace->decision->repeated || trace->decision->branch == MIP6_BRANCH_FIRST_BU)
        return;
    for (size_t to = 0; to < n; to++)
        if (mip6_addr_equal(&trace->peer, model_ha_host_address(&places->agents[to]))) {
            counts->net_reassignments[from * n + to]++;
            counts->net_reassignments[to * n + from]--;
        }
}

/* Have full queues spoilt more than this share of the registrations? A few dropped messages of a
 * redundancy protocol suffice, since three in a row cause a failover. */
static bool spoils_signalling(const model_weaknesses *counts, double share)
{
    enum { FEW_MESSAGES = 3, FEW_REGISTRATIONS = 10 };
    const model_dropped_signalling *dropped = &counts->signalling;
    const uint64_t spoilt = dropped->updates + dropped->acknowledgements;
    return dropped->redundancy >= FEW_MESSAGES ||
           (spoilt >= FEW_REGISTRATIONS &&
            (double)spoilt > share * (double)(counts->updates + dropped->updates));
}

static bool exceeds_share_of_traffic(uint64_t packets, const model_places *places, double share)
{
    return (double)packets > share * (double)places->net->measured.sent;
}

static double measured_seconds(const model_places *places)
{
    return (double)(sim_now(places->net->engine) - places->net->warm_up_ns) / 1e9;
}

static bool has_links_in_series(const model_settings *s)
{
    bool has_backhaul = false;
    for (uint32_t i = 0; s->sites && i < s->sites->n; i++)
        has_backhaul |= model_site(s->sites, i)->backhaul.rate_bps > 0;
    return (s->home_link->rate_bps > 0) + (s->correspondents->link.rate_bps > 0) +
           (s->access->link.rate_bps > 0) + has_backhaul >= 2;
}

static bool has_mixed_packet_sizes(const model_settings *s)
{
    const model_traffic_settings *first = model_settings_traffic(s, 0)->base;
    const sim_section *other;
    for (size_t i = 1; (other = model_settings_traffic(s, i)); i++)
        if (((const model_traffic_settings *)other->base)->packet_bytes != first->packet_bytes)
            return true;
    return false;
}

/* A cost per packet matters only if the packets differ in size. */
static bool has_packet_limit_with_byte_buffer(const model_places *places)
{
    const bool is_mixed = has_mixed_packet_sizes(places->run->settings);
    bool any = false;
    for (uint32_t i = 0; i < places->n_agents; i++) {
        const model_ha_queue_config *c = &places->agents[i].queue_config;
        any |= c->limit_bytes > 0 &&
               (places->agents[i].queue.by_packets || (is_mixed && c->per_packet_ns > 0));
    }
    return any;
}

/* A section is packet-level in effect if its batches have only one packet. Probes are too light to
 * displace other traffic. */
static bool mixes_packets_with_fluid(const model_settings *s)
{
    bool has_packets = false, has_fluid = false;
    const sim_section *traffic;
    for (size_t i = 0; (traffic = model_settings_traffic(s, i)); i++) {
        const model_traffic_settings *t = traffic->base;
        const bool is_fluid = t->step_ns > 0 && model_fluid_largest_batch(s, t) > 1;
        has_fluid |= is_fluid;
        has_packets |= !is_fluid && !t->probe;
    }
    return has_packets && has_fluid;
}

static bool has_fragments(const model_settings *s)
{
    const sim_section *traffic;
    bool any = false;
    for (size_t i = 0; (traffic = model_settings_traffic(s, i)); i++)
        any |= ((const model_traffic_settings *)traffic->base)->packet_bytes >
               model_settings_inner_mtu(s);
    return any;
}

/* A batch gets the loss of the preceding step, so the first measured batches get loss of the
 * warm-up. That is an error only if they lose more than the run does on average. */
static bool inherits_loss_of_warm_up(const model_weaknesses *counts, const model_places *places)
{
    static const double SHARE_OF_LOSS = 0.2, NEGLIGIBLE_LOSS = 0.001;
    if (counts->dropped_early == 0)
        return false;
    const double dropped = (double)(counts->dropped_at_agents + counts->dropped_at_links);
    const double early = (double)counts->dropped_early, step_ns = counts->early_steps_ns / early;
    const double measured_ns = (double)(sim_now(places->net->engine) - places->net->warm_up_ns);
    const double excess = early - dropped * step_ns / measured_ns;
    return excess > SHARE_OF_LOSS * dropped &&
           excess > NEGLIGIBLE_LOSS * (double)places->net->measured.sent;
}

/* Packets for a node without an agent wait for seconds while the router resolves its address. How
 * many are delivered in the end depends on the node's packet rate, which a bundle multiplies. */
static bool has_slow_sessions_without_agent(const model_weaknesses *counts,
                                            const model_places *places, double share)
{
    const model_settings *s = places->run->settings;
    const model_flow_totals *totals = &places->net->measured;
    const double seconds = measured_seconds(places);
    const uint64_t dropped = counts->dropped_at_agents + counts->dropped_at_links;
    bool can_lack_agent = s->n_failures > 0;
    for (uint32_t i = 0; i < s->n_agents; i++)
        can_lack_agent |= s->agents[i].own.max_bindings > 0;
    return can_lack_agent && (double)totals->sent < seconds * model_nodes_present(s->config) &&
           exceeds_share_of_traffic(totals->lost - MIN(totals->lost, dropped), places, share);
}

/* The relative standard deviation that a sample adds to the load of an agent, if sessions are
 * placed at random. */
static double deviation_of_sample(const model_settings *s)
{
    const double sessions = model_nodes_simulated(s->config) / s->n_agents;
    return sqrt((1 - 1 / (double)s->mobile_nodes->scale) / sessions);
}

/* At full load, a normal deviation loses 0.4 times as much of the traffic on average. It does not
 * explain an agent that was several deviations above its capacity, however short the time. */
static bool sample_explains_loss(const model_weaknesses *counts, const model_places *places)
{
    static const double NEGLIGIBLE_LOSS = 0.001, MEAN_EXCESS = 0.4, MOST_DEVIATIONS = 4;
    const double deviation = deviation_of_sample(places->run->settings);
    const double most = MEAN_EXCESS * deviation;
    return counts->worst_overload < 1 + MOST_DEVIATIONS * deviation &&
           exceeds_share_of_traffic(counts->dropped_at_agents, places, NEGLIGIBLE_LOSS) &&
           !exceeds_share_of_traffic(counts->dropped_at_agents, places, most);
}

static bool sample_distorts_balance(const model_settings *s)
{
    static const double MOST_DEVIATION = 0.04;
    return s->n_agents > 1 && deviation_of_sample(s) > MOST_DEVIATION && !model_policy_evens_out(s);
}

/* Near their session limits, agents can balance only by exchanging heavy sessions for light ones.
 * The bundles of a sample differ less than sessions do. */
static bool sample_hinders_reassignment(const model_settings *s)
{
    static const double NEARLY_FULL = 0.8;
    double bindings = 0;
    for (const model_agent_settings *a = s->agents; a < s->agents + s->n_agents; a++)
        bindings += a->own.max_bindings > 0 ? (double)a->own.max_bindings : INFINITY;
    return s->policy_class->policy->look && model_nodes_present(s->config) > NEARLY_FULL * bindings;
}

/* With `one-unanswered`, an agent sends its next session to a peer only after that peer has
 * finished Duplicate Address Detection for the last. Returns the most sessions that any agent has
 * shed beyond `share` of this pace. */
static double sessions_beyond_pace(const model_weaknesses *counts, const model_places *places,
                                   double share)
{
    const model_settings *s = places->run->settings;
    if (!counts->net_reassignments || !places->run->tuning.one_unanswered ||
        s->home_link->dad != MODEL_DAD_RFC || s->home_link->dad_timeout_ns == 0)
        return 0;
    const double possible = measured_seconds(places) * 1e9 / (double)s->home_link->dad_timeout_ns;
    const double sessions = model_scale_reassigned_sessions(s);
    const size_t n = s->n_agents;
    double most = 0;
    for (size_t from = 0; from < n; from++) {
        double beyond = 0;
        for (size_t to = 0; to < n; to++)
            beyond += fmax(counts->net_reassignments[from * n + to] * sessions - share * possible,
                           0);
        most = fmax(most, beyond);
    }
    return most;
}

static bool has_arriving_agent(const model_settings *s)
{
    bool any = false;
    for (uint32_t i = 0; i < s->n_agents; i++)
        any |= s->agents[i].own.join_ns > model_settings_start_ns(s);
    for (size_t i = 0; i < s->n_failures; i++)
        any |= s->failures[i].until_ns < s->scenario->duration_ns;
    return any;
}

/* Otherwise a sample reassigns only to even out its own fluctuation, which all sessions lack. */
static bool has_systematic_imbalance(const model_settings *s)
{
    const int64_t first_bps = model_settings_server(s, &s->agents[0].own).capacity_bps;
    bool any = s->sites || has_arriving_agent(s);
    for (uint32_t i = 1; i < s->n_agents; i++)
        any |= model_settings_server(s, &s->agents[i].own).capacity_bps != first_bps;
    return any;
}

/* A reassigned session relieves its old agent only for as long as it lasts. */
static bool sample_outpaces_reassignment(const model_weaknesses *counts, const model_places *places)
{
    static const double SHARE_OF_SESSIONS = 0.04;
    const model_settings *s = places->run->settings;
    const double session_s = (double)s->mobile_nodes->session_ns / 1e9;
    const double lasting = session_s > 0 ? fmin(session_s / measured_seconds(places), 1) : 1;
    return has_systematic_imbalance(s) && lasting * sessions_beyond_pace(counts, places, 1) >
           SHARE_OF_SESSIONS * model_nodes_present(s->config) / s->n_agents;
}

/* A steady start lets the policy reassign at its full `switch-rate-max`. */
static bool start_outpaces_reassignment(const model_weaknesses *counts, const model_places *places)
{
    static const double NEARLY_ALWAYS = 0.8;
    const model_settings *s = places->run->settings;
    return !model_is_approximated(s, MODEL_SAMPLE) && s->mobile_nodes->session_ns > 0 &&
           !has_arriving_agent(s) && has_systematic_imbalance(s) &&
           sessions_beyond_pace(counts, places, NEARLY_ALWAYS) > 0;
}

/* Fluid mode underestimates the loss behind a saturated link, the delay in a buffer in bytes, and
 * the outages of a failover. */
static bool overload_distorts_fluid(const model_weaknesses *counts, const model_places *places)
{
    static const double MUCH_LOSS = 0.1, FAILOVER_LOSS = 0.25;
    const model_settings *s = places->run->settings;
    return (exceeds_share_of_traffic(counts->dropped_at_links, places, MUCH_LOSS) &&
            has_links_in_series(s) && has_mixed_packet_sizes(s)) ||
           (exceeds_share_of_traffic(counts->dropped_at_agents, places, MUCH_LOSS) &&
            has_packet_limit_with_byte_buffer(places)) ||
           (exceeds_share_of_traffic(counts->dropped_at_agents, places, FAILOVER_LOSS) &&
            s->n_failures > 0 && s->system->kind != MODEL_SYSTEM_NONE);
}

/* A policy that reacts to queue lengths amplifies small errors in what full queues drop. */
static bool fluid_misleads_policy(const model_weaknesses *counts, const model_places *places)
{
    static const double LOSS_WITH_SIGNALLING = 0.04, LOSS_WITH_FRAGMENTS = 0.1;
    const model_settings *s = places->run->settings;
    const uint64_t dropped = counts->dropped_at_agents + counts->dropped_at_links;
    if (!model_has_reassignment_by_queue(s))
        return false;
    return (!s->home_agents->signalling_priority &&
            exceeds_share_of_traffic(dropped, places, LOSS_WITH_SIGNALLING)) ||
           (has_fragments(s) && exceeds_share_of_traffic(dropped, places, LOSS_WITH_FRAGMENTS));
}

static void note_fluid_weaknesses(const model_weaknesses *counts, const model_places *places,
                                  GArray *notes)
{
    static const double MANY_REGISTRATIONS = 0.35, MANY_WITH_FAILURES = 0.2, SOME_LOSS = 0.01;
    const model_settings *s = places->run->settings;
    const uint64_t dropped = counts->dropped_at_agents + counts->dropped_at_links;
    if (spoils_signalling(counts, s->n_failures > 0 ? MANY_WITH_FAILURES : MANY_REGISTRATIONS) ||
        fluid_misleads_policy(counts, places) || overload_distorts_fluid(counts, places))
        sim_notes_add(notes, "fluid-overload", NULL, NAN);
    if (exceeds_share_of_traffic(dropped, places, SOME_LOSS) && mixes_packets_with_fluid(s))
        sim_notes_add(notes, "fluid-mixed", NULL, NAN);
    if (inherits_loss_of_warm_up(counts, places))
        sim_notes_add(notes, "fluid-warm-up", NULL, NAN);
}

static void note_sample_weaknesses(const model_weaknesses *counts, const model_places *places,
                                   GArray *notes)
{
    static const double SOME_REGISTRATIONS = 0.02, SOME_LOSS = 0.01;
    const model_settings *s = places->run->settings;
    if (spoils_signalling(counts, SOME_REGISTRATIONS))
        sim_notes_add(notes, "sample-signalling", NULL, NAN);
    if (has_slow_sessions_without_agent(counts, places, SOME_LOSS))
        sim_notes_add(notes, "sample-delay", NULL, NAN);
    if (sample_explains_loss(counts, places) || sample_distorts_balance(s) ||
        sample_hinders_reassignment(s))
        sim_notes_add(notes, "sample-too-small", NULL, NAN);
    if (sample_outpaces_reassignment(counts, places))
        sim_notes_add(notes, "sample-pace", NULL, NAN);
}

static void note_steady_start_weaknesses(const model_weaknesses *counts, const model_places *places,
                                         GArray *notes)
{
    static const double SOME_REGISTRATIONS = 0.02, SOME_LOSS = 0.01;
    if (spoils_signalling(counts, SOME_REGISTRATIONS) ||
        exceeds_share_of_traffic(counts->dropped_at_links, places, SOME_LOSS))
        sim_notes_add(notes, "steady-start-overload", NULL, NAN);
    if (start_outpaces_reassignment(counts, places))
        sim_notes_add(notes, "steady-start-pace", NULL, NAN);
}

void model_weaknesses_notes(const model_weaknesses *counts, const model_places *places,
                            GArray *notes)
{
    const model_settings *s = places->run->settings;
    if (model_is_approximated(s, MODEL_FLUID))
        note_fluid_weaknesses(counts, places, notes);
    if (model_is_approximated(s, MODEL_SAMPLE))
        note_sample_weaknesses(counts, places, notes);
    if (model_start_is_steady(s))
        note_steady_start_weaknesses(counts, places, notes);
}
