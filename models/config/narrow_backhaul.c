/* See narrow_backhaul.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/narrow_backhaul.h"

#include <math.h>
#include <string.h>

#include "models/config/config_sites.h"
#include "models/config/oracle_policy.h"
#include "models/config/server.h"

#define WHOLE_CAPACITY_PPM 1000000

/* A key that the built-in policy itself defines; NULL if it has none of that name. */
static const mip6_key *own_policy_key(const model_settings *s, const char *name)
{
    const mip6_policy *policy = s->policy_class->policy;
    for (size_t i = 0; !s->policy->variant->file && i < policy->n_keys; i++)
        if (strcmp(policy->keys[i].name, name) == 0)
            return &policy->keys[i];
    return NULL;
}

static int64_t own_policy_value(const model_settings *s, const mip6_key *key)
{
    const model_policy_data *data = s->policy->variant_data;
    int64_t value;
    memcpy(&value, (const char *)data->own + key->offset, sizeof value);
    return value;
}

static bool has_assign_rule(const model_settings *s, const char *rule)
{
    const mip6_key *key = own_policy_key(s, "rule");
    return key && strcmp(key->names[own_policy_value(s, key)], rule) == 0;
}

/* The key for the load above which nodes go to a more distant agent; NULL if there is none. */
static const mip6_key *spill_over_key(const model_settings *s)
{
    return own_policy_key(s, has_assign_rule(s, "nearest-with-room") ? "spill" : "far");
}

static bool policy_keeps_nodes_near(const model_settings *s)
{
    const mip6_policy *policy = s->policy_class->policy;
    const mip6_key *threshold = spill_over_key(s);
    if (threshold)
        return own_policy_value(s, threshold) >= WHOLE_CAPACITY_PPM;
    return has_assign_rule(s, "nearest") ||
           !(policy->look || policy->first_bu || policy->preference ||
             policy == &model_policy_oracle);
}

/* The settings that avoid the loss. Free with g_free. */
static char *backhaul_remedy(const model_settings *s, const char *site, double bps_per_agent)
{
    const mip6_key *threshold = spill_over_key(s);
    if (own_policy_key(s, "rule") && !threshold)
        return g_strdup("policy.rule = nearest");
    g_autofree char *capacity = g_strdup_printf("capacity = %.0f kbit/s in [site %s]",
                                                fmax(floor(bps_per_agent / 1000), 1), site);
    return threshold ? g_strdup_printf("policy.%s = 100 %%, or %s", threshold->name, capacity)
                     : g_steal_pointer(&capacity);
}

/* Returns NULL if the backhaul of this site is no hazard. Free with g_free. */
static char *backhaul_warning(const model_settings *s, uint32_t site)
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
    if (agents_bps <= link_bps || n_agents == s->n_agents)
        return NULL;
    const char *name = model_site_name(s->sites, site);
    g_autofree char *remedy = backhaul_remedy(s, name, link_bps / n_agents);
    return g_strdup_printf("the backhaul of site %s is slower than its agents. The policy cannot "
                           "see the link, and may overload it with nodes of other sites. Set %s",
                           name, remedy);
}

void model_backhaul_warnings(const model_settings *s, void (*line)(void *user, const char *text),
                             void *user)
{
    if (!s->sites || policy_keeps_nodes_near(s))
        return;
    for (uint32_t site = 0; site < s->sites->n; site++) {
        g_autofree char *text = backhaul_warning(s, site);
        if (text)
            line(user, text);
    }
}
