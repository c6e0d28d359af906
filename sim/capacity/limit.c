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

/* A requirement on the load of agents may decide while another resource is fuller. */
capacity_use capacity_deciding_resource(const capacity_question *q, const capacity_policy *p)
{
    static const double FULL = 0.95, SAME = 0.02;
    const capacity_try *limit = capacity_limit(q, p), *beyond = capacity_deciding(q, p);
    const capacity_try *busiest = capacity_busiest(p, limit->index);
    if (beyond == limit)
        return capacity_tightest(busiest);
    if (capacity_fails_only_in_outage(beyond))
        return (capacity_use){0};
    const analysis_requirement *unmet = capacity_first_unmet(p, beyond);
    const capacity_use there = capacity_tightest(beyond);
    if (!beyond->fault && unmet && capacity_is_about(unmet, CAPACITY_LOAD_METRICS))
        return use_of(busiest, CAPACITY_BITS);
    const bool loads_agents = there.resource == CAPACITY_BITS || there.resource == CAPACITY_PACKETS;
    const capacity_use here = use_of(loads_agents ? busiest : limit, there.resource);
    const bool is_fuller = loads_agents ? beyond->network->load > limit->network->load * (1 + 1e-6)
                                        : there.load > here.load + SAME;
    const bool is_full = there.load >= FULL && !p->sizes_buffers;
    return there.resource && (is_fuller || is_full) ? here : (capacity_use){0};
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

bool capacity_has_drifting_queues(analysis_results *results, const capacity_try *t)
{
    enum { FEWEST = 5 };
    g_autofree char *ids = analysis_ids(t->run_ids);
    double warm_up_s = analysis_warm_up_s(results, g_array_index(t->run_ids, int64_t, 0));
    return t->run_ids->len >= FEWEST && analysis_number(results,
        "WITH x AS (SELECT run_id, queue_bytes AS q, 2 * t_ns > %.0f + max(t_ns) OVER () AS late"
        "  FROM ha_sample WHERE run_id IN (%s) AND t_ns > %.0f),"
        " y AS (SELECT avg(CASE WHEN late THEN q ELSE -q END) AS d, avg(q) AS level FROM x"
        "  GROUP BY run_id), z AS (SELECT count(*) AS n, avg(d) AS d, avg(d * d) AS dd,"
        "  avg(level) AS level FROM y)"
        " SELECT abs(d) > level / 8 AND d * d * n > 16 * (dd - d * d) FROM z",
        1e9 * warm_up_s, ids, 1e9 * warm_up_s) > 0;
}
