/* See start.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/start.h"

#include <math.h>
#include <string.h>

#include "models/config/config_system.h"
#include "models/config/demand.h"
#include "models/config/server.h"

static const mip6_ha_tuning *start_tuning(const model_settings *s)
{
    const model_policy_data *data = s->policy->variant_data;
    return &data->tuning;
}

/* models/steady represents one Home Agents List, of agents that are not virtual. */
bool model_start_is_steady(const model_settings *s)
{
    return s->mobile_nodes->steady_start && s->system->kind != MODEL_SYSTEM_ACTIVE_STANDBY &&
           !model_settings_has_links(s) && s->n_agents <= MIP6_HA_MAX_PEERS + 1;
}

/* When all first nodes have started, and load reports show 95 % of their traffic. */
static int64_t start_reported_ns(const model_settings *s)
{
    return model_settings_start_ns(s) + s->mobile_nodes->start_window_ns +
           3 * (start_tuning(s)->queue_tau_ns + s->home_agents->ra_min_ns);
}

/* The first time after the start at which an agent joins, fails or returns. */
static int64_t start_first_change_ns(const model_settings *s)
{
    int64_t start_ns = model_settings_start_ns(s), first_ns = INT64_MAX;
    for (uint32_t i = 0; i < s->n_agents; i++)
        if (s->agents[i].own.join_ns > start_ns)
            first_ns = MIN(first_ns, s->agents[i].own.join_ns);
    for (size_t i = 0; i < s->n_failures; i++) {
        const model_failure *f = &s->failures[i];
        if (f->until_ns > start_ns)
            first_ns = MIN(first_ns, f->at_ns > start_ns ? f->at_ns : f->until_ns);
    }
    return first_ns;
}

int64_t model_start_placed_until_ns(const model_settings *s)
{
    int64_t ns = MIN(start_reported_ns(s), s->scenario->warm_up_ns);
    return MIN(ns, start_first_change_ns(s));
}

/* ---- notes ------------------------------------------------------------------------------- */

/* The value of the key `rule` of the policy `assign`. */
static const char *start_rule(const model_settings *s)
{
    const model_policy_data *data = s->policy->variant_data;
    const mip6_key *key = s->policy_class->policy->keys;
    while (strcmp(key->name, "rule") != 0)
        key++;
    int64_t rule;
    memcpy(&rule, (const char *)data->own + key->offset, sizeof rule);
    return key->names[rule];
}

/* Does the policy send all sessions between two load reports to the same agents? A policy from a
 * file is assumed to. */
static bool start_herds(const model_settings *s)
{
    static const char *const by_load[] = {"least-load", "nearest", "nearest-with-room", NULL};
    const mip6_policy *policy = s->policy_class->policy;
    if (s->policy->variant->file)
        return policy->first_bu != NULL;
    if (strcmp(policy->name, "assign") == 0)
        return g_strv_contains(by_load, start_rule(s));
    return strcmp(policy->name, "near") == 0 || (s->sites && strcmp(policy->name, "fair") == 0);
}

/* The highest demand, in multiples of the capacity of the smallest agent; 0 if unknown. */
static double start_relative_demand(const model_settings *s)
{
    model_demands *demands = model_demands_new(s);
    model_demand least, most;
    bool is_known = demands && model_demand_range(demands, &least, &most);
    model_demands_free(demands);
    if (!is_known)
        return 0;
    double all_bps = 0, smallest_bps = INFINITY;
    for (uint32_t i = 0; i < s->n_agents; i++) {
        if (!model_agent_in_service(&s->agents[i], most.at_ns))
            continue;
        double bps = (double)model_settings_server(s, &s->agents[i].own).capacity_bps;
        all_bps += bps;
        smallest_bps = fmin(smallest_bps, bps);
    }
    return all_bps > 0 && smallest_bps > 0 ? most.load * all_bps / smallest_bps : 0;
}

/* During the lag of the reports an agent gets lag / window of the demand too much. That excess ends
 * at the rate at which sessions do, so it lasts for about the square of `ramp_ns` over the window.
 */
static bool start_is_rush(const model_settings *s)
{
    const model_mobile_nodes_config *nodes = s->mobile_nodes;
    if (s->n_agents < 2 || s->scenario->warm_up_ns >= nodes->session_ns || !start_herds(s))
        return false;
    double lag_ns = (double)(start_tuning(s)->queue_tau_ns + 2 * s->home_agents->ra_min_ns);
    double ramp_ns = sqrt((double)nodes->session_ns * lag_ns * start_relative_demand(s));
    double window_ns = (double)nodes->start_window_ns;
    double warm_up_ns = (double)s->scenario->warm_up_ns;
    return warm_up_ns < fmax(ramp_ns, ramp_ns * ramp_ns / window_ns / 2);
}

const char *model_start_note(const model_settings *s)
{
    const model_mobile_nodes_config *nodes = s->mobile_nodes;
    if (!nodes->steady_start)
        return !start_is_rush(s) ? NULL
            : "the start may bias the results: the first sessions start faster than agents can "
              "report their load, which overloads some agents beyond the warm-up, as after an "
              "outage. Unless that is intended, set mobile-nodes.steady-start = on";
    if (!model_start_is_steady(s))
        return "the start may bias the results: steady-start has no effect with active-standby, "
               "separate home links or more than 257 agents. Use a warm-up of several session "
               "lengths";
    if (s->sites && strcmp(s->mobility->variant->name, "static") != 0 &&
        s->scenario->warm_up_ns < nodes->session_ns)
        return "the start may bias the results: steady-start places sessions by the cell that "
               "their nodes are in now, so too few have travelled away from their agent's site. "
               "Use a warm-up of several session lengths";
    return NULL;
}
