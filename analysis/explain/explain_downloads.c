/* Reads the slowest downloads of a node, and what held them up.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/explain/explain_private.h"

#include <math.h>

/* Losses are recorded per second, so the query includes the second in which a download began. */
GPtrArray *analysis_read_downloads(analysis_results *r, int64_t run_id,
                                   const analysis_node_story *story)
{
    static const char sql[] =
        "WITH slowest AS (SELECT * FROM download WHERE run_id = ?1 AND mn_id = ?2"
        "  ORDER BY ended_ns - began_ns DESC, began_ns LIMIT 5),"
        " served AS (SELECT d.*, last.node_id AS agent, last.began_ns AS since_ns FROM slowest d"
        "  LEFT JOIN node_service last ON last.rowid = (SELECT s.rowid FROM node_service s"
        "   WHERE s.run_id = ?1 AND s.mn_id = ?2 AND s.began_ns <= d.ended_ns"
        "   ORDER BY s.began_ns DESC LIMIT 1))"
        " SELECT began_ns / 1e9, (ended_ns - began_ns) / 1e9, bytes, lost_packets, complete,"
        "  (SELECT name FROM node n WHERE n.run_id = ?1 AND n.node_id = agent),"
        "  (SELECT avg(queue_packets) FROM ha_sample q WHERE q.run_id = ?1 AND q.node_id = agent"
        "   AND t_ns BETWEEN max(began_ns, since_ns) - 1000000000 AND ended_ns),"
        "  (SELECT cause FROM node_loss l WHERE l.run_id = ?1 AND l.mn_id = ?2"
        "   AND t_ns BETWEEN began_ns - 1000000000 AND ended_ns"
        "   GROUP BY cause ORDER BY sum(packets) DESC, cause LIMIT 1),"
        "  (SELECT total(max(0, min(ifnull(s.ended_ns, d.ended_ns), d.ended_ns)"
        "   - max(s.began_ns, d.began_ns))) / 1e9 FROM node_service s"
        "   WHERE s.run_id = ?1 AND s.mn_id = ?2)"
        " FROM served d ORDER BY 2 DESC, 1";
    GPtrArray *all = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, story->id, NULL, sql);
    while (analysis_row(r, s)) {
        analysis_download *d = g_new(analysis_download, 1);
        *d = (analysis_download){
            .began_s = sqlite3_column_double(s, 0), .took_s = sqlite3_column_double(s, 1),
            .bytes = sqlite3_column_int64(s, 2), .lost = sqlite3_column_int64(s, 3),
            .complete = sqlite3_column_int(s, 4) != 0, .agent = analysis_column(s, 5),
            .queue = sqlite3_column_double(s, 6), .cause = analysis_column(s, 7)};
        d->outage_s = analysis_time_in_outage(story, d->began_s, d->began_s + d->took_s);
        d->home_s = analysis_time_at_home(story, d->began_s, d->began_s + d->took_s);
        d->unserved_s = fmax(0, d->took_s - d->home_s - sqlite3_column_double(s, 8));
        g_ptr_array_add(all, d);
    }
    return all;
}

const char *analysis_transfers_word(analysis_results *r, int64_t run_id)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id,
        "SELECT CASE ifnull(group_concat(DISTINCT d.value), 'down')"
        " WHEN 'down' THEN 'downloads' WHEN 'up' THEN 'uploads' ELSE 'transfers' END"
        " FROM run_param m JOIN run_param d"
        " ON d.run_id = m.run_id AND d.key = substr(m.key, 1, length(m.key) - 5) || 'direction'"
        " WHERE m.run_id = ?1 AND m.key GLOB 'traffic*.model' AND m.value = 'downloads'");
    return analysis_row(r, s) ? analysis_column(s, 0) : "transfers";
}
