/* See links.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/links.h"

#include "analysis/base/format.h"

bool analysis_is_link_load(const char *metric)
{
    return g_regex_match_simple("^(backhaul|home_link|access|correspondent|lasting_link)_load",
                                metric, 0, 0);
}

double analysis_busiest_link_load(analysis_results *r, const char *ids)
{
    return analysis_number(r,
        "SELECT coalesce(avg(load), 0) FROM (SELECT max(value) AS load FROM metric"
        " WHERE run_id IN (%s) AND node_id IS NULL AND " ANALYSIS_IS_LINK_LOAD " GROUP BY run_id)",
        ids);
}

const char *analysis_overloaded_links_note(analysis_results *r, const char *ids)
{
    enum { MOST_NAMED = 3 };
    g_autoptr(GPtrArray) links = analysis_texts(r,
        "SELECT printf('%%s (up to %%.0f %%%% under %%s)', link, 100 * max(load),"
        "  group_concat(policy, ' or ')) FROM"
        " (SELECT " ANALYSIS_LINK_WORDS " AS link, policy, max(value) AS load"
        "  FROM metric JOIN run USING (run_id) WHERE run_id IN (%s) AND node_id IS NULL"
        "  AND value > 1.005 AND " ANALYSIS_IS_LINK_LOAD " GROUP BY link, policy)"
        " GROUP BY link ORDER BY max(load) DESC, link", ids);
    if (links->len == 0)
        return NULL;
    g_autoptr(GString) names = g_string_new(NULL);
    for (guint i = 0; i < MIN(links->len, MOST_NAMED); i++)
        g_string_append_printf(names, "%s%s", i > 0 ? ", " : "", (char *)links->pdata[i]);
    if (links->len > MOST_NAMED)
        g_string_append_printf(names, ", and %u more", links->len - MOST_NAMED);
    return analysis_print("%s overloaded, which the queues and loads of agents do not show: %s. "
                          "To remove that bottleneck, raise %s `rate`",
                          links->len == 1 ? "a link was" : "links were", names->str,
                          links->len == 1 ? "its" : "their");
}
