/* See config_sites.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/config_sites.h"

#include <string.h>

#include "models/base/keys.h"
#include "models/config/config_failures.h"
#include "sim/engine/list.h"
#include "sim/engine/nearest.h"

#define X(...) KEY(model_site_config, __VA_ARGS__)
static const sim_key site_keys[] = {
    X(agents, "agents", STRING, "",
      "home agents at this site, given as names (a list, or a range such as gw1-gw4) or as a "
      "number. For example, 2 in [site lyon] creates lyon0 and lyon1"),
    X(cells, "cells", STRING, "", "access routers at this site, by number, such as 0-2, 5"),
    X(backhaul.delay_ns, "delay", TIME, "4 ms",
      "one-way delay between the site and the core. Packets between a node and an agent of the "
      "same site do not cross the core", 0, 1e11),
    X(backhaul.rate_bps, "rate", RATE, "unlimited",
      "rate of the backhaul link between the site and the core, in each direction", 0, NO_MAX),
    X(backhaul.limit_packets, "queue-limit", PACKETS, "1000 packets",
      "buffer size of the backhaul link, in each direction", 0, NO_MAX, .idle = "rate=unlimited",
      .scaling = SIM_SCALING_BUFFER),
    X(each.capacity_bps, "capacity", RATE, "=home-agents.capacity",
      "capacity of each agent at this site", 0, 1e13),
    X(each.capacity_pps, "capacity-packets", PPS, "=home-agents.capacity-packets",
      "limit in packets per second of each agent at this site", 0, 1e9),
    X(each.per_packet_ns, "per-packet", TIME, "=home-agents.per-packet",
      "processing time per packet of each agent at this site", 0, 1e10,
      .scaling = SIM_SCALING_WORK),
    X(each.queue_packets, "agent-queue-limit", PACKETS, "=home-agents.queue-limit",
      "queue limit of each agent at this site, in packets", 0, NO_MAX,
      .scaling = SIM_SCALING_BUFFER),
    X(each.queue_bytes, "agent-queue-limit-bytes", BYTES, "=home-agents.queue-limit-bytes",
      "queue limit of each agent at this site, in bytes", 0, NO_MAX, .scaling = SIM_SCALING_BUFFER),
    X(each.max_bindings, "max-bindings", INT, "=home-agents.max-bindings",
      "maximum number of bindings of each agent at this site; 0: no limit", 0, 4e9),
};

const sim_group model_site_group = {
    TABLE("site", site_keys, model_site_config,
          "a named site of a multi-site topology, with home agents and access routers"),
    .named = true};

static const sim_key distance_keys[] = {
    KEY(model_distance_config, between, "between", STRING, "",
        "the two sites between which this section sets the delay, such as `lyon, nice`"),
    KEY(model_distance_config, delay_ns, "delay", TIME, "4 ms",
        "one-way delay between the two sites. Without this section, it is the delay from one site "
        "to the core network, across it, and on to the other site",
        0, 1e11),
};

const sim_group model_distance_group = {
    TABLE("distance", distance_keys, model_distance_config,
          "a delay between two sites that differs from that of the path through the core"),
    .named = true};

static char **site_agents_of(const sim_section *site)
{
    const char *agents = ((const model_site_config *)site->base)->agents;
    guint64 n;
    if (!g_ascii_string_to_unsigned(agents + (*agents == '+'), 10, 0, MODEL_MAX_AGENTS, &n, NULL))
        return sim_list_split(agents);
    g_autoptr(GStrvBuilder) names = g_strv_builder_new();
    for (guint64 i = 0; i < n; i++) {
        g_autofree char *name = g_strdup_printf("%s%" G_GUINT64_FORMAT, site->name, i);
        g_strv_builder_add(names, name);
    }
    return g_strv_builder_end(names);
}

char **model_sites_agents(const sim_config *config, const char *name)
{
    const sim_section *site;
    g_autoptr(GStrvBuilder) all = g_strv_builder_new();
    for (size_t i = 0; (site = sim_config_instance(config, "site", i)); i++) {
        if (name && strcmp(name, site->name) != 0)
            continue;
        g_auto(GStrv) names = site_agents_of(site);
        g_strv_builder_addv(all, (const char **)names);
    }
    return sim_config_instance(config, "site", 0) ? g_strv_builder_end(all) : NULL;
}

static bool is_included_site(const model_sites *r, uint32_t site)
{
    const sim_section *s = r->sections[site];
    return s->line > 0 && strcmp(s->file, s->top) != 0;
}

static bool claim(const model_sites *r, uint32_t site, const char *key, uint32_t *of,
                  uint32_t first, uint32_t last, GError **error)
{
    for (uint32_t i = first; i <= last; i++) {
        if (of[i] != MODEL_NO_INDEX)
            return sim_config_fail(r->sections[site], key, error, "%u is already in [site %s]%s", i,
                                   r->sections[of[i]]->name,
                                   is_included_site(r, site) == is_included_site(r, of[i]) ? ""
                                   : "; to drop an included site, write `remove = yes` in its "
                                     "section, or in [site *] for all");
        of[i] = site;
    }
    return true;
}

static bool read_agents(const model_settings *s, const model_sites *r, uint32_t site,
                        GError **error)
{
    g_auto(GStrv) names = site_agents_of(r->sections[site]);
    for (char **name = names; *name; name++) {
        const model_agent_settings *agent =
            model_settings_agent(s, r->sections[site], "agents", *name, error);
        uint32_t i = agent ? (uint32_t)(agent - s->agents) : 0;
        if (!agent || !claim(r, site, "agents", r->of_agent, i, i, error))
            return false;
    }
    return true;
}

static bool read_cells(const model_settings *s, const model_sites *r, uint32_t site,
                       GError **error)
{
    g_autoptr(GArray) ranges = g_array_new(FALSE, FALSE, sizeof(sim_list_range));
    g_autofree char *wrong = sim_list_numbers(model_site(r, site)->cells, "ar", ranges);
    uint32_t most = (uint32_t)s->access->routers - 1;
    for (guint i = 0; !wrong && i < ranges->len; i++) {
        const sim_list_range *range = &g_array_index(ranges, sim_list_range, i);
        uint64_t last = range->last == UINT64_MAX ? MAX(most, range->first) : range->last;
        if (last > most && last > range->first)
            wrong = g_strdup_printf("%" G_GUINT64_FORMAT "-%" G_GUINT64_FORMAT, range->first, last);
        else if (last > most)
            wrong = g_strdup_printf("%" G_GUINT64_FORMAT, last);
        else if (!claim(r, site, "cells", r->of_cell, (uint32_t)range->first, (uint32_t)last,
                        error))
            return false;
    }
    return !wrong || sim_config_fail(r->sections[site], "cells", error,
                                     "`%s` is not a number from 0 to %u, or a range such as 0-%u. "
                                     "Cells are numbered from 0; `routers` of [access] adds more",
                                     wrong, most, most);
}

static void set_distance(const model_sites *r, uint32_t from, uint32_t to, int64_t delay_ns)
{
    if (!r->distance_ns[from]) {
        r->distance_ns[from] = g_new(int64_t, r->n);
        for (uint32_t i = 0; i < r->n; i++)
            r->distance_ns[from][i] = -1;
    }
    r->distance_ns[from][to] = delay_ns;
}

static bool read_distances(const model_settings *s, GError **error)
{
    const sim_section *at;
    for (size_t k = 0; (at = sim_config_instance(s->config, "distance", k)); k++) {
        const model_distance_config *c = at->base;
        g_auto(GStrv) names = sim_list_split(c->between);
        bool two = g_strv_length(names) == 2;
        uint32_t i = two ? model_sites_find(s->sites, names[0]) : MODEL_NO_INDEX;
        uint32_t j = two ? model_sites_find(s->sites, names[1]) : MODEL_NO_INDEX;
        if (i == MODEL_NO_INDEX || j == MODEL_NO_INDEX || i == j)
            return sim_config_fail(at, "between", error, "expected the names of two [site NAME], "
                                   "as `lyon, nice`");
        set_distance(s->sites, i, j, c->delay_ns);
        set_distance(s->sites, j, i, c->delay_ns);
    }
    return true;
}

static bool read_site_of_correspondents(const model_settings *s, GError **error)
{
    const sim_section *at = sim_config_section(s->config, "correspondents");
    const char *name = s->correspondents->site;
    uint32_t site = model_sites_find(s->sites, name);
    if (*name && site == MODEL_NO_INDEX)
        return model_sites_refuse(s->sites, at, name, error);
    if (s->sites)
        s->sites->of_correspondents = site;
    return true;
}

bool model_settings_read_sites(model_settings *s, GError **error)
{
    uint32_t n = 0, cells = (uint32_t)s->access->routers;
    while (sim_config_instance(s->config, "site", n))
        n++;
    if (n == 0)
        return read_distances(s, error) && read_site_of_correspondents(s, error);
    model_sites *r = s->sites = g_new0(model_sites, 1);
    r->n = n;
    r->sections = g_new(const sim_section *, n);
    r->of_agent = g_new(uint32_t, s->n_agents);
    r->of_cell = g_new(uint32_t, cells);
    r->cells = g_new(GArray *, n);
    r->by_name = g_hash_table_new(g_str_hash, g_str_equal);
    r->core_delay_ns = s->access->core_delay_ns;
    r->distance_ns = g_new0(int64_t *, n);
    memset(r->of_agent, 0xff, s->n_agents * sizeof *r->of_agent);       /* MODEL_NO_INDEX */
    memset(r->of_cell, 0xff, cells * sizeof *r->of_cell);
    for (uint32_t i = 0; i < n; i++) {
        r->sections[i] = sim_config_instance(s->config, "site", i);
        r->cells[i] = g_array_new(FALSE, FALSE, sizeof(uint32_t));
        g_hash_table_insert(r->by_name, (gpointer)r->sections[i]->name, GUINT_TO_POINTER(i + 1));
    }
    for (uint32_t i = 0; i < n; i++)
        if (!read_agents(s, r, i, error) || !read_cells(s, r, i, error))
            return false;
    for (uint32_t i = 0; i < cells; i++) {
        if (r->of_cell[i] == MODEL_NO_INDEX)
            return sim_config_fail(r->sections[0], "cells", error, "cell %u is in no site: once "
                                   "there is a [site], each cell needs one. List the cells "
                                   "of each site, as in `cells = 0-1`", i);
        g_array_append_val(r->cells[r->of_cell[i]], i);
    }
    return read_distances(s, error) && read_site_of_correspondents(s, error);
}

void model_sites_free(model_sites *r)
{
    if (!r)
        return;
    g_free(r->sections);
    g_free(r->of_agent);
    g_free(r->of_cell);
    g_hash_table_unref(r->by_name);
    for (uint32_t i = 0; i < r->n; i++) {
        g_array_unref(r->cells[i]);
        g_free(r->distance_ns[i]);
    }
    g_free(r->cells);
    g_free(r->distance_ns);
    g_free(r);
}

uint32_t model_sites_find(const model_sites *r, const char *name)
{
    uint32_t number = r ? GPOINTER_TO_UINT(g_hash_table_lookup(r->by_name, name)) : 0;
    return number > 0 ? number - 1 : MODEL_NO_INDEX;
}

bool model_sites_refuse(const model_sites *sites, const sim_section *at, const char *name,
                        GError **error)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (uint32_t i = 0; sites && i < sites->n; i++)
        g_ptr_array_add(names, (gpointer)sites->sections[i]->name);
    return sim_config_fail(at, "site", error, "there is no [site %s]%s", name, names->len > 0
                           ? sim_name_hint(name, names) : ": add that section, or remove `site`");
}

double model_sites_share(const model_settings *s, const model_traffic_settings *t)
{
    if (!*t->site)
        return 1;
    return (double)s->sites->cells[model_sites_find(s->sites, t->site)]->len /
           (double)s->access->routers;
}
