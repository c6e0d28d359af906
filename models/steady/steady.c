/* See steady.h. The past is simulated at flow level (cluster.h) when the first node attaches:
 *
 *  1. The agents fill during one mean session length.
 *  2. For TURNOVERS further lengths, a random session ends and another one begins in its place.
 *     Without this, the sessions that a full site spills would all be late ones, and would have
 *     gone to sites that were still empty.
 *
 * The last session in each place is the one of the run. Earlier ones copy the rate and cell of a
 * random node: a session that left and came back would fill the gap that it had made.
 *
 * The model also places the sessions that arrive until load reports show the first nodes.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/steady/steady.h"

#include <math.h>

#include "models/config/config_nodes.h"
#include "models/config/start.h"
#include "models/hosts/mn_host.h"
#include "models/steady/cluster.h"

/* TICKS: how often agents may reassign nodes in a session length, unless that is short. */
enum { TURNOVERS = 3, TICKS = 500 };

struct model_steady {
    const model_places *places;
    model_node_rate *rates;     /* by node */
    sim_stream draws;
    model_cluster *cluster;     /* NULL until the first node attaches */
    bool *has_arrived;          /* by node: it has begun its session in `cluster` */
    int64_t until_ns;           /* sessions that arrive later are left to the run's agents */
};

/* ---- the past ---------------------------------------------------------------------------- */

typedef struct steady_past {
    model_steady *steady;
    /* The nodes that are present, in random order, and those of them that have sessions. */
    GArray *present, *transient;
    uint32_t *later;            /* by node: sessions that are yet to begin in its place */
    uint32_t ticks;             /* in a session length */
    int64_t tick_ns;
} steady_past;

static uint32_t steady_pick(const GArray *nodes, sim_stream *draws)
{
    return g_array_index(nodes, uint32_t, sim_below(sim_stream_u64(draws), nodes->len));
}

static void steady_find_nodes(steady_past *p)
{
    const model_places *places = p->steady->places;
    const model_settings *s = places->run->settings;
    int64_t n_sessions = s->mobile_nodes->session_ns ? model_nodes_without_class(s->config) : 0;
    for (uint32_t i = 0; i < places->n_base_nodes; i++) {
        uint32_t cell = places->nodes[i].cell;
        if (cell == MODEL_NO_CELL_HERE || cell == (uint32_t)s->access->home_cell)
            continue;
        p->steady->has_arrived[i] = true;
        if (i < n_sessions)
            g_array_append_val(p->transient, i);
        /* Fisher-Yates shuffle, inside out. */
        g_array_append_val(p->present, i);
        uint32_t *all = &g_array_index(p->present, uint32_t, 0), last = p->present->len - 1;
        uint64_t other = sim_below(sim_stream_u64(&p->steady->draws), last + 1);
        all[last] = all[other];
        all[other] = i;
    }
}

static void steady_begin_session(steady_past *p, uint32_t node)
{
    uint32_t like = p->later[node] > 0 ? steady_pick(p->transient, &p->steady->draws) : node;
    model_cluster_arrive(p->steady->cluster, node, like);
}

/* The limit on reassignments keeps the work linear if a policy never comes to rest. */
static void steady_tick(const steady_past *p)
{
    model_cluster_advance(p->steady->cluster, p->tick_ns, 16 + 2 * p->present->len / p->ticks);
}

static void steady_fill(steady_past *p)
{
    uint64_t i = 0;
    for (uint64_t tick = 1; tick <= p->ticks; tick++) {
        steady_tick(p);
        for (; i < p->present->len * tick / p->ticks; i++)
            steady_begin_session(p, g_array_index(p->present, uint32_t, i));
    }
}

/* If each session replaced exactly one, a network whose agents are all at their spill-over
 * thresholds would always have a single vacancy, and each session would take it, however distant.
 * The real number of sessions varies by about its square root, so with sites that many end
 * together. */
static uint64_t steady_endings_at_once(const steady_past *p)
{
    const bool has_sites = p->steady->places->run->settings->sites != NULL;
    return has_sites ? (uint64_t)ceil(sqrt(p->transient->len)) : 1;
}

static void steady_end_sessions(const steady_past *p, sim_stream endings, uint64_t n)
{
    for (uint64_t i = 0; i < n; i++)
        model_cluster_depart(p->steady->cluster, steady_pick(p->transient, &endings));
}

static void steady_turn_over(steady_past *p, sim_stream *endings)
{
    const uint64_t at_once = steady_endings_at_once(p);
    const uint64_t all = (uint64_t)TURNOVERS * p->transient->len;
    uint64_t i = 0;
    for (uint64_t tick = 1; tick <= (uint64_t)TURNOVERS * p->ticks; tick++) {
        for (; i < p->transient->len * tick / p->ticks; i++) {
            if (i % at_once == 0)
                steady_end_sessions(p, *endings, MIN(at_once, all - i));
            /* A place may be picked twice among the sessions that end together. */
            uint32_t node = steady_pick(p->transient, endings);
            model_cluster_depart(p->steady->cluster, node);
            p->later[node]--;
            steady_begin_session(p, node);
        }
        steady_tick(p);
    }
}

static void steady_simulate_past(model_steady *steady)
{
    const model_run *run = steady->places->run;
    int64_t session_ns = run->settings->mobile_nodes->session_ns;
    int64_t length_ns = MAX(session_ns > 0 ? session_ns : MODEL_PERMANENT_NS, SIM_SECOND_NS);
    g_autoptr(GArray) present = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    g_autoptr(GArray) transient = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    g_autofree uint32_t *later = g_new0(uint32_t, steady->places->n_nodes);
    uint32_t ticks = (uint32_t)MIN(length_ns / SIM_SECOND_NS, TICKS);
    steady_past past = {steady, present, transient, later, ticks, length_ns / ticks};
    steady->cluster = model_cluster_new(steady->places, steady->rates, &steady->draws);
    steady_find_nodes(&past);
    sim_stream endings = sim_stream_init(run->seed, run->replication, "nodes", "past endings");
    sim_stream preview = endings;
    for (uint64_t i = 0; i < (uint64_t)TURNOVERS * transient->len; i++)
        later[steady_pick(transient, &preview)]++;
    steady_fill(&past);
    steady_turn_over(&past, &endings);
}

/* ---- the run ----------------------------------------------------------------------------- */

/* Implements model_mn_common.first_agent. */
static const mip6_addr *steady_first_agent(void *self, uint32_t node, int64_t now_ns)
{
    model_steady *steady = self;
    if (node >= steady->places->n_base_nodes)
        return NULL;
    if (!steady->cluster)
        steady_simulate_past(steady);
    if (!steady->has_arrived[node] && now_ns < steady->until_ns)
        model_cluster_arrive(steady->cluster, node, node);
    return model_cluster_agent(steady->cluster, node);
}

static void steady_gone(void *self, uint32_t node)
{
    model_steady *steady = self;
    if (steady->cluster)
        model_cluster_depart(steady->cluster, node);
}

model_steady *model_steady_new(const model_places *places, const model_flows *flows)
{
    static const model_observer_class observer = {.gone = steady_gone};
    const model_run *run = places->run;
    if (!model_start_is_steady(run->settings))
        return NULL;
    model_steady *steady = g_new(model_steady, 1);
    *steady = (model_steady){
        .places = places, .rates = model_node_rates_new(places, flows, run->start_ns),
        .draws = sim_stream_init(run->decision_seed, run->replication, "nodes", "steady start"),
        .has_arrived = g_new0(bool, places->n_nodes),
        .until_ns = model_start_placed_until_ns(run->settings)};
    places->mobile->first_agent = steady_first_agent;
    places->mobile->first_agent_self = steady;
    model_observers_add(&places->net->observers, &observer, steady);
    return steady;
}

void model_steady_free(model_steady *steady)
{
    if (!steady)
        return;
    model_cluster_free(steady->cluster);
    g_free(steady->rates);
    g_free(steady->has_arrived);
    g_free(steady);
}
