/* See weaknesses.h. The thresholds separate the scenarios that were outside the tolerances of
 * tests/validation from most of those that were not. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/weaknesses.h"

#include "models/config/config_nodes.h"
#include "models/config/config_sites.h"
#include "models/config/start.h"
#include "models/config/support.h"
#include "models/hosts/ha_host.h"

static bool is_redundancy_message(unsigned message)
{
    return message == MIP6_MSG_VRRP || (message >= MIP6_MSG_PEER_HELLO && message < MIP6_MSG_IKE);
}

void model_weaknesses_lost(model_weaknesses *counts, const sim_packet *packet, unsigned cause)
{
    if (cause != MODEL_CAUSE_QUEUE_FULL && cause != MODEL_CAUSE_LINK_FULL)
        return;
    if (packet->flow != SIM_NO_FLOW) {
        *(cause == MODEL_CAUSE_QUEUE_FULL ? &counts->dropped_at_agents
                                          : &counts->dropped_at_links) += packet->count;
        return;
    }
    counts->dropped_updates += packet->message == MIP6_MSG_BU;
    counts->dropped_acknowledgements += packet->message == MIP6_MSG_BA;
    counts->dropped_redundancy += is_redundancy_message(packet->message);
}

/* Have full queues spoilt more than this share of the registrations? A few dropped messages of a
 * redundancy protocol suffice, since three in a row cause a failover. */
static bool drops_signalling(const model_weaknesses *counts, double share)
{
    enum { FEW_MESSAGES = 3, FEW_REGISTRATIONS = 10 };
    const uint64_t spoilt = counts->dropped_updates + counts->dropped_acknowledgements;
    return counts->dropped_redundancy >= FEW_MESSAGES ||
           (spoilt >= FEW_REGISTRATIONS &&
            (double)spoilt > share * (double)(counts->updates + counts->dropped_updates));
}

static bool exceeds_share_of_traffic(uint64_t packets, const model_places *places, double share)
{
    return (double)packets > share * (double)places->net->measured.sent;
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

static bool has_packet_limit_with_byte_buffer(const model_places *places)
{
    bool any = false;
    for (uint32_t i = 0; i < places->n_agents; i++)
        any |= places->agents[i].queue.by_packets && places->agents[i].queue_config.limit_bytes > 0;
    return any;
}

/* Packets for a node without an agent wait for seconds while the router resolves its address. How
 * many are delivered in the end depends on the node's packet rate, which a bundle multiplies. */
static bool has_slow_sessions_without_agent(const model_weaknesses *counts,
                                            const model_places *places, double share)
{
    const model_settings *s = places->run->settings;
    const model_flow_totals *totals = &places->net->measured;
    const double seconds = (double)(sim_now(places->net->engine) - places->net->warm_up_ns) / 1e9;
    const uint64_t dropped = counts->dropped_at_agents + counts->dropped_at_links;
    bool can_lack_agent = s->n_failures > 0;
    for (uint32_t i = 0; i < s->n_agents; i++)
        can_lack_agent |= s->agents[i].own.max_bindings > 0;
    return can_lack_agent && (double)totals->sent < seconds * model_nodes_present(s->config) &&
           exceeds_share_of_traffic(totals->lost - MIN(totals->lost, dropped), places, share);
}

static void note_fluid_weaknesses(const model_weaknesses *counts, const model_places *places,
                                  void (*line)(void *user, const char *text), void *user)
{
#define CHECK_FLUID "`compare --check-fluid` tests the results"
    static const double MANY_REGISTRATIONS = 0.2, MUCH_LOSS = 0.1;
    if (drops_signalling(counts, MANY_REGISTRATIONS))
        line(user, MODEL_UNRELIABLE "full queues dropped signalling, and fluid mode only estimates "
                   "which messages they drop. Set home-agents.signalling-priority = on. "
                   CHECK_FLUID);
    if (exceeds_share_of_traffic(counts->dropped_at_links, places, MUCH_LOSS) &&
        has_links_in_series(places->run->settings) && has_mixed_packet_sizes(places->run->settings))
        line(user, MODEL_UNRELIABLE "packets of different sizes saturated one of several links in "
                   "series, and fluid mode may underestimate the loss behind it. " CHECK_FLUID);
    if (exceeds_share_of_traffic(counts->dropped_at_agents, places, MUCH_LOSS) &&
        has_packet_limit_with_byte_buffer(places))
        line(user, MODEL_UNRELIABLE "an agent with a buffer in bytes was far above its limit in "
                   "packets per second, and fluid mode may underestimate the delay there. "
                   CHECK_FLUID);
}

void model_weaknesses_notes(const model_weaknesses *counts, const model_places *places,
                            void (*line)(void *user, const char *text), void *user)
{
    static const double SOME_REGISTRATIONS = 0.02, SOME_LOSS = 0.01;
    const model_settings *s = places->run->settings;
    if (model_is_approximated(s, MODEL_FLUID))
        note_fluid_weaknesses(counts, places, line, user);
    if (model_is_approximated(s, MODEL_SAMPLE) && drops_signalling(counts, SOME_REGISTRATIONS))
        line(user, MODEL_UNRELIABLE "full queues dropped signalling, and a sample of sessions has "
                   "smaller bursts of signalling than all sessions. Set "
                   "home-agents.signalling-priority = on, or mobile-nodes.scale = 1. "
                   "--check-fluid tests only fluid mode");
    if (model_is_approximated(s, MODEL_SAMPLE) &&
        has_slow_sessions_without_agent(counts, places, SOME_LOSS))
        line(user, MODEL_UNRELIABLE "sessions that send less than a packet per second were without "
                   "an agent, and a sample underestimates their delay. Loss and load are not "
                   "affected; for delay, set mobile-nodes.scale = 1");
    if (!model_start_is_steady(s))
        return;
    if (drops_signalling(counts, SOME_REGISTRATIONS))
        line(user, MODEL_UNRELIABLE "full queues dropped signalling, which steady-start assumes "
                   "never happened before. Set home-agents.signalling-priority = on, or use a "
                   "warm-up of several session lengths");
    if (exceeds_share_of_traffic(counts->dropped_at_links, places, SOME_LOSS))
        line(user, MODEL_UNRELIABLE "a link was saturated, but steady-start places sessions as if "
                   "agents carried all their traffic. Use a warm-up of several session lengths");
}
