/* Measures outages caused by failures, for each node and direction of traffic. docs/models.md
 * defines them, under "Outages".
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/measure/measure_failures.h"

#define NOT_COUNTED UINT32_MAX
#define PAUSE_NS SIM_SECOND_NS

/* ---- Where a node is registered ------------------------------------------------------ */

static void bind_to(struct failures *f, node_failures *n, uint16_t agent)
{
    if (n->now.agent == agent)
        return;
    if (n->watched && n->now.agent != NO_AGENT)
        f->agents[n->now.agent].bound--;
    if (n->watched && agent != NO_AGENT)
        f->agents[agent].bound++;
    if (n->now.agent != NO_AGENT)
        n->before = (stay){n->now.agent, n->now.from, f->all->len};
    n->now = (stay){agent, f->all->len, 0};
}

/* Was the node registered with this agent when the agent's failure began? */
static bool was_bound(const node_failures *n, uint16_t agent, uint32_t failure)
{
    return (n->now.agent == agent && n->now.from < failure) ||
           (n->before.agent == agent && n->before.from < failure && n->before.to >= failure);
}

/* The last failure of an agent, if it still affects a node registered there; otherwise 0. */
static uint32_t not_over(const struct failures *f, const node_failures *n, uint16_t agent)
{
    if (agent == NO_AGENT)
        return 0;
    const agent_failures *a = &f->agents[agent];
    return a->last > n->seen || a->failing ? a->last : 0;
}

static void node_registered(struct failures *f, node_failures *n, uint16_t agent)
{
    uint32_t failure = not_over(f, n, n->agent);
    if (failure && agent != n->agent) {
        n->left = n->agent;
        n->left_failure = failure;
    } else if (agent == n->left) {
        n->left = NO_AGENT;
    }
    bind_to(f, n, agent);
    n->agent = agent;
    n->target = NO_AGENT;
    n->seen = f->all->len;
    n->gone = n->rejected = false;
    n->direction[0].served = n->direction[1].served = true;
}

void model_failures_trace(model_measure *m, uint32_t node, const mip6_trace *trace)
{
    struct failures *f = m->failures;
    node_failures *n = &f->nodes[node];
    uint16_t peer = model_measure_agent_at(m, &trace->peer);
    switch (trace->kind) {
    case MIP6_TRACE_MN_REGISTERED:
        node_registered(f, n, peer);
        break;
    case MIP6_TRACE_MN_EXPIRED:     /* the binding has expired at the node's last agent */
        bind_to(f, n, NO_AGENT);
        break;
    case MIP6_TRACE_MN_DEREGISTERED:
        if (peer == n->agent)
            n->agent = NO_AGENT;
        if (peer == n->now.agent)
            bind_to(f, n, NO_AGENT);
        break;
    case MIP6_TRACE_MN_REFUSED:
        n->rejected = n->rejected || peer != NO_AGENT;
        break;
    case MIP6_TRACE_MN_SWITCH:
        n->target = peer;
        break;
    default:
        break;
    }
}

/* ---- Which failure caused a loss ------------------------------------------------------- */

/* The failure of the node's agent, or of the agent to which it was told to move; otherwise 0. */
static uint32_t unbound(const struct failures *f, const node_failures *n)
{
    uint32_t failure = not_over(f, n, n->agent);
    return failure ? failure : not_over(f, n, n->target);
}

/* Was the packet tunnelled by the agent that the node has left because of a failure, and which
 * still has the binding? Returns that failure or 0. */
static uint32_t stale(model_measure *m, uint32_t node, const sim_packet *packet)
{
    const node_failures *n = &m->failures->nodes[node];
    uint32_t via = packet->agent - 1u;
    bool is_left = packet->agent != 0 && via == n->left && via != n->agent;
    return is_left && model_measure_holds(m, node, via) ? n->left_failure : 0;
}

/* The failure of the agent at which the packet was lost or, if it was lost on a link, of the agent
 * that tunnelled it. */
static uint32_t dead(const struct failures *f, sim_id where, const sim_packet *packet)
{
    guint at = GPOINTER_TO_UINT(g_hash_table_lookup(f->by_id, GUINT_TO_POINTER(where)));
    uint32_t agent = at ? at : packet->agent;
    return agent ? f->agents[agent - 1].last : 0;
}

static uint32_t failure_of(model_measure *m, uint32_t node, sim_id where,
                           const sim_packet *packet, unsigned cause)
{
    const struct failures *f = m->failures;
    uint32_t failure = 0;
    switch (cause) {
    case MODEL_CAUSE_AGENT_DOWN:
    case MODEL_CAUSE_AGENT_HUNG:
    case MODEL_CAUSE_ISOLATED:
        return dead(f, where, packet);
    case MIP6_DROP_NO_BINDING:
    case MIP6_DROP_UNREGISTERED:
    case MIP6_DROP_NOT_FOR_US:
    case MIP6_DROP_BAD_TUNNEL_SOURCE:
    case MIP6_DROP_HOP_LIMIT:
    case MODEL_CAUSE_NO_NEIGHBOUR:
    case MODEL_CAUSE_RESOLVING:
    case MODEL_CAUSE_STALE_NEIGHBOUR:
    case MIP6_DROP_REPLAYED:        /* by ESP, after a takeover */
    case MIP6_DROP_UNKNOWN_SPI:
    case MODEL_CAUSE_NO_SA:
        failure = unbound(f, &f->nodes[node]);
        return failure ? failure : stale(m, node, packet);
    case MIP6_DROP_NOT_ACCEPTED:
    case MODEL_CAUSE_DETACHED:
    case MODEL_CAUSE_NO_ROUTE:
        return stale(m, node, packet);
    default:
        return 0;       /* such as a full queue */
    }
}

/* ---- Begin and end ------------------------------------------------------------------------ */

/* Counts a node once for each failure. */
static void count_hit(struct failures *f, uint32_t node, uint32_t failure)
{
    failed *x = model_failed(f, failure);
    const node_failures *n = &f->nodes[node];
    if (!g_hash_table_add(f->hit, GSIZE_TO_POINTER((gsize)failure << 32 | node)))
        return;
    x->nodes_hit++;
    x->bound_hit += was_bound(n, (uint16_t)x->what->agent, failure);
}

/* sent_ns: when the next packet that arrived was sent, or now if there is none. */
static void end_outage(model_measure *m, uint32_t node, unsigned direction, int64_t sent_ns,
                       bool unfinished)
{
    const model_measure_setup *s = &m->setup;
    outage *o = &m->failures->nodes[node].direction[direction];
    int64_t end = sent_ns - o->last_ns > PAUSE_NS ? o->last_ns : sim_now(s->net->engine);
    model_outage length = {end - o->began_ns, node, unfinished};
    g_array_append_val(m->failures->outages, length);
    int64_t gap_ns = MAX(sent_ns - o->last_ns, 0);
    if (!unfinished)
        g_array_append_val(m->failures->gaps, gap_ns);
    sim_put(s->sink, outage, &(sim_row_outage){
        .failure = o->failure, .mn_id = model_measure_node_id(m, node),
        .direction = direction ? "down" : "up", .began_ns = o->began_ns, .ended_ns = end,
        .censored = unfinished});
    o->failure = 0;
}

void model_failures_lost(model_measure *m, sim_id where, const sim_packet *packet, unsigned cause)
{
    struct failures *f = m->failures;
    uint32_t end = m->setup.flow_ends[packet->flow];
    if (end == NOT_COUNTED || f->all->len == 0)
        return;
    uint32_t node = end / 2;
    if (f->nodes[node].gone)
        return;
    outage *o = &f->nodes[node].direction[end % 2];
    int64_t now = sim_now(m->setup.net->engine);
    bool paused = now - o->last_ns > PAUSE_NS;
    uint32_t failure = o->failure && !paused ? o->failure
                                             : failure_of(m, node, where, packet, cause);
    if (failure == 0)
        return;
    if (!f->nodes[node].rejected)
        model_failed(f, failure)->last_loss_ns = now;
    if (o->failure && paused && (o->served || failure != o->failure))
        end_outage(m, node, end % 2, now, false);       /* this loss begins another outage */
    if (o->failure == 0) {
        *o = (outage){.began_ns = now, .failure = failure};
        count_hit(f, node, failure);
    }
    o->last_ns = now;
    o->served = false;
}

void model_failures_recovered(model_measure *m, const sim_packet *packet, uint32_t via)
{
    uint32_t end = m->setup.flow_ends[packet->flow];
    if (end == NOT_COUNTED)
        return;
    const outage *o = &m->failures->nodes[end / 2].direction[end % 2];
    if (o->failure && packet->created_ns >= o->began_ns &&
        (via < m->setup.n_agents || model_measure_is_at_home(m, end / 2)))
        end_outage(m, end / 2, end % 2, packet->created_ns, false);
}

static void cut_short(model_measure *m, uint32_t node)
{
    int64_t now = sim_now(m->setup.net->engine);
    for (unsigned d = 0; d < 2; d++) {
        const outage *o = &m->failures->nodes[node].direction[d];
        bool over = o->served && now - o->last_ns > PAUSE_NS;
        if (o->failure)
            end_outage(m, node, d, now, !over);
    }
}

void model_failures_gone(model_measure *m, uint32_t node)
{
    bind_to(m->failures, &m->failures->nodes[node], NO_AGENT);
    cut_short(m, node);
    m->failures->nodes[node].gone = true;
}

void model_failures_close_outages(model_measure *m)
{
    for (uint32_t node = 0; node < m->setup.n_nodes; node++)
        cut_short(m, node);
}
