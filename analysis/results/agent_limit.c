/* See agent_limit.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/results/agent_limit.h"

double analysis_agent_limit(analysis_results *r, int64_t run_id, int64_t agent, const char *key,
                            const char *site_key)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id,
        "WITH keys(rank, key) AS (SELECT 1, 'home-agent ' || name || '.' || ?3 FROM node"
        "  WHERE run_id = ?1 AND node_id = ?2"
        " UNION ALL SELECT 2, 'site ' || site || '.%s' FROM site WHERE run_id = ?1 AND node_id = ?2"
        " UNION ALL SELECT 3, 'home-agents.' || ?3)"
        " SELECT iif(value = 'unlimited', 0, quantity(value)) FROM keys CROSS JOIN run_param"
        " USING (key) WHERE run_id = ?1 AND value <> 'default' ORDER BY rank LIMIT 1", site_key);
    sqlite3_bind_int64(s, 2, agent);
    sqlite3_bind_text(s, 3, key, -1, SQLITE_STATIC);
    return analysis_row(r, s) ? sqlite3_column_double(s, 0) : 0;
}

bool analysis_limits_each_group(analysis_results *r, const char *ids)
{
    return analysis_any(r, "SELECT 1 FROM run_param k JOIN run_param g USING (run_id)"
                           " WHERE run_id IN (%s) AND k.key = 'system.kind'"
                           " AND k.value = 'active-standby' AND g.key = 'system.groups'"
                           " AND quantity(g.value) > 1", ids);
}
