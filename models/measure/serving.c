/* See serving.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/measure/serving.h"

#include <string.h>

#include "models/config/config_system.h"
#include "models/hosts/ha_host.h"
#include "models/hosts/mn_host.h"
#include "models/network/home_net.h"
#include "models/systems/virtual.h"

static const model_serving no_service = {NO_AGENT, NO_AGENT};

/* ---- One node -------------------------------------------------------------------- */

static uint32_t count_owners(const model_places *places)
{
    return places->virtual_agents ? places->virtual_agents->n : places->n_agents;
}

/* The owner to which the ingress router sends the node's packets. NO_AGENT if the router has not
 * resolved the home address, or if each agent has a router of its own. */
static uint16_t routed_owner(const model_places *places, uint32_t node)
{
    const struct model_virtual_agents *v = places->virtual_agents;
    const mip6_lladdr *next_hop = places->home->n > 1 ? NULL
        : model_router_next_hop(places->home->all->router, model_mn_home(&places->nodes[node]));
    for (uint32_t i = 0; next_hop && i < count_owners(places); i++)
        if (mip6_lladdr_equal(next_hop, v ? &v->groups[i].lladdr : &places->agents[i].lladdr))
            return (uint16_t)i;
    return NO_AGENT;
}

/* Returns the service that this owner gives the node, or no_service without a valid binding. */
static model_serving service_by(model_measure *m, uint32_t owner, uint32_t node)
{
    const model_places *places = m->setup.places;
    if (owner >= count_owners(places))
        return no_service;
    uint32_t agent = places->virtual_agents ? model_virtual_forwarder(places, owner) : owner;
    bool is_bound = places->virtual_agents ? model_measure_master_counts(places, agent, owner, node)
                                           : model_measure_holds(m, node, owner);
    return is_bound ? (model_serving){(uint16_t)agent, (uint16_t)owner} : no_service;
}

static bool service_works(const model_measure *m, model_serving s)
{
    return s.agent != NO_AGENT && model_ha_host_is_reached(&m->setup.places->agents[s.agent]);
}

/* Can the node have a binding with an owner other than the one that it is registered with? */
static bool may_be_bound_elsewhere(model_measure *m, uint32_t node)
{
    if (m->suspects)
        return g_hash_table_contains(m->suspects, GUINT_TO_POINTER(node));
    uint16_t holder = model_measure_holder(m, node);
    return holder != NO_AGENT && (holder != m->nodes[node].agent || m->nodes[node].holders > 1);
}

/* The serving agent is the one to which the ingress router sends the node's downlink packets, even
 * if it hangs. If the router's neighbour cache names no agent with a binding, it is the agent that
 * the node is registered with, or else any working agent that has a binding. */
model_serving model_measure_service(model_measure *m, uint32_t node)
{
    const model_serving registered = service_by(m, m->nodes[node].agent, node);
    if (!may_be_bound_elsewhere(m, node))
        return registered;
    const model_serving routed = service_by(m, routed_owner(m->setup.places, node), node);
    if (routed.agent != NO_AGENT)
        return routed;
    if (service_works(m, registered))
        return registered;
    for (uint32_t owner = 0; owner < count_owners(m->setup.places); owner++) {
        const model_serving other = service_by(m, owner, node);
        if (service_works(m, other))
            return other;
    }
    return registered;
}

bool model_measure_is_served(model_measure *m, uint32_t node)
{
    return service_works(m, model_measure_service(m, node));
}

static bool believes_registered(const model_measure *m, uint32_t node)
{
    const model_mn_host *host = &m->setup.places->nodes[node];
    return model_mn_exists(host) && mip6_mn_get_state(model_mn_of(host)) == MIP6_MN_REGISTERED;
}

bool model_measure_is_orphaned(model_measure *m, uint32_t node)
{
    return believes_registered(m, node) && !model_measure_is_served(m, node);
}

uint64_t model_measure_unbound_nodes(model_measure *m)
{
    uint64_t n = 0;
    for (uint32_t i = 0; i < m->setup.n_nodes; i++)
        n += believes_registered(m, i) && model_measure_service(m, i).agent == NO_AGENT;
    return n;
}

/* If the group has several reachable masters, returns one that has the node's binding; otherwise
 * NO_AGENT. The switch learns the group's address from every frame, so it alternates between
 * them. */
static uint16_t contending_master(const model_places *places, uint32_t group, uint32_t node)
{
    uint32_t masters = 0;
    uint16_t bound = NO_AGENT;
    for (uint32_t a = 0; a < places->n_agents; a++) {
        if (!model_virtuals_serve(&places->agents[a], group) ||
            !model_ha_host_is_reached(&places->agents[a]))
            continue;
        masters++;
        if (bound == NO_AGENT && model_measure_master_counts(places, a, group, node))
            bound = (uint16_t)a;
    }
    return masters > 1 ? bound : NO_AGENT;
}

/* With separate home links, each agent that has a binding tunnels what enters at its own router. */
static uint16_t contending_primary(model_measure *m, uint32_t node)
{
    if (!may_be_bound_elsewhere(m, node))
        return NO_AGENT;
    for (uint32_t a = 0; m->nodes[node].agent != NO_AGENT && a < m->setup.n_agents; a++)
        if (a != m->nodes[node].agent && service_works(m, service_by(m, a, node)))
            return (uint16_t)a;
    return NO_AGENT;
}

uint16_t model_measure_contender(model_measure *m, uint32_t node)
{
    const model_places *places = m->setup.places;
    if (places->home->n > 1)
        return contending_primary(m, node);
    const model_serving service = model_measure_service(m, node);
    const uint16_t routed = routed_owner(places, node);
    const uint16_t addressed = routed != NO_AGENT ? routed : m->nodes[node].agent;
    if (service_works(m, service) && addressed != NO_AGENT && addressed != service.owner)
        return service.agent;
    if (!places->virtual_agents)
        return NO_AGENT;
    const uint32_t group = addressed != NO_AGENT ? addressed : service.owner;
    return group < count_owners(places) ? contending_master(places, group, node) : NO_AGENT;
}

static bool binding_drains(const mip6_ha *ha, const mip6_addr *home)
{
    mip6_binding_info binding;
    return ha && mip6_ha_find(ha, home, &binding) && binding.draining;
}

bool model_measure_drains(const model_measure *m, uint32_t agent, uint32_t node)
{
    const model_places *places = m->setup.places;
    const model_ha_host *host = &places->agents[agent];
    const mip6_addr *home = model_mn_home(&places->nodes[node]);
    if (!places->virtual_agents)
        return binding_drains(host->own.ha, home);
    for (uint32_t group = 0; group < places->virtual_agents->n; group++)
        if (model_virtual_forwarder(places, group) == agent &&
            binding_drains(model_virtuals_agent(host, group), home))
            return true;
    return false;
}

/* ---- Counts of nodes ------------------------------------------------------------- */

/* model_measure.stale assumes that the holder of a node's binding serves the node. This function
 * corrects the counts in `misplaced` if another agent serves it, or none does. */
static void recount_node(model_measure *m, uint32_t node)
{
    const uint16_t holder = model_measure_holder(m, node);
    if (holder == NO_AGENT || m->nodes[node].gone)
        return;
    const uint16_t agent = model_measure_service(m, node).agent;
    m->misplaced[holder]++;
    if (agent != NO_AGENT)
        m->misplaced[agent]--;
}

/* An unreachable agent assumes that its peers have failed, and takes over their nodes. It may then
 * have the only binding of a node whose packets it never receives. */
static void recount_cut_off(model_measure *m, const mip6_ha *ha)
{
    mip6_binding_info binding;
    for (const mip6_addr *last = NULL; mip6_ha_next(ha, last, &binding); last = &binding.home) {
        uint32_t node = model_directory_find(m->setup.places->directory, &binding.home);
        if (node < m->setup.n_nodes && !binding.draining && !binding.tentative &&
            m->nodes[node].holders == 1)
            recount_node(m, node);
    }
}

void model_measure_find_misplaced(model_measure *m)
{
    const model_places *places = m->setup.places;
    if (!places || places->virtual_agents)
        return;
    memset(m->misplaced, 0, places->n_agents * sizeof *m->misplaced);
    GHashTableIter doubled;
    gpointer key;
    g_hash_table_iter_init(&doubled, m->double_since);
    while (g_hash_table_iter_next(&doubled, &key, NULL))
        recount_node(m, (uint32_t)((uintptr_t)key - 1));
    if (places->run->settings->system->kind != MODEL_SYSTEM_HAHA)
        return;
    for (uint32_t a = 0; a < places->n_agents; a++)
        if (places->agents[a].own.ha && !model_ha_host_is_reached(&places->agents[a]))
            recount_cut_off(m, places->agents[a].own.ha);
}
