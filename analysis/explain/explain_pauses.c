/* Finds the periods in which a node was at home, or kept an agent that forwarded nothing. Table
 * node_service shows time at home as gaps, and does not show that an agent forwarded nothing.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/explain/explain_private.h"

#include <math.h>

/* A rejection with status 134 (duplicate address detection failed) ends a service at the same
 * instant only if the node gives up its home address. */
static void mark_given_up(analysis_results *r, int64_t run_id, const analysis_node_story *story)
{
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, story->id, NULL,
        "SELECT t_ns / 1e9 FROM event WHERE run_id = ?1 AND mn_id = ?2 AND kind = 'refused'"
        " AND detail = '134'");
    while (analysis_row(r, s))
        ANALYSIS_EACH(analysis_service, service, story->services)
            if (service->ended && service->to_s == sqlite3_column_double(s, 0))
                service->given_up = true;
}

bool analysis_has_given_up(const analysis_node_story *story, double second)
{
    const analysis_service *last = NULL;
    ANALYSIS_EACH(const analysis_service, service, story->services)
        if (service->from_s < second + 1)
            last = service;
    return last && last->given_up && last->to_s < second + 1;
}

void analysis_read_pauses(analysis_results *r, int64_t run_id, analysis_node_story *story)
{
    mark_given_up(r, run_id, story);
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, story->id, NULL,
        "SELECT max(f.began_ns, s.began_ns) / 1e9, min(ifnull(f.ended_ns, simulated_ns),"
        "  ifnull(s.ended_ns, simulated_ns)) / 1e9, a.name,"
        "  iif(f.kind = 'hang', 'agent-hung', 'agent-isolated')"
        " FROM node_service s JOIN run USING (run_id) JOIN failure f USING (run_id, node_id)"
        " JOIN node a USING (run_id, node_id) WHERE run_id = ?1 AND mn_id = ?2"
        " AND f.kind IN ('hang', 'isolate')"
        " UNION ALL SELECT began_ns / 1e9, ended_ns / 1e9, NULL, NULL FROM run_param"
        /* CROSS JOIN keeps SQLite from reading any path unless there is a home cell. */
        " CROSS JOIN node_path USING (run_id) CROSS JOIN node USING (run_id, node_id)"
        " WHERE run_id = ?1 AND key = 'access.home-cell' AND value <> '-1' AND mn_id = ?2"
        " AND name = 'ar' || value"
        " ORDER BY 1");
    while (analysis_row(r, s)) {
        analysis_pause pause = {sqlite3_column_double(s, 0), sqlite3_column_double(s, 1),
                                analysis_column(s, 2), analysis_column(s, 3)};
        if (story->left_s > 0)
            pause.to_s = fmin(pause.to_s, story->left_s);
        if (pause.to_s > pause.from_s)
            g_array_append_val(story->pauses, pause);
    }
}

double analysis_time_at_home(const analysis_node_story *story, double from_s, double to_s)
{
    double seconds = 0;
    ANALYSIS_EACH_IN(const analysis_pause, pause, story->pauses)
        if (!pause->agent)
            seconds += fmax(0, fmin(to_s, pause->to_s) - fmax(from_s, pause->from_s));
    return seconds;
}

double analysis_time_in_outage(const analysis_node_story *story, double from_s, double to_s)
{
    double seconds = 0;
    /* The outages of the two directions may overlap, so from_s moves past what has been counted. */
    ANALYSIS_EACH_IN(const analysis_node_outage, outage, story->outages) {
        seconds += fmax(0, fmin(to_s, outage->to_s) - fmax(from_s, outage->from_s));
        from_s = fmax(from_s, outage->to_s);
    }
    return seconds;
}
