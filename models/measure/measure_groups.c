/* Counts stale bindings under active-standby. Members of a group load and lose their copies of a
 * binding without a trace for each, so the bindings cannot be counted from traces. Instead, the
 * agents are asked about the few nodes that can have a stale one: model_measure.suspects.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/hosts/mn_host.h"
#include "models/measure/serving.h"
#include "models/systems/virtual.h"

/* Does this member of the group have the node's binding or a copy, in any state? */
static bool member_finds(const model_places *places, uint32_t agent, uint32_t group, uint32_t node,
                         mip6_binding_info *binding)
{
    const mip6_ha *ha = model_virtuals_agent(&places->agents[agent], group);
    return ha && mip6_ha_find(ha, model_mn_home(&places->nodes[node]), binding);
}

bool model_measure_master_counts(const model_places *places, uint32_t agent, uint32_t group,
                                 uint32_t node)
{
    mip6_binding_info binding;
    return agent < places->n_agents && model_virtuals_serve(&places->agents[agent], group) &&
           member_finds(places, agent, group, node, &binding) && !binding.draining &&
           !binding.tentative;
}

/* Counts the agent's bindings in this group whose nodes it does not serve, because they have left
 * or another group serves them. If the agent is a master that does not get the group's packets,
 * that applies to all of its bindings. */
static uint32_t stale_in_group(model_measure *m, uint32_t agent, uint32_t group)
{
    const model_places *places = m->setup.places;
    if (model_virtual_forwarder(places, group) != agent) {
        mip6_ha_figures figures;
        mip6_ha_get_figures(model_virtuals_agent(&places->agents[agent], group), &figures,
                            sim_now(places->net->engine));
        return figures.mn_count;
    }
    uint32_t stale = 0;
    GHashTableIter suspects;
    gpointer key;
    g_hash_table_iter_init(&suspects, m->suspects);
    while (g_hash_table_iter_next(&suspects, &key, NULL)) {
        uint32_t node = GPOINTER_TO_UINT(key);
        stale += model_measure_master_counts(places, agent, group, node) &&
                 (m->nodes[node].gone || model_measure_service(m, node).owner != group);
    }
    return stale;
}

uint32_t model_measure_stale_in_groups(model_measure *m, uint32_t agent)
{
    const model_places *places = m->setup.places;
    uint32_t stale = 0;
    for (uint32_t group = 0; group < places->virtual_agents->n; group++)
        if (model_virtuals_serve(&places->agents[agent], group))
            stale += stale_in_group(m, agent, group);
    return stale;
}

void model_measure_suspect(model_measure *m, uint32_t node)
{
    if (m->suspects)
        g_hash_table_add(m->suspects, GUINT_TO_POINTER(node));
}

/* Is every binding of the node, and every copy, in the group that it is registered with? */
static gboolean is_cleared(gpointer key, gpointer value, gpointer measure)
{
    const model_measure *m = measure;
    const model_places *places = m->setup.places;
    uint32_t node = GPOINTER_TO_UINT(key);
    const node_track *n = &m->nodes[node];
    mip6_binding_info binding;
    (void)value;
    for (uint32_t group = 0; group < places->virtual_agents->n; group++)
        for (uint32_t agent = 0; (n->gone || group != n->agent) && agent < places->n_agents;
             agent++)
            if (member_finds(places, agent, group, node, &binding))
                return FALSE;
    return TRUE;
}

void model_measure_clear_suspects(model_measure *m)
{
    if (m->suspects)
        g_hash_table_foreach_remove(m->suspects, is_cleared, m);
}
