/* See legacy.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/results/legacy.h"

#include "analysis/base/format.h"

/* `agents` is a list of names, or a number of agents whose names begin with `stem`. */
static void add_agents_in_order(const char *stem, const char *agents, GPtrArray *names)
{
    guint64 count;
    if (g_ascii_string_to_unsigned(agents + (*agents == '+'), 10, 0, G_MAXUINT16, &count, NULL)) {
        for (guint i = 0; i < count; i++)
            g_ptr_array_add(names, g_strdup_printf("%s%u", stem, i));
        return;
    }
    g_auto(GStrv) listed = g_strsplit(agents, ",", -1);
    for (char **name = listed; *name; name++)
        if (*g_strstrip(*name))
            g_ptr_array_add(names, g_strdup(*name));
}

/* The names in the order of model_agent_names. Table node does not keep that order. */
static GPtrArray *agents_in_scenario_order(analysis_results *r, int64_t run_id)
{
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) sites = analysis_texts(r,
        "SELECT substr(key, length('site ') + 1, length(key) - length('site .agents'))"
        " FROM run_param WHERE run_id = %" G_GINT64_FORMAT " AND key GLOB 'site *.agents'", run_id);
    g_ptr_array_sort(sites, analysis_by_name);
    ANALYSIS_EACH(const char, site, sites) {
        g_autofree char *key = g_strdup_printf("site %s.agents", site);
        g_autofree char *agents = analysis_recorded(r, run_id, key);
        add_agents_in_order(site, agents ? agents : "", names);
    }
    if (sites->len == 0) {
        g_autofree char *agents = analysis_text(r,
            "SELECT coalesce(nullif(value, ''), (SELECT count(*) FROM node WHERE run_id = p.run_id"
            " AND kind = 'home-agent')) FROM run_param p WHERE run_id = %" G_GINT64_FORMAT
            " AND key = 'home-agents.names'", run_id);
        add_agents_in_order("ha", agents ? agents : "", names);
    }
    return names;
}

bool analysis_is_legacy_agent(analysis_results *r, int64_t run_id, const char *name)
{
    const double count = analysis_number(r, "SELECT quantity(value) FROM run_param WHERE run_id = %"
        G_GINT64_FORMAT " AND key = 'home-agents.legacy-count'", run_id);
    if (count > 0) {
        g_autoptr(GPtrArray) names = agents_in_scenario_order(r, run_id);
        guint place;
        return g_ptr_array_find_with_equal_func(names, name, g_str_equal, &place) &&
               names->len - place <= count;
    }
    g_autofree char *key = g_strdup_printf("home-agent %s.legacy", name);
    g_autofree char *own = analysis_recorded(r, run_id, key);
    g_autofree char *common = analysis_recorded(r, run_id, "home-agents.legacy");
    return g_strcmp0(own, "on") == 0 ||
           (g_strcmp0(common, "on") == 0 && g_strcmp0(own, "off") != 0);
}
