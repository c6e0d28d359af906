/* The data of a page of `mip6sim watch`: the tables of a run as JSON, column by column.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/watch/watch.h"

#include <math.h>

#include "analysis/results/agent_limit.h"
#include "analysis/results/attacks.h"
#include "analysis/load/bottlenecks.h"
#include "analysis/load/decisions.h"
#include "analysis/base/format.h"
#include "analysis/explain/explain.h"
#include "analysis/base/json.h"
#include "analysis/results/losses.h"
#include "analysis/plot/plot_draw.h"
#include "analysis/figures/unserved.h"
#include "analysis/load/samples.h"

#define OF_CLASS(metric) \
    "(SELECT value FROM metric WHERE run_id = c.run_id AND name = '" metric "@' || class)"

/* The page's tables, and the queries that fill them. Times are in ms, coordinates in m. */
static const struct {
    const char *name, *sql;
} tables[] = {
    {"nodes", "SELECT node_id AS id, name, class FROM node n LEFT JOIN node_class c ON c.run_id ="
              " n.run_id AND mn_id = node_id WHERE n.run_id = ?1 AND kind = 'mobile-node'"
              " ORDER BY node_id"},
    {"classes", "SELECT class AS name, count(*) AS nodes, " OF_CLASS("loss_ratio") " AS loss, "
                OF_CLASS("delay_p99") " AS delay, " OF_CLASS("download_time_mean") " AS download"
                " FROM node_class c WHERE run_id = ?1 GROUP BY class ORDER BY loss DESC"},
    {"cells", "SELECT node_id AS id, name, x_m AS x, y_m AS y, width_m AS width, height_m AS height"
              " FROM cell JOIN node USING (run_id, node_id) WHERE run_id = ?1 ORDER BY node_id"},
    {"home", "SELECT node_id AS cell FROM node JOIN run_param USING (run_id) WHERE run_id = ?1"
             " AND key = 'access.home-cell' AND name = 'ar' || value"},
    {"sites", "SELECT node_id AS id, site FROM site WHERE run_id = ?1"},
    {"services", "SELECT mn_id AS node, node_id AS agent, began_ns / 1000000 AS began,"
                 " ended_ns / 1000000 AS ended FROM node_service WHERE run_id = ?1"
                 " ORDER BY mn_id, began_ns"},
    {"unknown", "SELECT mn_id AS node, began_ns / 1000000 AS began, ended_ns / 1000000 AS ended"
                " FROM unknown_service WHERE run_id = ?1 ORDER BY began_ns"},
    {"expiries", "SELECT node, began_ns / 1000000 AS began, ended_ns / 1000000 AS ended FROM "
                 ANALYSIS_EXPIRIES("mn_id IS NOT NULL") " ORDER BY began_ns"},
    /* An agent creates a binding even if its acknowledgement never reaches the node. */
    {"unacknowledged", "SELECT mn_id AS node, min(ns) FILTER (WHERE at_agent) / 1000000 AS began,"
                       " ifnull(min(ns) FILTER (WHERE NOT at_agent), simulated_ns) / 1000000"
                       " AS ended FROM (SELECT mn_id, began_ns AS ns, 1 AS at_agent"
                       "  FROM node_service WHERE run_id = ?1 UNION ALL SELECT mn_id, t_ns, 0"
                       "  FROM event WHERE run_id = ?1 AND kind = 'registered')"
                       " JOIN run ON run_id = ?1 GROUP BY mn_id HAVING ended - began >= 1000"},
    {"paths", "SELECT mn_id AS node, node_id AS cell, began_ns / 1000000 AS began,"
              " ended_ns / 1000000 AS ended, CAST(round(from_x_m) AS INT) AS x0,"
              " CAST(round(from_y_m) AS INT) AS y0, CAST(round(to_x_m) AS INT) AS x1,"
              " CAST(round(to_y_m) AS INT) AS y1 FROM node_path WHERE run_id = ?1"
              " ORDER BY mn_id, began_ns"},
    {"losses", "SELECT t_ns / 1000000 AS t, mn_id AS node, name AS place, cause,"
               " sum(packets) AS packets FROM node_loss l JOIN node n ON n.run_id = l.run_id AND"
               " n.node_id = l.node_id WHERE l.run_id = ?1 GROUP BY t_ns, mn_id, l.node_id, cause"
               " ORDER BY t_ns"},
    {"loads", "SELECT t_ns / 1000000 AS t, mn_id AS node, node_id AS agent, bytes FROM node_load"
              " WHERE run_id = ?1 ORDER BY t_ns, mn_id"},
    {"downloads", "SELECT mn_id AS node, began_ns / 1000000 AS began, ended_ns / 1000000 AS ended,"
                  " bytes, lost_packets AS lost, complete FROM download WHERE run_id = ?1"
                  " ORDER BY began_ns"},
    {"decisions", "SELECT t_ns / 1000000 AS t, mn_id AS node, ha_id AS agent, target_id AS target,"
                  " branch = 'first-bu' AS redirects,"
                  " " ANALYSIS_BRANCH " AS branch, " ANALYSIS_BY_QUEUE " AS by_queue,"
                  " round(own_queue / 655.35, 1) AS own_load,"
                  " round(target_queue / 655.35, 1) AS target_load, own_count, target_count,"
                  " information_age_ns / 1000000 AS age FROM decision JOIN run USING (run_id)"
                  " WHERE run_id = ?1 AND outcome = 'sent' ORDER BY t_ns"},
    {"moves", "SELECT t_ns / 1000000 AS t FROM event WHERE run_id = ?1 AND kind = 'move'"
              " ORDER BY t_ns"},
    {"switches", "SELECT DISTINCT began_ns / 1000000 AS t FROM (SELECT began_ns, node_id,"
                 " lag(node_id) OVER (PARTITION BY mn_id ORDER BY began_ns, ended_ns NULLS LAST)"
                 " AS previous FROM node_service WHERE run_id = ?1) WHERE node_id <> previous"
                 " ORDER BY 1"},
    {"rejections", "SELECT t_ns / 1000000 AS t, mn_id AS node, to_node_id AS agent FROM event"
                   " WHERE run_id = ?1 AND " ANALYSIS_REJECTED_AT_LIMIT " ORDER BY t_ns"},
    {"overloads", "SELECT node_id AS agent, began_ns / 1000000 AS began, ended_ns / 1000000 AS"
                  " ended, round(peak_load, 3) AS peak FROM overload WHERE run_id = ?1"},
    {"links", "SELECT " ANALYSIS_LINK_WORDS " AS name, round(value, 3) AS peak FROM metric"
              " WHERE run_id = ?1 AND value > 0 AND " ANALYSIS_NAMES_LINK
              " ORDER BY value DESC, 1"},
    {"outages", "SELECT mn_id AS node, direction, began_ns / 1000000 AS began,"
                " ended_ns / 1000000 AS ended, censored FROM outage WHERE run_id = ?1"
                " ORDER BY began_ns"},
    {"failures", "SELECT node_id AS agent, kind, began_ns / 1000000 AS began,"
                 " ended_ns / 1000000 AS ended FROM failure WHERE run_id = ?1 ORDER BY began_ns"},
};

static void put_page_value(sqlite3_stmt *s, int column, GString *out)
{
    switch (sqlite3_column_type(s, column)) {
    case SQLITE_NULL: g_string_append(out, "null"); break;
    case SQLITE_TEXT:
        analysis_json_string(out, (const char *)sqlite3_column_text(s, column));
        break;
    default: g_string_append(out, (const char *)sqlite3_column_text(s, column)); break;
    }
}

/* Write a query's result column by column: {"name": [values], ...} */
static void put_page_table(analysis_results *r, int64_t run_id, const char *sql, GString *out)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id, "%s", sql);
    int n = sqlite3_column_count(s);
    g_autoptr(GPtrArray) columns = g_ptr_array_new();
    for (int i = 0; i < n; i++)
        g_ptr_array_add(columns, g_string_new(NULL));
    while (s && analysis_row(r, s))
        for (int i = 0; i < n; i++) {
            GString *column = g_ptr_array_index(columns, (guint)i);
            if (column->len > 0)
                g_string_append_c(column, ',');
            put_page_value(s, i, column);
        }
    g_string_append_c(out, '{');
    for (int i = 0; i < n; i++) {
        GString *column = g_ptr_array_index(columns, (guint)i);
        g_string_append_printf(out, "%s\"%s\":[%s]", i ? "," : "", sqlite3_column_name(s, i),
                               column->str);
        g_string_free(column, TRUE);
    }
    g_string_append_c(out, '}');
}

/* A limit of 0 means none. */
static void put_page_limits(analysis_results *r, int64_t run_id, int64_t agent, GString *out)
{
    static const char *const limits[][3] = {    /* member, key, and the key in [site NAME] */
        {"max_bindings", "max-bindings", "max-bindings"},
        {"queue_limit", "queue-limit", "agent-queue-limit"},
        {"queue_limit_bytes", "queue-limit-bytes", "agent-queue-limit-bytes"}};
    for (size_t i = 0; i < G_N_ELEMENTS(limits); i++)
        g_string_append_printf(out, ",\"%s\":%.0f", limits[i][0],
                               analysis_agent_limit(r, run_id, agent, limits[i][1], limits[i][2]));
}

static void put_page_agent(analysis_results *r, int64_t run_id, const analysis_agent_samples *a,
                           GString *out)
{
    g_string_append_printf(out, "{\"id\":%" G_GINT64_FORMAT ",\"name\":", a->id);
    analysis_json_string(out, a->name);
    g_string_append_printf(out, ",\"capacity\":%.0f", a->server.capacity_bps);
    g_string_append(out, ",\"capacity_text\":");
    analysis_json_string(out, analysis_load_basis_text(&a->server));
    put_page_limits(r, run_id, a->id, out);
    if (analysis_agent_is_down(a))
        g_string_append(out, ",\"down\":true");
    ANALYSIS_EACH_IN(const analysis_absence, away, a->absences)
        if (!away->failed && isfinite(away->to_s))
            g_string_append_printf(out, ",\"joins\":%.0f", 1000 * away->to_s);
    static const char *const names[] = {"t", "rate", "load", "queue", "dropped", "queue_bytes",
                                        "bindings"};
    for (size_t column = 0; column < G_N_ELEMENTS(names); column++) {
        g_string_append_printf(out, ",\"%s\":[", names[column]);
        for (guint i = 0; i < a->samples->len; i++) {
            const analysis_load_sample *s = &g_array_index(a->samples, analysis_load_sample, i);
            const double values[] = {s->t_s * 1000, s->offered_bps,
                                     isnan(s->load) ? s->offered_bps : 1000 * s->load,
                                     (double)s->queue_packets, (double)s->dropped,
                                     (double)s->queue_bytes, (double)s->bindings};
            g_string_append_printf(out, "%s%.0f", i ? "," : "", values[column]);
        }
        g_string_append_c(out, ']');
    }
    g_string_append_c(out, '}');
}

/* An attack that lasts to the end of the run has `ended` null, as such a failure has. */
static void put_page_attacks(analysis_results *r, int64_t run_id, GString *out)
{
    g_autoptr(sqlite3_stmt) s = analysis_query_attacks(r, run_id, 0, INFINITY);
    const char *comma = "";
    g_string_append(out, ",\"attacks\":[");
    while (analysis_row(r, s)) {
        if (analysis_attack_is_honest(s))
            continue;
        const double to_s = sqlite3_column_double(s, ANALYSIS_ATTACK_TO_S);
        g_string_append_printf(out, "%s{\"began\":%.0f,\"ended\":%s,\"words\":", comma,
                               1000 * sqlite3_column_double(s, ANALYSIS_ATTACK_FROM_S),
                               isinf(to_s) ? "null" : analysis_print("%.0f", 1000 * to_s));
        analysis_json_string(out, analysis_attack_name(s));
        g_string_append_c(out, '}');
        comma = ",";
    }
    g_string_append_c(out, ']');
}

/* The query returns codes, such as causes. Write a member for each that `words` can explain. */
static void put_words(analysis_results *r, int64_t run_id, const char *sql,
                      const char *(*words)(const char *), GString *out)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id, "%s", sql);
    const char *comma = "";
    while (s && analysis_row(r, s)) {
        const char *code = (const char *)sqlite3_column_text(s, 0), *said = words(code);
        if (!said)
            continue;
        g_string_append(out, comma);
        analysis_json_string(out, code);
        g_string_append_c(out, ':');
        analysis_json_string(out, said);
        comma = ",";
    }
}

void analysis_watch_run(analysis_results *r, int64_t run_id, GString *out)
{
    g_autofree char *id = g_strdup_printf("%" G_GINT64_FORMAT, run_id);
    g_string_append(out, "{\"run\":");
    put_page_table(r, run_id, "SELECT policy, simulated_ns / 1000000 AS ended, EXISTS (SELECT 1"
                              " FROM run_param WHERE run_id = ?1 AND key GLOB 'traffic*.step'"
                              " AND quantity(value) > 0) AS fluid FROM run WHERE run_id = ?1", out);
    g_string_append_printf(out, ",\"bypassed\":%d", analysis_has_route_optimisation(r, id));
    g_string_append_printf(out, ",\"limit_per_group\":%d", analysis_limits_each_group(r, id));
    g_autofree char *aliased = analysis_aliased_agents(r, id, 1);
    g_string_append(out, ",\"aliased\":");
    analysis_json_string(out, aliased ? aliased : "");
    g_string_append_printf(out, ",\"counts_per_capacity\":%d",
                           analysis_counts_per_capacity(r, run_id));
    g_string_append_printf(out, ",\"warm_up\":%.0f,\"rates\":%d,\"agents\":[",
                           1000 * analysis_warm_up_s(r, run_id), analysis_has_rates(r, run_id));
    g_autoptr(GPtrArray) agents = analysis_agents_sampled(r, run_id);
    for (guint i = 0; i < agents->len; i++) {
        g_string_append(out, i ? "," : "");
        put_page_agent(r, run_id, g_ptr_array_index(agents, i), out);
    }
    g_string_append_c(out, ']');
    for (size_t i = 0; i < G_N_ELEMENTS(tables); i++) {
        g_string_append_printf(out, ",\"%s\":", tables[i].name);
        put_page_table(r, run_id, tables[i].sql, out);
    }
    put_page_attacks(r, run_id, out);
    g_autofree char *rejected = analysis_rejected_periods_sql(r, run_id);
    g_string_append(out, ",\"rejected\":");
    put_page_table(r, run_id, rejected, out);
    g_string_append_printf(out, ",\"transfers\":\"%s\"", analysis_transfers_word(r, run_id));
    g_string_append(out, ",\"branches\":{");
    put_words(r, run_id, "SELECT DISTINCT " ANALYSIS_BRANCH " FROM decision JOIN run"
                         " USING (run_id) WHERE run_id = ? AND branch IS NOT NULL ORDER BY 1",
              analysis_branch_words, out);
    g_string_append(out, "},\"causes\":{");
    put_words(r, run_id, "SELECT DISTINCT cause FROM node_loss WHERE run_id = ? ORDER BY 1",
              analysis_cause_words, out);
    g_string_append(out, "}}");
}
