/* See narrow_backhaul.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/narrow_backhaul.h"

#include <math.h>
#include <string.h>

#include "models/config/config_sites.h"
#include "models/config/oracle_policy.h"
#include "models/config/server.h"
#include "models/config/support.h"

#define WHOLE_CAPACITY_PPM 1000000

static int64_t policy_key_value(const model_settings *s, const char *name)
{
    const sim_variant *variant = s->policy->variant;
    const sim_key *key = sim_key_find(variant->keys, variant->n_keys, name);
    int64_t value;
    memcpy(&value, (const char *)s->policy->variant_data + key->offset, sizeof value);
    return value;
}

static bool policy_keeps_nodes_near(const model_settings *s, const model_reach *reach)
{
    const mip6_policy *policy = s->policy_class->policy;
    if (reach->spill_over_key)
        return policy_key_value(s, reach->spill_over_key) >= WHOLE_CAPACITY_PPM;
    return reach->is_nearest_only ||
           !(policy->look || policy->first_bu || policy->preference ||
             policy == &model_policy_oracle);
}

static bool has_narrow_backhaul(const model_settings *s, uint32_t site)
{
    const double link_bps = (double)model_site(s->sites, site)->backhaul.rate_bps;
    double agents_bps = 0;
    uint32_t n_agents = 0;
    for (uint32_t i = 0; link_bps > 0 && i < s->n_agents; i++) {
        if (s->sites->of_agent[i] != site)
            continue;
        const int64_t bps = model_settings_server(s, &s->agents[i].own).capacity_bps;
        agents_bps += bps > 0 ? (double)bps : INFINITY;
        n_agents++;
    }
    return agents_bps > link_bps && n_agents < s->n_agents;
}

void model_backhaul_notes(const model_settings *s, GArray *notes)
{
    if (!s->sites)
        return;
    const model_reach reach = model_reach_of(s);
    if (policy_keeps_nodes_near(s, &reach))
        return;
    for (uint32_t site = 0; site < s->sites->n; site++)
        if (has_narrow_backhaul(s, site))
            sim_notes_add(notes, "narrow-backhaul", model_site_name(s->sites, site), NAN);
}
