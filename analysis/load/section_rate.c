/* See section_rate.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/load/section_rate.h"

#include <math.h>

#include "analysis/base/format.h"
#include "analysis/load/samples.h"

static double section_quantity(analysis_results *r, const analysis_runs *run, const char *section,
                               const char *key)
{
    return analysis_number(r, "SELECT quantity(value) FROM run_param WHERE run_id = %s"
                           " AND key = %s || '.%s'", run->ids, analysis_sql_text(section), key);
}

double analysis_section_rate_bps(analysis_results *r, int64_t run_id, const char *section)
{
    g_autoptr(GPtrArray) groups = analysis_group_runs(r, &run_id, 1, NULL);
    if (!groups)
        return NAN;
    const analysis_runs *run = groups->pdata[0];
    const double size = section_quantity(r, run, section, "packet-size");
    const double header = section_quantity(r, run, "home-agents", "tunnel-overhead");
    const double mtu = fmin(section_quantity(r, run, "access", "mtu"),
                            section_quantity(r, run, "home-link", "mtu"));
    g_autofree char *esp = analysis_recorded(r, run_id, "ipsec.payload");
    if (size + header > mtu || g_strcmp0(esp, "on") == 0)
        return NAN;
    g_autofree char *direction =
        analysis_recorded(r, run_id, analysis_print("%s.direction", section));
    const double downlink = g_strcmp0(direction, "up") == 0 ? 0
                          : g_strcmp0(direction, "both") == 0 ? 0.5 : 1;
    double capacity_pps = 0;
    g_autoptr(GPtrArray) agents = analysis_agents(r, run->ids);
    ANALYSIS_EACH(const char, agent, agents) {
        const analysis_server server = analysis_agent_server(r, run, agent);
        capacity_pps += 1 / analysis_server_load(&server, 1, size + downlink * header, 1);
    }
    return section_quantity(r, run, section, "load") / 100 * capacity_pps * 8 * size;
}
