/* See start.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/start.h"

#include "models/config/config_system.h"
#include "models/config/oracle_policy.h"

static const mip6_ha_tuning *start_tuning(const model_settings *s)
{
    const model_policy_data *data = s->policy->variant_data;
    return &data->tuning;
}

/* What models/steady does not represent; NULL if there is nothing. */
static const char *steady_obstacle(const model_settings *s)
{
    if (s->system->kind == MODEL_SYSTEM_ACTIVE_STANDBY)
        return "active-standby";
    if (model_settings_has_links(s))
        return "separate home links";
    if (s->n_agents > MIP6_HA_MAX_PEERS + 1)
        return "more than 257 agents";
    return NULL;
}

bool model_start_is_steady(const model_settings *s)
{
    return s->mobile_nodes->steady_start && !steady_obstacle(s);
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
