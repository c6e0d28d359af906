/* See placeholders.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/figures/placeholders.h"

#include "analysis/base/format.h"
#include "analysis/figures/unserved.h"
#include "analysis/load/node_service.h"

void analysis_plot_placeholder(analysis_plot *p, const char *name, const char *columns)
{
    analysis_plot_block(p, name, analysis_print("%s\n# placeholder", columns));
}

/* Do the events of a group's run tell which agent has a node? */
static bool follows_nodes(analysis_plot *p, guint g)
{
    const int64_t run_id = analysis_plot_run(p, g);
    return !analysis_has_redundancy(p->results, run_id) &&
           !analysis_stays_unknown(p->results, run_id) &&
           !analysis_lacks_session_ends(p->results, run_id);
}

/* Such a run had a second count of its nodes, for the comparison with runs that tell less. It was
 * omitted if it equalled the first, because all nodes of a failed agent lost a packet within the
 * same step of the time axis. */
static bool had_second_count(analysis_plot *p, guint g, analysis_time_range window)
{
    bool all_follow = true;
    for (guint k = 0; k < p->shown; k++)
        all_follow = all_follow && follows_nodes(p, k);
    return !all_follow && follows_nodes(p, g) && analysis_any(p->results,
        "WITH axis(origin, step) AS (VALUES (%.0f, %.0f)) SELECT 1 FROM failure f JOIN axis"
        " WHERE run_id = %" G_GINT64_FORMAT " AND kind <> 'leave' AND nodes_bound >"
        " (SELECT count(DISTINCT mn_id) FROM outage o WHERE o.run_id = f.run_id"
        "  AND o.failure = f.failure AND o.began_ns > f.began_ns"
        "  AND (o.began_ns - origin) / step = (f.began_ns - origin) / step)", 1e9 * window.from_s,
        1e9 * (window.to_s - window.from_s) / ANALYSIS_UNSERVED_STEPS, analysis_plot_run(p, g));
}

/* Did earlier releases write a block of lost packets for this panel? They did if its run has
 * failures, and the run of any panel lost a packet within the window. */
static bool had_loss_lane(analysis_plot *p, guint g, analysis_time_range window)
{
    g_autofree char *runs = analysis_plot_run_ids(p);
    return analysis_has_table(p->results, "failure_traffic") &&
           analysis_any(p->results, "SELECT 1 FROM failure_traffic WHERE run_id = %"
                        G_GINT64_FORMAT, analysis_plot_run(p, g)) &&
           analysis_any(p->results, "SELECT 1 FROM failure_traffic WHERE run_id IN (%s)"
                        " AND lost_packets > 0 AND t_ns > %.0f AND t_ns < %.0f", runs,
                        1e9 * window.from_s, 1e9 * (window.to_s + 1));
}

void analysis_plot_lane_placeholders(analysis_plot *p, guint g, analysis_time_range window,
                                     bool has_unserved)
{
    if (has_unserved && had_second_count(p, g, window))
        analysis_plot_placeholder(p, "those that all panels count", "from-s to-s nodes");
    if (had_loss_lane(p, g, window))
        analysis_plot_placeholder(p, "packets lost", "from-s to-s packets");
}
