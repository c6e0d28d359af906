/* Relates the interval that is explained for an agent to the whole run. See explain.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/format.h"
#include "analysis/explain/explain_private.h"
#include "analysis/results/clock.h"
#include "analysis/results/run_values.h"

/* Append "ha0 was overloaded from 14 s to 60 s.", with the longest periods in order of time. */
static void add_overloads(analysis_results *r, int64_t run_id, const analysis_agent_story *story,
                          GString *out)
{
    enum { MOST_NAMED = 3 };
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, 0, story->self->name,
        "SELECT * FROM (SELECT began_ns / 1e9, ended_ns / 1e9, count(*) OVER (),"
        "  sum(ended_ns - began_ns) OVER () / 1e9 FROM overload JOIN node USING (run_id, node_id)"
        "  WHERE run_id = ?1 AND name = ?3 ORDER BY ended_ns - began_ns DESC, began_ns LIMIT %d)"
        " ORDER BY 1", MOST_NAMED);
    guint named = 0;
    while (analysis_row(r, s)) {
        const int periods = sqlite3_column_int(s, 2);
        if (named == 0)
            g_string_append_printf(out, "%s was overloaded", story->self->name);
        if (named == 0 && periods > MOST_NAMED)
            g_string_append_printf(out, " for %.0f s in %d periods, the three longest",
                                   sqlite3_column_double(s, 3), periods);
        g_string_append_printf(out, "%s from %s to %s", named++ > 0 ? "," : "",
                               analysis_time_text(story->clock_s, sqlite3_column_double(s, 0), -1),
                               analysis_time_text(story->clock_s, sqlite3_column_double(s, 1), -1));
    }
    g_string_append(out, named > 0 ? ". Overload is judged by the preceding 10 s, so it lags the "
                                     "traffic. " : "");
}

/* Append "ha3 joined at 150 s." if the agent joined late. If the explained interval lies before
 * that time, its own account says so already. */
static void add_late_join(analysis_results *r, int64_t run_id, const analysis_agent_story *story,
                          GString *out)
{
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, 0, story->self->name,
        "SELECT t_ns / 1e9 FROM event WHERE run_id = ?1 AND kind = 'agent-joined' AND t_ns > 0"
        " AND from_node_id = (SELECT node_id FROM node WHERE run_id = ?1 AND name = ?3)");
    if (story->self->joins_s == 0 && analysis_row(r, s))
        g_string_append_printf(out, "%s joined at %s. ", story->self->name,
                               analysis_time_text(story->clock_s, sqlite3_column_double(s, 0), -1));
}

/* Append the failures and drains of the agent, except the one in the interval, which is explained
 * in detail. */
static void add_other_failures(analysis_results *r, int64_t run_id,
                               const analysis_agent_story *story, GString *out)
{
    enum { MOST_NAMED = 3 };
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, 0, story->self->name,
        "SELECT began_ns / 1e9, ended_ns / 1e9, failure.kind = 'leave' FROM failure"
        " JOIN node USING (run_id, node_id) WHERE run_id = ?1 AND node.name = ?3"
        " ORDER BY began_ns");
    guint periods = 0;
    while (analysis_row(r, s)) {
        const double from_s = sqlite3_column_double(s, 0);
        if ((story->failure && story->failure->began_s == from_s) || periods++ >= MOST_NAMED)
            continue;
        if (periods == 1)
            g_string_append_printf(out, "%s was", story->self->name);
        g_string_append_printf(out, "%s %s from %s to %s", periods > 1 ? "," : "",
                               sqlite3_column_int(s, 2) ? "shutting down or stopped"
                                                        : "out of service",
                               analysis_time_text(story->clock_s, from_s, -1),
                               sqlite3_column_type(s, 1) == SQLITE_NULL ? "the end"
                               : analysis_time_text(story->clock_s, sqlite3_column_double(s, 1),
                                                    -1));
    }
    if (periods > 0)
        g_string_append_printf(out, "%s (--at in that time shows the effects). ",
                               periods > MOST_NAMED ? " and later" : "");
}

/* Append the agent's losses as all of `explain` counts them, and relate them to the number in the
 * summary of `run`. */
static void add_agent_losses(analysis_results *r, int64_t run_id, const analysis_agent_story *story,
                             GString *out)
{
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, 0, story->self->name,
        "SELECT total(packets), total(packets * (cause = 'queue-full')) FROM application_loss"
        " JOIN node USING (run_id, node_id) WHERE run_id = ?1 AND name = ?3");
    if (!analysis_row(r, s))
        return;
    const double lost = sqlite3_column_double(s, 0), overflowed = sqlite3_column_double(s, 1);
    g_string_append_printf(out, "In the whole run, %s lost %s application packet%s",
                           story->self->name, lost > 0 ? analysis_format_count(lost) : "no",
                           lost == 1 ? "" : "s");
    if (overflowed > 0)
        g_string_append_printf(out, ", %s at its full queue",
                               overflowed < lost ? analysis_format_count(overflowed) : "all");
    g_string_append(out, ". ");
    if (analysis_any(r, "SELECT 1 FROM failure WHERE run_id = %" G_GINT64_FORMAT, run_id))
        g_string_append(out, "This excludes what the nodes of a failed agent lost elsewhere, as at "
                             "the router. ");
    g_autofree char *id = g_strdup_printf("%" G_GINT64_FORMAT, run_id);
    const analysis_sample dropped = analysis_agent_metric(r, &(analysis_runs){.ids = id},
                                                          story->self->name, "dropped_packets");
    if (dropped.n > 0 && dropped.mean != lost)
        g_string_append_printf(out, "Its metric `dropped_packets` is %s: that excludes the "
                               "warm-up, and includes signalling and packets addressed to other "
                               "nodes. ", analysis_format_count(dropped.mean));
}

/* The rejected nodes lose their packets elsewhere, so the agent's own losses do not show this. */
static void add_rejections(analysis_results *r, int64_t run_id, const analysis_agent_story *story,
                           GString *out)
{
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, 0, story->self->name,
        "SELECT count(*), min(t_ns) / 1e9, max(t_ns) / 1e9 FROM event WHERE run_id = ?1 AND "
        ANALYSIS_REJECTED_AT_LIMIT " AND to_node_id = (SELECT node_id FROM node WHERE run_id = ?1"
        "  AND name = ?3)");
    const double rejected = analysis_row(r, s) ? sqlite3_column_double(s, 0) : 0;
    if (rejected == 0)
        return;
    const char *count = story->is_sample ? "registrations"
        : analysis_print("%s registration%s", analysis_format_count(rejected),
                         rejected == 1 ? "" : "s");
    g_string_append_printf(out, "%s rejected %s at `max-bindings`, %sat %s", story->self->name,
                           count, rejected > 1 ? "first " : "",
                           analysis_time_text(story->clock_s, sqlite3_column_double(s, 1), 1));
    if (rejected > 1)
        g_string_append_printf(out, " and last at %s",
                               analysis_time_text(story->clock_s, sqlite3_column_double(s, 2), 1));
    g_string_append(out, ". ");
}

char *analysis_agent_whole_run(analysis_results *r, int64_t run_id,
                               const analysis_agent_story *story)
{
    GString *out = g_string_new(NULL);
    add_late_join(r, run_id, story, out);
    add_overloads(r, run_id, story, out);
    add_rejections(r, run_id, story, out);
    add_other_failures(r, run_id, story, out);
    add_agent_losses(r, run_id, story, out);
    g_string_append_printf(out, "The %s covers only the time from %s to %s%s; --at selects "
                           "another.", story->failure ? "table below" : "following",
                           analysis_time_text(story->clock_s, story->from_s, -1),
                           analysis_time_text(story->clock_s, story->to_s, -1),
                           story->in_warm_up ? ", which begins in the warm-up" : "");
    return g_string_free(out, FALSE);
}
