/* See unfinished_drain.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/unfinished_drain.h"

#include "models/config/config_nodes.h"
#include "models/config/config_system.h"
#include "models/hosts/mn_host.h"

static int64_t drain_time_ns(const model_settings *s)
{
    const model_policy_data *policy = s->policy->variant_data;
    return policy->tuning.drain_ns;
}

/* An agent stops at once if it has no drain-time, is a legacy agent, or has a standby. */
static bool is_meant_to_drain(const model_ha_host *host)
{
    const model_settings *s = host->places->run->settings;
    return host->faults.next == MODEL_FAULT_GONE && drain_time_ns(s) > 0 && !host->config.legacy &&
           s->system->kind != MODEL_SYSTEM_ACTIVE_STANDBY;
}

static uint32_t nodes_cut_off(const model_places *places, uint32_t agent)
{
    const bool is_haha = places->run->settings->system->kind == MODEL_SYSTEM_HAHA;
    uint32_t n = 0;
    for (uint32_t i = 0; i < places->n_nodes; i++) {
        const model_mn_host *node = &places->nodes[i];
        if (is_haha && !node->is_plain)     /* Another agent takes it over. */
            continue;
        n += model_mn_exists(node) && model_mn_hosts_agent(places, i) == agent &&
             mip6_mn_get_state(model_mn_of(node)) == MIP6_MN_REGISTERED;
    }
    return n;
}

/* The bindings that the agents in service can still accept, or -1 if no agent is in service. */
static int64_t spare_bindings(const model_places *places)
{
    int64_t spare = -1;
    for (uint32_t i = 0; i < places->n_agents; i++) {
        const model_ha_host *host = &places->agents[i];
        if (!model_ha_host_is_reached(host) || host->faults.next == MODEL_FAULT_GONE)
            continue;
        mip6_ha_figures figures;
        mip6_ha_get_figures(host->own.ha, &figures, sim_now(places->net->engine));
        const int64_t most = host->config.max_bindings ? host->config.max_bindings : UINT32_MAX;
        spare = MAX(spare, 0) + MAX(most - figures.mn_count, 0);
    }
    return spare;
}

/* The last node is told to switch after drain-time, and rejected at its next refresh. MARGIN_S
 * covers its new registration, the forwarding of late packets, and the shutdown. */
static int64_t longest_drain_s(const model_settings *s)
{
    enum { MARGIN_S = 15 };
    int64_t lifetime_ns = s->mobile_nodes->lifetime_ns;
    for (uint32_t i = 0; i < s->n_classes; i++)
        lifetime_ns = MAX(lifetime_ns, s->classes[i].own->lifetime_ns);
    const int64_t ns = drain_time_ns(s) + model_settings_refresh_ns(s, lifetime_ns);
    return (ns + SIM_SECOND_NS - 1) / SIM_SECOND_NS + MARGIN_S;
}

/* Returns an interned text, or NULL if no setting would have saved these nodes. */
static const char *drain_remedy(const model_unfinished_drain *drain, const model_ha_host *host,
                                uint32_t nodes)
{
    const model_places *places = host->places;
    const model_failure *failure = model_faults_failure(&host->faults);
    const int64_t spare = spare_bindings(places);
    const bool is_at_until = sim_now(places->net->engine) >= failure->until_ns - MODEL_LEAVE_NS;
    if (spare < 0)
        return is_at_until ? "`at` so that another agent stays in service" : NULL;
    if (spare < nodes)
        return "a higher max-bindings";
    const int64_t needed_s = longest_drain_s(places->run->settings);
    if (is_at_until && failure->until_ns - failure->at_ns < needed_s * SIM_SECOND_NS) {
        const int64_t left_ns = places->run->settings->scenario->duration_ns - failure->at_ns;
        g_autofree char *text = g_strdup_printf(
            "`until` at least %" G_GINT64_FORMAT " s after `at`%s", needed_s,
            needed_s * SIM_SECOND_NS < left_ns ? "" : ", in a longer run");
        return g_intern_string(text);
    }
    if (drain->has_dropped_advertisement)
        return "home-agents.signalling-priority = on";
    return is_at_until ? "a later `until`" : NULL;
}

void model_unfinished_drain_count(model_unfinished_drain *drain, const model_places *places,
                                  uint32_t agent)
{
    const model_ha_host *host = &places->agents[agent];
    const uint32_t nodes = is_meant_to_drain(host) ? nodes_cut_off(places, agent) : 0;
    const char *remedy = nodes > 0 ? drain_remedy(drain, host, nodes) : NULL;
    if (!remedy)
        return;
    drain->nodes += nodes * (uint64_t)places->run->settings->mobile_nodes->scale;
    drain->remedy = remedy;
}

bool model_unfinished_drain_note(const model_unfinished_drain *drain, GArray *notes)
{
    if (drain->remedy)
        sim_notes_add_detailed(notes, "unfinished-drain", NULL, (double)drain->nodes,
                               drain->remedy);
    return drain->remedy != NULL;
}
