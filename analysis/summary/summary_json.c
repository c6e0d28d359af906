/* The summary as JSON: one object per run, nothing averaged. See summary.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <string.h>

#include "analysis/base/json.h"
#include "analysis/results/losses.h"
#include "analysis/results/scale_label.h"
#include "analysis/summary/summary.h"

static void put_column(GString *out, const char *name, sqlite3_stmt *s, int i)
{
    if (sqlite3_column_type(s, i) == SQLITE_INTEGER || sqlite3_column_type(s, i) == SQLITE_FLOAT)
        analysis_json_number(out, name, sqlite3_column_double(s, i));
    else
        analysis_json_text(out, name, (const char *)sqlite3_column_text(s, i));
}

/* Write each row as an object, whose members are the columns. */
static void put_objects(analysis_results *r, GString *out, const char *sql, int64_t run_id)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id, "%s", sql);
    while (analysis_row(r, s)) {
        analysis_json_begin(out, 6, NULL, '{');
        for (int i = 0; i < sqlite3_column_count(s); i++)
            put_column(out, sqlite3_column_name(s, i), s, i);
        analysis_json_close(out, "}");
    }
}

static void put_array(analysis_results *r, GString *out, const char *name, const char *sql,
                      int64_t run_id)
{
    analysis_json_begin(out, 5, name, '[');
    put_objects(r, out, sql, run_id);
    analysis_json_close(out, "]");
}

static void put_json_run_metrics(analysis_results *r, GString *out, int64_t run_id)
{
    static const char sql[] =
        "SELECT name, value FROM metric WHERE run_id = ? AND node_id IS NULL";
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id, sql);
    analysis_json_begin(out, 5, "metrics", '{');
    while (analysis_row(r, s)) {
        analysis_json_line(out, 6);
        put_column(out, (const char *)sqlite3_column_text(s, 0), s, 1);
    }
    analysis_json_close(out, "}");
}

static void put_json_run_losses(analysis_results *r, GString *out, int64_t id)
{
    g_autofree char *ids = g_strdup_printf("%" G_GINT64_FORMAT, id);
    const analysis_runs runs = {.ids = ids};
    g_autoptr(GPtrArray) lines = analysis_losses(r, ids);
    analysis_json_begin(out, 5, "losses", '[');
    ANALYSIS_EACH(const analysis_loss, line, lines) {
        analysis_json_begin(out, 6, NULL, '{');
        analysis_loss_json(line, out);
        analysis_json_number(out, "packets", analysis_loss_value(r, &runs, line).mean);
        analysis_json_close(out, "}");
    }
    analysis_json_close(out, "]");
}

static const char agents[] =
    "SELECT n.name AS agent,"
    " max(iif(m.name = 'load_bps', m.value, NULL)) AS load_bps,"
    " max(iif(m.name = 'offered_load', m.value, NULL)) AS offered_load,"
    " max(iif(m.name = 'mn_mean', m.value, NULL)) AS mn_mean,"
    " (SELECT x.mn_count FROM ha_sample x WHERE x.run_id = n.run_id AND x.node_id = n.node_id"
    "  AND x.run_id NOT IN (" ANALYSIS_RUNS_WITHOUT_NODE_COUNTS " AND run_id = n.run_id)"
    "  ORDER BY x.t_ns DESC LIMIT 1) AS mn_at_end,"
    " max(iif(m.name = 'mn_max', m.value, NULL)) AS mn_max,"
    " max(iif(m.name = 'peak_queue_packets', m.value, NULL)) AS peak_queue_packets,"
    " max(iif(m.name = 'peak_queue_bytes', m.value, NULL)) AS peak_queue_bytes,"
    " max(iif(m.name = 'tunnelled_packets', m.value, NULL)) AS tunnelled_packets,"
    " max(iif(m.name = 'tunnelled_bytes', m.value, NULL)) AS tunnelled_bytes,"
    " max(iif(m.name = 'dropped_packets', m.value, NULL)) AS dropped_packets"
    " FROM node n LEFT JOIN metric m USING (run_id, node_id)"
    " WHERE n.run_id = ? AND n.kind = 'home-agent' GROUP BY n.node_id";

static void put_run(analysis_results *r, GString *out, int64_t id)
{
    analysis_json_begin(out, 4, NULL, '{');
    g_string_append(out, "\"run\": ");
    put_objects(r, out, "SELECT * FROM run WHERE run_id = ?", id);
    put_json_run_metrics(r, out, id);
    put_array(r, out, "agents", agents, id);
    put_array(r, out, "loss",
              "SELECT node, cause, packets, bytes FROM loss_by_cause WHERE run_id = ?", id);
    put_json_run_losses(r, out, id);
    put_array(r, out, "signalling",
              "SELECT node, message, packets, bytes FROM signalling_by_message WHERE run_id = ?",
              id);
    put_array(r, out, "notes", "SELECT text FROM note WHERE run_id = ?", id);
    analysis_json_close(out, "}");
}

void analysis_summary_json(analysis_results *results, const GPtrArray *groups, GString *out)
{
    analysis_json_open(out, NULL, '{');
    analysis_json_text(out, "results", results->path);
    analysis_json_begin(out, 2, "runs", '[');
    ANALYSIS_EACH(const analysis_runs, runs, groups)
        for (guint i = 0; i < runs->run_ids->len; i++)
            put_run(results, out, g_array_index(runs->run_ids, int64_t, i));
    analysis_json_close(out, "]}\n");
}
