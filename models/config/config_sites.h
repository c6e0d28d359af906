/* Where agents, access routers and correspondents are: the groups [site NAME] and [distance NAME].
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/base/address.h"
#include "models/config/config.h"

typedef struct model_site_config {
    const char *agents, *cells;
    model_link_config backhaul; /* the link between the site and the core, in each direction */
    model_home_agent_config each;       /* the reader copies it to the sections of the agents */
} model_site_config;

typedef struct model_distance_config {
    const char *between;
    int64_t delay_ns;
} model_distance_config;

typedef struct model_sites {
    uint32_t n;
    const sim_section **sections;       /* [site NAME], by site */
    uint32_t *of_agent, *of_cell;
    uint32_t of_correspondents;         /* MODEL_NO_INDEX: at each agent's site */
    GArray **cells;                     /* by site: uint32_t, ascending */
    GHashTable *by_name;                /* -> 1 + index of the site */
    int64_t core_delay_ns;
    /* Delays of [distance NAME], [from][to], or -1. A site without any has no row. */
    int64_t **distance_ns;
} model_sites;

extern const sim_group model_site_group, model_distance_group;

/* Names of the agents at a site, or at all sites if `name` is NULL. Returns NULL if there is no
 * [site]. Free with g_strfreev. */
char **model_sites_agents(const sim_config *config, const char *name);
/* Fills `sites` of the settings. False with *error. */
bool model_settings_read_sites(model_settings *settings, GError **error);
void model_sites_free(model_sites *sites);

static inline const model_site_config *model_site(const model_sites *sites, uint32_t site)
{
    return sites->sections[site]->base;
}
static inline const char *model_site_name(const model_sites *sites, uint32_t site)
{
    return sites->sections[site]->name;
}
/* MODEL_NO_INDEX if there is no such site. sites: may be NULL. */
uint32_t model_sites_find(const model_sites *sites, const char *name);
/* Report that the key `site` of a section names no site. Returns false. */
bool model_sites_refuse(const model_sites *sites, const sim_section *at, const char *name,
                        GError **error);
/* Delay one way, without queues. */
static inline int64_t model_sites_delay(const model_sites *sites, uint32_t from, uint32_t to)
{
    if (from == to)
        return 0;
    if (sites->distance_ns[from] && sites->distance_ns[from][to] >= 0)
        return sites->distance_ns[from][to];
    return model_site(sites, from)->backhaul.delay_ns + sites->core_delay_ns +
           model_site(sites, to)->backhaul.delay_ns;
}
/* Share of cells at the site that a [traffic] group names; 1 if it names none. */
double model_sites_share(const model_settings *settings, const model_traffic_settings *traffic);
