/* See limit.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/limit.h"

#include <math.h>
#include <string.h>

#include "sim/capacity/judge.h"
#include "sim/capacity/ranking.h"
#include "sim/capacity/values.h"

/* The site with the busiest backhaul, or NULL. */
static const char *busiest_backhaul(const capacity_try *t, double *load)
{
    const sim_section *site;
    const char *busiest = NULL;
    *load = 0;
    for (size_t i = 0; (site = sim_config_instance(t->plan->config, "site", i)); i++) {
        g_autofree char *metric = g_strconcat("backhaul_load@", site->name, NULL);
        if (capacity_mean(t, metric) > *load) {
            *load = capacity_mean(t, metric);
            busiest = site->name;
        }
    }
    return busiest;
}

static capacity_use use_of_links(const capacity_try *t)
{
    capacity_use use = {0};
    use.site = busiest_backhaul(t, &use.load);
    use.link_section = capacity_link_kinds[0].section;
    for (size_t i = 1; i < CAPACITY_N_LINK_KINDS; i++) {
        const double load = capacity_mean(t, capacity_link_kinds[i].metric);
        if (load > use.load)
            use = (capacity_use){.load = load, .link_section = capacity_link_kinds[i].section};
    }
    use.resource = CAPACITY_LINK;
    return use;
}

static capacity_use use_of(const capacity_try *t, capacity_resource resource)
{
    if (resource == CAPACITY_LINK)
        return use_of_links(t);
    if (resource == CAPACITY_SESSIONS)
        return (capacity_use){resource, capacity_mean(t, CAPACITY_SESSION_LOAD), NULL, NULL};
    return (capacity_use){t->is_limited_by_packets ? CAPACITY_PACKETS : CAPACITY_BITS,
                          capacity_mean(t, "busiest_load"), NULL, NULL};
}

capacity_use capacity_tightest(const capacity_try *t)
{
    static const capacity_resource all[] = {CAPACITY_BITS, CAPACITY_SESSIONS, CAPACITY_LINK};
    capacity_use tightest = {0};
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        const capacity_use use = use_of(t, all[i]);
        if (use.load > tightest.load)
            tightest = use;
    }
    return tightest;
}

static bool is_of_agents(capacity_resource resource)
{
    return resource == CAPACITY_BITS || resource == CAPACITY_PACKETS;
}

/* A requirement on the load of agents may decide while another resource is fuller. */
capacity_use capacity_deciding_resource(const capacity_question *q, const capacity_policy *p)
{
    static const double FULL = 0.95, SAME = 0.02;
    const capacity_try *limit = capacity_limit(q, p), *beyond = capacity_deciding(q, p);
    const capacity_try *busiest = capacity_busiest(p, limit->index);
    const capacity_try *fullest = capacity_fullest(p, limit->index);
    if (beyond == limit)
        return capacity_tightest(fullest);
    if (capacity_fails_only_in_outage(beyond))
        return (capacity_use){0};
    const analysis_requirement *unmet = capacity_first_unmet(p, beyond);
    const capacity_use there = capacity_tightest(beyond);
    if (!beyond->fault && unmet && capacity_is_about(unmet, CAPACITY_LOAD_METRICS))
        return use_of(busiest, CAPACITY_BITS);
    const bool loads_agents = is_of_agents(there.resource);
    const capacity_use here = use_of(loads_agents ? busiest : fullest, there.resource);
    const bool is_fuller = loads_agents ? beyond->network->load > limit->network->load * (1 + 1e-6)
                                        : there.load > here.load + SAME;
    const bool is_full = there.load >= FULL && !p->sizes_buffers;
    return there.resource && (is_fuller || is_full) ? here : (capacity_use){0};
}

const capacity_try *capacity_quoted(const capacity_question *q, const capacity_policy *p)
{
    if (!p->stated.found)
        return capacity_busiest(p, capacity_nearest(p)->index);
    const capacity_resource resource = capacity_deciding_resource(q, p).resource;
    const guint index = capacity_limit(q, p)->index;
    return resource && !is_of_agents(resource) ? capacity_fullest(p, index)
                                               : capacity_busiest(p, index);
}

bool capacity_is_due_to_policy(const capacity_policy *p, const capacity_try *t)
{
    static const double UNEVEN = 1.1;
    const analysis_requirement *r = capacity_limit_on(p->requirements, "busiest_load peak_load");
    const capacity_network *n = t->network;
    const double allowed = r ? fmin(r->value, 1) : 1;
    const double busiest = capacity_largest(t, r ? r->metric : CAPACITY_LASTING_AGENT_LOAD);
    return !t->alone.holds && !capacity_fails_only_in_outage(t) && n->in_service > 1 &&
           busiest > allowed && UNEVEN * n->load < allowed && n->heaviest_node < allowed;
}

double capacity_limit_load(const capacity_question *q, const capacity_policy *p)
{
    return p->stated.found ? capacity_limit(q, p)->network->load : NAN;
}
