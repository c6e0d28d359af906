/* Measures failures one by one, the storm of registrations that follows each, and how agents share
 * the load meanwhile and afterwards.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/measure/measure_failures.h"

#include <math.h>

#include "models/hosts/mn_host.h"
#include "models/measure/recorders.h"
#include "models/measure/serving.h"
#include "models/systems/virtual.h"

/* An agent that has returned carries its share once its load is this part of the mean. */
#define SHARE 0.8

/* ---- Creation --------------------------------------------------------------------------- */

void model_failures_new(model_measure *m)
{
    const model_measure_setup *s = &m->setup;
    if (!s->flow_ends)
        return;
    struct failures *f = m->failures = g_new0(struct failures, 1);
    f->all = g_array_new(FALSE, FALSE, sizeof(failed));
    f->nodes = g_new0(node_failures, m->setup.n_nodes);
    f->agents = g_new0(agent_failures, m->setup.n_agents);
    f->by_id = g_hash_table_new(NULL, NULL);
    f->hit = g_hash_table_new(NULL, NULL);
    f->active = g_hash_table_new(NULL, NULL);
    f->outages = g_array_new(FALSE, FALSE, sizeof(model_outage));
    for (uint32_t i = 0; i < s->n_nodes; i++)
        f->nodes[i] = (node_failures){
            .agent = NO_AGENT, .target = NO_AGENT, .left = NO_AGENT, .now = {.agent = NO_AGENT},
            .before = {.agent = NO_AGENT}};
    for (uint32_t i = 0; i < s->n_flows; i++)
        f->nodes[s->flow_ends[i] / 2].watched = true;
    for (uint32_t i = 0; i < s->n_agents; i++) {
        f->agents[i].bu_second = -1;
        g_hash_table_insert(f->by_id, GUINT_TO_POINTER(s->agents[i].id), GUINT_TO_POINTER(i + 1));
    }
}

void model_failures_free(model_measure *m)
{
    struct failures *f = m->failures;
    if (!f)
        return;
    g_array_unref(f->all);
    g_free(f->nodes);
    g_free(f->agents);
    g_hash_table_destroy(f->by_id);
    g_hash_table_destroy(f->hit);
    g_hash_table_destroy(f->active);
    g_array_unref(f->outages);
    g_free(f);
}

/* ---- The registration storm --------------------------------------------------------------- */

/* The peaks of a registration storm use the same counters as those of the whole run, so save the
 * peaks so far. */
static void open_window(model_measure *m)
{
    for (uint32_t i = 0; i < m->setup.n_agents; i++) {
        agent_track *a = &m->agents[i];
        agent_failures *x = &m->failures->agents[i];
        a->before_packets = MAX(a->before_packets, a->peak_packets);
        a->before_bytes = MAX(a->before_bytes, a->peak_bytes);
        a->peak_packets = a->packets;
        a->peak_bytes = a->bytes;
        x->storm_packets = 0;
        x->storm_bytes = 0;
        x->bu_peak = x->bu_now = 0;
    }
}

void model_failures_warm(model_measure *m)
{
    for (uint32_t i = 0; m->failures && i < m->setup.n_agents; i++) {
        agent_failures *x = &m->failures->agents[i];
        x->storm_packets = MAX(x->storm_packets, m->agents[i].peak_packets);
        x->storm_bytes = MAX(x->storm_bytes, m->agents[i].peak_bytes);
    }
}

static void write_storm(model_measure *m, uint32_t number)
{
    const model_measure_setup *s = &m->setup;
    struct failures *f = m->failures;
    for (uint32_t i = 0; i < s->n_agents; i++) {
        const agent_failures *x = &f->agents[i];
        sim_row_storm row = {
            .failure = number, .node_id = s->agents[i].id, .peak_bu_per_s = x->bu_peak,
            .peak_queue_packets = MAX(x->storm_packets, m->agents[i].peak_packets),
            .peak_queue_bytes = (int64_t)MAX(x->storm_bytes, m->agents[i].peak_bytes)};
        f->storm_bu = MAX(f->storm_bu, x->bu_peak);
        f->storm_packets = MAX(f->storm_packets, (uint32_t)row.peak_queue_packets);
        sim_put(s->sink, storm, &row);
    }
}

static void close_windows(model_measure *m, int64_t before_ns)
{
    struct failures *f = m->failures;
    for (uint32_t k = f->all->len; k > 0 && model_failed(f, k)->window_open; k--) {
        if (model_failed(f, k)->began_ns >= before_ns)
            continue;
        write_storm(m, k);
        model_failed(f, k)->window_open = false;
    }
}

void model_measure_update(model_measure *m, uint32_t agent)
{
    if (!m->failures)
        return;
    agent_failures *x = &m->failures->agents[agent];
    int64_t second = sim_now(m->setup.net->engine) / SIM_SECOND_NS;
    if (x->bu_second != second)
        x->bu_now = 0;
    x->bu_second = second;
    x->bu_now++;
    x->bu_peak = MAX(x->bu_peak, x->bu_now);
}

/* ---- Begin and end ------------------------------------------------------------------------ */

/* Under VRRP a node registers with a group, whose master changes with each takeover. */
static void count_bound_nodes(const model_measure *m, failed *x)
{
    const model_places *places = m->setup.places;
    if (!places || !places->virtual_agents) {
        x->nodes_bound = m->failures->agents[x->what->agent].bound;
        x->orphans = m->failures->agents[x->what->agent].registered;
        x->had_orphans = x->orphans > 0;
        return;
    }
    x->has_groups = true;
    for (uint32_t g = 0; g < places->virtual_agents->n; g++) {
        if (!model_virtuals_serve(&places->agents[x->what->agent], g))
            continue;
        x->groups |= UINT32_C(1) << g;
        x->nodes_bound += m->failures->agents[g].bound;
    }
}

void model_measure_failed(model_measure *m, const model_failure *what)
{
    struct failures *f = m->failures;
    int64_t now = sim_now(m->setup.net->engine);
    agent_failures *a = &f->agents[what->agent];
    close_windows(m, now);      /* a window that began just now stays open */
    open_window(m);
    failed x = {.what = what, .began_ns = now, .ended_ns = SIM_NEVER, .share_ns = -1,
                .overshoot = -1, .window_open = true};
    count_bound_nodes(m, &x);
    g_array_append_val(f->all, x);
    a->returning = false;
    a->last = f->all->len;
    a->failing = true;
}

/* Does another agent that works serve each group whose master the failed agent was? */
static bool has_failed_over(const model_measure *m, const failed *x)
{
    const model_places *places = m->setup.places;
    for (uint32_t g = 0; x->has_groups && g < places->virtual_agents->n; g++) {
        const uint32_t master = model_virtual_forwarder(places, g);
        if ((x->groups >> g & 1) && (master == UINT32_MAX || !model_measure_in_service(m, master)))
            return false;
    }
    return x->groups != 0;
}

void model_measure_returned(model_measure *m, uint32_t agent)
{
    agent_failures *a = &m->failures->agents[agent];
    failed *x = model_failed(m->failures, a->last);
    x->ended_ns = sim_now(m->setup.net->engine);
    x->fails_back = has_failed_over(m, x);
    a->failing = false;
    a->returning = true;
}

/* A drain reassigns its nodes at the pace of drain-time, which is no failover. */
double model_failures_takeover_s(const model_measure *m)
{
    const failed *last = NULL;
    for (uint32_t k = 1; m->failures && k <= m->failures->all->len; k++) {
        const failed *x = model_failed(m->failures, k);
        if (x->what->kind == MODEL_FAILURE_LEAVE || !x->had_orphans)
            continue;
        if (!x->had_takeover || x->adopted_ns == 0)
            return NAN;
        if (!last || x->adopted_ns > last->adopted_ns)
            last = x;
    }
    return last ? (double)(last->adopted_ns - last->began_ns) / 1e9 : NAN;
}

/* ---- How agents share the load -------------------------------------------------------------- */

/* Mean load of the serving agents in the last n seconds; 0 unless there are several to compare.
 * *own: the load of `agent`. */
static double mean_load(const model_measure *m, int64_t second, int64_t n, uint32_t agent,
                        double *own)
{
    double sum = 0;
    uint32_t serving = 0;
    for (uint32_t i = 0; i < m->setup.n_agents; i++) {
        if (!model_measure_in_service(m, i))
            continue;
        double load = model_measure_load(m, i, second, n);
        sum += load;
        serving++;
        if (i == agent)
            *own = load;
    }
    return serving > 1 ? sum / serving : 0;
}

/* Has another failure begun since the agent's return? */
static bool has_later_failure(const model_measure *m, const failed *x)
{
    return model_failed(m->failures, m->failures->all->len)->began_ns >= x->ended_ns;
}

/* Has a failure since the agent's return left no other agent in service? */
static bool is_left_alone(const model_measure *m, const failed *x)
{
    for (uint32_t i = 0; i < m->setup.n_agents; i++)
        if (i != x->what->agent && model_measure_in_service(m, i))
            return false;
    return has_later_failure(m, x);
}

/* Compare the load of an agent that has returned with the mean, over whole seconds after the
 * return. A burst must not pass for its share, so the share has to last until a whole load window
 * has been seen. */
static void follow_return(model_measure *m, int64_t second, uint32_t agent)
{
    failed *x = model_failed(m->failures, m->failures->agents[agent].last);
    int64_t first = (x->ended_ns + SIM_SECOND_NS - 1) / SIM_SECOND_NS, n = second + 1 - first;
    double own = 0;
    if (n <= 0 || !model_measure_in_service(m, agent))
        return;
    if (x->share_ns < 0 && is_left_alone(m, x)) {
        /* The agent now gets all the load, so the time to its share is censored. */
        m->failures->agents[agent].returning = false;
        return;
    }
    double mean = mean_load(m, second, MIN(n, LOAD_WINDOW_S), agent, &own);
    if (mean <= 0)
        return;
    const int64_t since_ns = (second + 1) * SIM_SECOND_NS - x->ended_ns;
    if (own < SHARE * mean)
        x->has_share_ns = 0;
    else if (x->has_share_ns == 0)
        x->has_share_ns = since_ns;
    if (n < LOAD_WINDOW_S)
        return;
    x->compared_ns = since_ns;
    /* Load that a later failure sends to the agent is no overshoot of its recovery. */
    if (!has_later_failure(m, x))
        x->overshoot = MAX(x->overshoot, own / mean);
    if (x->share_ns < 0 && x->has_share_ns > 0)
        x->share_ns = x->has_share_ns;
}

static void compare_survivors(model_measure *m, int64_t second)
{
    struct failures *f = m->failures;
    g_autofree double *loads = g_new(double, m->setup.n_agents);
    uint32_t n = 0;
    for (uint32_t i = 0; i < m->setup.n_agents; i++)
        if (model_measure_in_service(m, i))
            loads[n++] = model_measure_load(m, i, second, LOAD_WINDOW_S);
    for (uint32_t i = 0; n >= 2 && i < m->setup.n_agents; i++)
        if (f->agents[i].failing)
            model_balance_add(&model_failed(f, f->agents[i].last)->survivors, loads, n);
}

void model_failures_second(model_measure *m, int64_t second)
{
    bool any = false;
    for (uint32_t i = 0; i < m->setup.n_agents; i++) {
        any = any || m->failures->agents[i].failing;
        if (m->failures->agents[i].returning)
            follow_return(m, second, i);
    }
    if (any)
        compare_survivors(m, second);
}

/* ---- Rows ------------------------------------------------------------------------------------ */

static void write_failure(const model_measure *m, uint32_t number)
{
    static const char *const kinds[] = {
        [MODEL_FAILURE_CRASH] = "crash", [MODEL_FAILURE_HANG] = "hang",
        [MODEL_FAILURE_ISOLATE] = "isolate", [MODEL_FAILURE_LEAVE] = "leave"};
    const model_measure_setup *s = &m->setup;
    const failed *x = model_failed(m->failures, number);
    double n = (double)x->survivors.n;
    sim_put(s->sink, failure, &(sim_row_failure){
        .failure = number, .name = x->what->name, .node_id = s->agents[x->what->agent].id,
        .kind = kinds[x->what->kind], .began_ns = x->began_ns,
        .ended_ns = x->ended_ns == SIM_NEVER ? -1 : x->ended_ns, .nodes_bound = x->nodes_bound,
        .nodes_hit = x->nodes_hit, .nodes_unhurt = x->nodes_bound - x->bound_hit,
        .survivors_jain_load = model_metric_ratio(x->survivors.jain_sum, n),
        .survivors_peak_to_mean_load = model_metric_ratio(x->survivors.peak_sum, n),
        .share_ns = x->share_ns, .overshoot = x->overshoot >= 0 ? x->overshoot : NAN});
}

void model_failures_rows(model_measure *m)
{
    close_windows(m, SIM_NEVER);
    for (uint32_t k = 1; k <= m->failures->all->len; k++)
        write_failure(m, k);
}
