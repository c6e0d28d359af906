/* See explain_evidence.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/explain/explain_evidence.h"

#include <math.h>
#include <string.h>

#include "analysis/base/quantity.h"
#include "analysis/load/overload.h"
#include "analysis/load/samples.h"

typedef struct threat {
    bool floods;                /* the threat's kind ends in `-flood` */
    double from_s, to_s;
} threat;

typedef struct agent_period {
    int64_t agent;
    analysis_period period;
} agent_period;

/* ---- evidence of a run ------------------------------------------------------------------- */

static char *key_of(int64_t agent, int64_t time)
{
    return g_strdup_printf("%" G_GINT64_FORMAT " %" G_GINT64_FORMAT, agent, time);
}

static void keep(GHashTable *table, int64_t agent, int64_t time, double value)
{
    g_hash_table_insert(table, key_of(agent, time), g_memdup2(&value, sizeof value));
}

static double find(GHashTable *table, int64_t agent, int64_t time)
{
    g_autofree char *key = key_of(agent, time);
    const double *value = g_hash_table_lookup(table, key);
    return value ? *value : 0;
}

static void read_loads(analysis_evidence *e, const analysis_runs *run)
{
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(e->r, e->run_id, 0, NULL,
        "SELECT node_id, name, t_ns / 10000000000, sum(packets), sum(bytes),"
        " min(10, (simulated_ns - t_ns) / 1e9) FROM node_load JOIN node USING (run_id,"
        " node_id) JOIN run USING (run_id) WHERE run_id = ?1 GROUP BY 1, 3 ORDER BY 1");
    analysis_server server = {0};
    for (int64_t agent = -1; analysis_row(e->r, s);) {
        if (sqlite3_column_int64(s, 0) != agent)
            server = analysis_agent_server(e->r, run, (const char *)sqlite3_column_text(s, 1));
        agent = sqlite3_column_int64(s, 0);
        double load = analysis_server_load(&server, sqlite3_column_double(s, 3),
                                           sqlite3_column_double(s, 4),
                                           sqlite3_column_double(s, 5));
        keep(e->loads, agent, sqlite3_column_int64(s, 2), isnan(load) ? 0 : load);
    }
}

/* Returns false if the run has not recorded periods of overload. */
static bool read_overloads(analysis_evidence *e)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(e->r, e->run_id,
        "SELECT node_id FROM node WHERE run_id = ?1 AND kind = 'home-agent'");
    while (analysis_row(e->r, s)) {
        const int64_t agent = sqlite3_column_int64(s, 0);
        GArray *periods = analysis_overloads(e->r, e->run_id, agent);
        if (!periods)
            return false;
        g_hash_table_insert(e->overloads, g_memdup2(&agent, sizeof agent), periods);
    }
    return true;
}

static void read_signalling(analysis_evidence *e)
{
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(e->r, e->run_id, 0, NULL,
        "SELECT node_id, t_ns / 1000000000, busy_ns / 1e9 FROM signal_work WHERE run_id = ?1");
    while (analysis_row(e->r, s))
        keep(e->signalling, sqlite3_column_int64(s, 0), sqlite3_column_int64(s, 1),
             sqlite3_column_double(s, 2));
}

static double seconds_of(const char *text, double otherwise)
{
    double value;
    const char *unit;
    return text && analysis_quantity(text, &value, &unit) ? value : otherwise;
}

/* An attack whose packets were all refused explains no loss, unless it is a flood: refusing packets
 * also takes an agent's time. */
static void read_threats(analysis_evidence *e)
{
    const bool is_repelled = analysis_any(e->r,
        "SELECT 1 FROM metric sent JOIN metric refused USING (run_id, value) WHERE run_id = %"
        G_GINT64_FORMAT " AND sent.name = 'threat_packets' AND refused.name = 'threat_refused'",
        e->run_id);
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(e->r, e->run_id, 0, NULL,
        "SELECT k.value, a.value, u.value FROM run_param k"
        " LEFT JOIN run_param a ON a.run_id = k.run_id"
        "  AND a.key = substr(k.key, 1, length(k.key) - 4) || 'at'"
        " LEFT JOIN run_param u ON u.run_id = k.run_id"
        "  AND u.key = substr(k.key, 1, length(k.key) - 4) || 'until'"
        " WHERE k.run_id = ?1 AND k.key GLOB 'threat *.kind' AND k.value <> 'false-load'");
    while (analysis_row(e->r, s)) {
        threat t = {
            .floods = g_str_has_suffix((const char *)sqlite3_column_text(s, 0), "-flood"),
            .from_s = seconds_of((const char *)sqlite3_column_text(s, 1), 0),
            .to_s = seconds_of((const char *)sqlite3_column_text(s, 2), INFINITY)};
        if (t.floods || !is_repelled)
            g_array_append_val(e->threats, t);
    }
}

static void read_failure_periods(analysis_evidence *e)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(e->r, e->run_id,
        "SELECT node_id, began_ns / 1e9, ifnull(ended_ns / 1e9, 9e999) FROM failure"
        " WHERE run_id = ?1");
    while (analysis_row(e->r, s)) {
        const agent_period absence = {sqlite3_column_int64(s, 0),
                                       {sqlite3_column_double(s, 1), sqlite3_column_double(s, 2)}};
        g_array_append_val(e->failures, absence);
    }
}

/* A sample with a long queue covers the time from the previous sample until the last packet of that
 * queue has left. */
static void read_long_queues(analysis_evidence *e, const analysis_runs *run)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(e->r, e->run_id,
        "SELECT node_id, name, t_ns / 1e9, queue_packets, queue_bytes FROM ha_sample"
        " JOIN node USING (run_id, node_id) WHERE run_id = ?1 ORDER BY node_id, t_ns");
    analysis_server server = {0};
    agent_period now = {.agent = -1};
    for (bool was_long = false; analysis_row(e->r, s);) {
        if (sqlite3_column_int64(s, 0) != now.agent) {
            server = analysis_agent_server(e->r, run, (const char *)sqlite3_column_text(s, 1));
            now = (agent_period){.agent = sqlite3_column_int64(s, 0)};
            was_long = false;
        }
        now.period = (analysis_period){now.period.to_s, sqlite3_column_double(s, 2)};
        const double work_s = analysis_server_load(&server, sqlite3_column_double(s, 3),
                                                   sqlite3_column_double(s, 4), 1);
        const bool is_long = work_s >= 1;
        GArray *all = e->long_queues;
        if (is_long && !was_long)
            g_array_append_val(all, now);
        if (is_long)
            g_array_index(all, agent_period, all->len - 1).period.to_s = now.period.to_s + work_s;
        was_long = is_long;
    }
}

static double handover_latency_s(analysis_results *r, int64_t run_id)
{
    static const double RANDOM_DELAY_S = 1;     /* before DAD: RFC 4862 5.4.2 */
    const double link_s = analysis_setting_s(r, run_id, "access.l2-delay");
    const double dad_s = analysis_setting_s(r, run_id, "access.dad-timeout");
    if (analysis_setting_is(r, run_id, "access.detect-by", "advertisements"))
        return link_s + analysis_setting_s(r, run_id, "access.ra-max-interval") + RANDOM_DELAY_S +
               dad_s;
    return link_s + analysis_setting_s(r, run_id, "access.movement-detection") +
           (analysis_setting_is(r, run_id, "access.dad", "on") ? dad_s : 0);
}

bool analysis_run_has_failover(analysis_results *r, int64_t run_id)
{
    g_autofree char *system = analysis_recorded(r, run_id, "system.kind");
    return system && strcmp(system, "none") != 0;
}

analysis_evidence *analysis_evidence_new(analysis_results *r, int64_t run_id)
{
    analysis_evidence *e = g_new0(analysis_evidence, 1);
    e->r = r;
    e->run_id = run_id;
    e->mn_id = -1;
    e->overloads = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free,
                                         (GDestroyNotify)g_array_unref);
    e->loads = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    e->signalling = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    e->threats = g_array_new(FALSE, FALSE, sizeof(threat));
    e->messages = g_array_new(FALSE, FALSE, sizeof(analysis_lost_message));
    e->cell_changes = g_array_new(FALSE, FALSE, sizeof(double));
    e->expiries = g_array_new(FALSE, FALSE, sizeof(double));
    e->failures = g_array_new(FALSE, FALSE, sizeof(agent_period));
    e->long_queues = g_array_new(FALSE, FALSE, sizeof(agent_period));
    g_autoptr(GPtrArray) runs = analysis_group_runs(r, &run_id, 1, NULL);
    if (!read_overloads(e) && runs)
        read_loads(e, g_ptr_array_index(runs, 0));
    if (runs)
        read_long_queues(e, g_ptr_array_index(runs, 0));
    read_signalling(e);
    read_threats(e);
    read_failure_periods(e);
    e->handover_s = handover_latency_s(r, run_id);
    e->has_failover = analysis_run_has_failover(r, run_id);
    e->has_priority = analysis_setting_is(r, run_id, "home-agents.signalling-priority", "on");
    e->split_brains = analysis_read_split_brains(r, run_id);
    e->outages = analysis_read_failure_outages(r, run_id);
    return e;
}

void analysis_evidence_free(analysis_evidence *e)
{
    g_hash_table_unref(e->overloads);
    g_hash_table_unref(e->loads);
    g_hash_table_unref(e->signalling);
    g_array_unref(e->threats);
    g_array_unref(e->split_brains);
    g_hash_table_unref(e->outages);
    g_array_unref(e->failures);
    g_array_unref(e->long_queues);
    g_array_unref(e->messages);
    g_array_unref(e->cell_changes);
    g_array_unref(e->expiries);
    g_free(e);
}

/* For a run without recorded periods of overload, the load of an interval counts only the nodes
 * that the agent had when the interval began. That may underestimate the load, so the next interval
 * is checked too. */
bool analysis_met_overload(const analysis_evidence *e, int64_t agent, double second)
{
    const GArray *periods = g_hash_table_lookup(e->overloads, &agent);
    const int64_t interval = (int64_t)second / INTERVAL_S;
    if (periods)
        return analysis_overload_is_near(periods, second, second + 1);
    return fmax(find(e->loads, agent, interval), find(e->loads, agent, interval + 1)) > 1;
}

double analysis_nearest_overload(const analysis_evidence *e, int64_t agent, double second)
{
    const GArray *periods = g_hash_table_lookup(e->overloads, &agent);
    double nearest = INFINITY;
    for (guint i = 0; periods && i < periods->len; i++) {
        const analysis_overload *period = &g_array_index(periods, analysis_overload, i);
        const double inside = fmax(period->from_s, fmin(second, period->to_s - 1));
        if (fabs(inside - second) < fabs(nearest - second))
            nearest = inside;
    }
    return isfinite(nearest) ? nearest : second;
}

double analysis_signalling_share(const analysis_evidence *e, int64_t agent, int64_t second)
{
    return find(e->signalling, agent, second);
}

static bool overlaps_any(const GArray *periods, int64_t agent, analysis_period period)
{
    ANALYSIS_EACH_IN(const agent_period, one, periods)
        if ((one->agent == agent || agent == ANALYSIS_ANY_AGENT) &&
            one->period.from_s < period.to_s && one->period.to_s > period.from_s)
            return true;
    return false;
}

bool analysis_was_out(const analysis_evidence *e, int64_t agent, analysis_period period)
{
    return overlaps_any(e->failures, agent, period);
}

/* A packet is dropped in its cell a little after it has left the queue. */
bool analysis_had_long_queue(const analysis_evidence *e, int64_t agent, double second)
{
    return overlaps_any(e->long_queues, agent, (analysis_period){second - 1, second + 1});
}

/* ---- evidence of a node ------------------------------------------------------------------ */

analysis_reason analysis_reason_of_link(const char *kind)
{
    if (strcmp(kind, "access-router") == 0)
        return ANALYSIS_REASON_ACCESS;
    if (strcmp(kind, "backhaul") == 0)
        return ANALYSIS_REASON_BACKHAUL;
    return strcmp(kind, "correspondent") == 0 || strcmp(kind, "core") == 0
        ? ANALYSIS_REASON_CORRESPONDENT : ANALYSIS_REASON_HOME_LINK;
}

/* Returns the reason for packets that were lost because a signalling message was lost. `kind` is
 * the kind of place at which the message was lost. */
static analysis_reason reason_of_message(const char *cause, const char *kind, bool resolves)
{
    if (strcmp(cause, "queue-full") == 0)
        return resolves ? ANALYSIS_REASON_SWALLOWED_ANSWER : ANALYSIS_REASON_SWALLOWED_UPDATE;
    if (g_str_has_prefix(cause, "agent-"))      /* read_messages selects only discovery requests */
        return ANALYSIS_REASON_DISCOVERY;
    if (strcmp(cause, "link-full") == 0)
        return analysis_reason_of_link(kind);
    if (strcmp(cause, "no-security-association") == 0)
        return ANALYSIS_REASON_KEYS;
    return resolves ? ANALYSIS_REASON_LOST_ANSWER : ANALYSIS_REASON_LOST_UPDATE;
}

/* A switch message that is lost while an agent serves the node is skipped: the node stays with that
 * agent, and so loses no packets. */
static void read_messages(analysis_evidence *e, int64_t mn_id)
{
    g_array_set_size(e->messages, 0);
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(e->r, e->run_id, mn_id, NULL,
        "WITH done AS MATERIALIZED (SELECT t_ns AS done_ns FROM event WHERE run_id = ?1"
        "  AND mn_id = ?2 AND kind IN ('registered', 'move', 'rehomed'))"
        " SELECT t_ns / 1e9, message LIKE 'neighbour-%%', cause, kind, (SELECT"
        "  ifnull(min(done_ns) / 1e9, 9e999) FROM done WHERE done_ns >= t_ns + 1e9)"
        " FROM signal_loss"
        " JOIN node USING (run_id, node_id) WHERE run_id = ?1 AND mn_id = ?2 AND (cause IN"
        " ('queue-full', 'link-full', 'link-loss', 'scripted-loss', 'no-security-association')"
        " OR " ANALYSIS_STALLED_DISCOVERY ") AND NOT (" ANALYSIS_SWITCH_MESSAGE " AND EXISTS"
        " (SELECT 1 FROM node_service s WHERE s.run_id = ?1 AND s.mn_id = ?2 AND began_ns <= t_ns"
        "  AND ifnull(ended_ns > t_ns, 1))) ORDER BY t_ns");
    while (analysis_row(e->r, s)) {
        analysis_lost_message m = {.second = sqlite3_column_double(s, 0),
                                   .registered_s = sqlite3_column_double(s, 4),
                                   .resolves = sqlite3_column_int(s, 1) != 0};
        m.reason = reason_of_message((const char *)sqlite3_column_text(s, 2),
                                     (const char *)sqlite3_column_text(s, 3), m.resolves);
        g_array_append_val(e->messages, m);
    }
}

static void read_node_times(analysis_evidence *e, const char *sql, GArray *times)
{
    g_array_set_size(times, 0);
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(e->r, e->run_id, e->mn_id, NULL, "%s", sql);
    while (analysis_row(e->r, s)) {
        const double t_s = sqlite3_column_double(s, 0);
        g_array_append_val(times, t_s);
    }
}

void analysis_read_node_evidence(analysis_evidence *e, int64_t mn_id)
{
    if (e->mn_id == mn_id)
        return;
    e->mn_id = mn_id;
    read_messages(e, mn_id);
    read_node_times(e, "SELECT began_ns / 1e9 FROM (SELECT began_ns, node_id, lag(node_id) OVER"
                       " (ORDER BY began_ns, ended_ns) AS previous FROM node_path"
                       " WHERE run_id = ?1 AND mn_id = ?2) WHERE node_id <> previous",
                    e->cell_changes);
    read_node_times(e, "SELECT t_ns / 1e9 FROM event WHERE run_id = ?1 AND mn_id = ?2"
                       " AND kind = 'mn-expired'", e->expiries);
}

const analysis_lost_message *analysis_last_lost(const analysis_evidence *e, bool resolves,
                                                double second)
{
    const analysis_lost_message *last = NULL;
    double since_s = second - (resolves ? RESOLVING_S : REGISTERING_S);
    for (guint i = 0; i < e->messages->len; i++) {
        const analysis_lost_message *m = &g_array_index(e->messages, analysis_lost_message, i);
        const bool is_superseded = !resolves && second >= m->registered_s + AFTER_S;
        if (m->resolves == resolves && m->second >= since_s && m->second <= second &&
            !is_superseded)
            last = m;
    }
    return last;
}

bool analysis_was_told(const analysis_evidence *e, int64_t mn_id, const analysis_service *service)
{
    const analysis_period period = {fmax(service->from_s, service->to_s - RESOLVING_S),
                                    service->to_s};
    g_autoptr(sqlite3_stmt) s = analysis_period_query(e->r, e->run_id, mn_id, 0, period,
        "SELECT 1 FROM (SELECT t_ns FROM decision WHERE run_id = ?1 AND mn_id = ?2"
        "  AND outcome = 'sent' UNION ALL SELECT t_ns FROM event WHERE run_id = ?1 AND mn_id = ?2"
        "  AND kind = 'switch-answered') WHERE t_ns BETWEEN ?4 AND ?5 LIMIT 1");
    return analysis_row(e->r, s);
}

bool analysis_is_near_handover(const analysis_evidence *e, double second)
{
    ANALYSIS_EACH_IN(const double, change_s, e->cell_changes)
        if (second + 1 > *change_s && second < *change_s + e->handover_s + 1)
            return true;
    return false;
}

double analysis_expired_since_s(const analysis_node_story *story, double second)
{
    ANALYSIS_EACH_IN(const analysis_expiry, expiry, story->expiries)
        if (expiry->from_s < second + 1 && second < expiry->to_s)
            return expiry->from_s;
    return NAN;
}

bool analysis_has_expired(const analysis_evidence *e, const analysis_node_story *story,
                          double second)
{
    double since_s = second - REGISTERING_S;
    ANALYSIS_EACH(const analysis_service, s, story->services)
        if (s->from_s + AFTER_S <= second)
            since_s = fmax(since_s, s->from_s);
    ANALYSIS_EACH_IN(const double, expired_s, e->expiries)
        if (*expired_s >= since_s && *expired_s < second + 1)
            return true;
    return false;
}

/* Attacks may have effects until nodes register again. */
bool analysis_is_attacked(const analysis_evidence *e, bool by_flood, double second)
{
    for (guint i = 0; i < e->threats->len; i++) {
        const threat *t = &g_array_index(e->threats, threat, i);
        if (t->floods == by_flood && second + 1 > t->from_s && second < t->to_s + REGISTERING_S)
            return true;
    }
    return false;
}
