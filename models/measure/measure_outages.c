/* Attributes the periods of downtime.h to failures, and counts the nodes that failures affect.
 * docs/models.md gives the rules, under "Outages".
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/measure/measure_failures.h"

#include "models/hosts/mn_host.h"
#include "models/measure/serving.h"
#include "models/systems/haha_host.h"
#include "models/systems/virtual.h"

/* Where more than this share of the packets is dropped, registrations fail without a failure. */
#define CHRONIC_LOSS 0.1

/* ---- The run before its first failure --------------------------------------------------- */

/* An interruption that merely coincides with a failure is attributed to it only if the network was
 * sound before: no node was interrupted, and the network was not chronically overloaded. */
static bool was_sound(const struct failures *f)
{
    const failure_baseline *b = &f->baseline;
    return !b->has_interruptions &&
           (double)b->dropped <= CHRONIC_LOSS * (double)(b->dropped + b->delivered);
}

/* A slow first registration, as when all nodes start together, interrupts nothing. */
static void note_interruption(model_measure *m, uint32_t node)
{
    if (m->failures->all->len == 0 && m->nodes[node].has_registered)
        m->failures->baseline.has_interruptions = true;
}

/* ---- Where a node is registered ------------------------------------------------------ */

static void bind_to(struct failures *f, node_failures *n, uint16_t agent)
{
    if (n->now.agent == agent)
        return;
    if (n->watched && n->now.agent != NO_AGENT)
        f->agents[n->now.agent].bound--;
    if (n->watched && agent != NO_AGENT)
        f->agents[agent].bound++;
    if (agent != NO_AGENT)
        f->agents[agent].registered++;
    if (n->now.agent != NO_AGENT) {
        f->agents[n->now.agent].registered--;
        n->before = (stay){n->now.agent, n->now.from, f->all->len};
    }
    n->now = (stay){agent, f->all->len, 0};
}

/* Did the agent of this failure serve the nodes that were registered with `registrar`? */
static bool failed_for(const failed *x, uint16_t registrar)
{
    return x->has_groups ? registrar < 8 * sizeof x->groups && (x->groups >> registrar & 1)
                         : registrar == x->what->agent;
}

/* Was the node registered with the failing agent when the failure, number `failure`, began? */
static bool was_bound(const node_failures *n, const failed *x, uint32_t failure)
{
    return (failed_for(x, n->now.agent) && n->now.from < failure) ||
           (failed_for(x, n->before.agent) && n->before.from < failure && n->before.to >= failure);
}

/* The last failure of an agent, if it still affects a node registered there; otherwise 0. */
static uint32_t not_over(const struct failures *f, const node_failures *n, uint16_t agent)
{
    if (agent == NO_AGENT)
        return 0;
    const agent_failures *a = &f->agents[agent];
    if (a->last > n->seen)
        return a->last;
    /* A node that has registered with the VRRP group since then has reached another master. */
    return a->failing && (!model_failed(f, a->last)->has_groups || was_sound(f)) ? a->last : 0;
}

/* ---- The nodes that a failure leaves without an agent ------------------------------------ */

/* The node needs no takeover any more. Returns the failure whose orphan it was, or NULL. */
static failed *release_orphan(struct failures *f, node_failures *n)
{
    const uint32_t failure = n->agent == NO_AGENT ? 0 : f->agents[n->agent].last;
    failed *x = failure > n->orphaned_by ? model_failed(f, failure) : NULL;
    if (!x || x->has_groups || !was_bound(n, x, failure))
        return NULL;
    n->orphaned_by = failure;
    x->orphans--;
    return x;
}

/* An isolated agent takes over the nodes of its peers, but does not serve them. */
void model_failures_bound(model_measure *m, uint32_t node, uint32_t agent)
{
    if (!m->setup.places || !model_measure_in_service(m, agent))
        return;
    node_failures *n = &m->failures->nodes[node];
    const bool is_takeover = model_haha_is_taking_over(&m->setup.places->agents[agent]);
    failed *x = release_orphan(m->failures, n);
    if (!x)
        return;
    x->had_takeover = x->had_takeover || is_takeover;
    if (x->orphans == 0 && (is_takeover || x->ended_ns == SIM_NEVER))
        x->adopted_ns = sim_now(m->setup.net->engine);
}

/* ---- Which failure caused a period without a path ---------------------------------------- */

/* The master of a VRRP group, or UINT32_MAX. */
static uint32_t master_of(const model_measure *m, uint16_t group)
{
    const model_places *places = m->setup.places;
    const bool is_group = places && places->virtual_agents && group < places->virtual_agents->n;
    return is_group ? model_virtual_forwarder(places, group) : UINT32_MAX;
}

/* The failure after which the node's group has failed back, if the node has not registered since
 * that failback; otherwise 0. */
static uint32_t failed_back(const model_measure *m, const node_failures *n)
{
    const uint32_t master = master_of(m, n->agent);
    const uint32_t failure = master == UINT32_MAX ? 0 : m->failures->agents[master].last;
    const failed *x = failure ? model_failed(m->failures, failure) : NULL;
    if (!x || !x->fails_back || !failed_for(x, n->agent))
        return 0;
    return failure > n->seen || master != n->master ? failure : 0;
}

/* A VRRP group may have another master once this failure has ended. If that master has failed or
 * drained since then, returns that later failure, or 0 if the node has registered after it.
 * Otherwise returns `failure`. */
static uint32_t latest_of_group(const struct failures *f, const node_failures *n, uint32_t failure)
{
    const failed *x = model_failed(f, failure);
    for (uint32_t later = f->all->len; x->has_groups && later > failure; later--) {
        const failed *y = model_failed(f, later);
        if (y->began_ns > x->ended_ns && failed_for(y, n->agent))
            return later > n->seen ? later : 0;
    }
    return failure;
}

/* The failure of the node's agent, or of the agent to which it was told to move; otherwise 0. */
static uint32_t unbound(const model_measure *m, const node_failures *n)
{
    const struct failures *f = m->failures;
    uint32_t failure = not_over(f, n, n->agent);
    if (!failure)
        failure = failed_back(m, n);
    if (failure)
        return latest_of_group(f, n, failure);
    failure = not_over(f, n, n->target);
    return failure && model_failed(f, failure)->ended_ns > n->switched_ns ? failure : 0;
}

/* Does the path end at an agent that the node has left because of a failure? Returns that failure
 * or 0. */
static uint32_t failure_left_behind(const node_failures *n, const model_fate *fate)
{
    const bool is_left = fate->owner != NO_AGENT && fate->owner == n->left &&
                         fate->owner != n->agent && fate->owner != n->target;
    return is_left ? n->left_failure : 0;
}

/* The failure to which the forwarding state points, or 0. A handover of a node whose agent has
 * failed over or drains is still an ordinary one, unless its Binding Update gets no answer. */
static uint32_t failure_on_path(const model_measure *m, uint32_t node, const model_path *p,
                                const model_fate *fate)
{
    const node_failures *n = &m->failures->nodes[node];
    if (model_cause_is_failed_agent(fate->cause))
        return m->failures->agents[fate->agent].last;
    const bool is_handover = p->origin != MODEL_ORIGIN_SERVICE || model_fate_is_handover(fate);
    const bool is_ordinary =
        is_handover && !model_mn_hosts_is_retransmitting(m->setup.places, node);
    const uint32_t failure = is_ordinary ? 0 : unbound(m, n);
    return failure ? failure : failure_left_behind(n, fate);
}

/* Congestion and lossy links drop packets of nodes that have service, too. */
static bool is_by_chance(unsigned cause)
{
    return cause == MODEL_CAUSE_QUEUE_FULL || cause == MODEL_CAUSE_LINK_FULL ||
           cause == MODEL_CAUSE_LINK_LOSS || cause == MODEL_CAUSE_SCRIPTED;
}

/* Could a Binding Update have been dropped in the same way as this packet? */
static bool could_hit_signalling(const model_measure *m, unsigned cause)
{
    const model_places *places = m->setup.places;
    const bool has_priority = places && places->run->settings->home_agents->signalling_priority;
    return is_by_chance(cause) && !(cause == MODEL_CAUSE_QUEUE_FULL && has_priority);
}

/* Is the node away from home, and either unregistered or without an agent that serves it? */
static bool lacks_agent(model_measure *m, uint32_t node)
{
    if (model_measure_is_at_home(m, node))
        return false;
    return m->failures->nodes[node].now.agent == NO_AGENT ||
           (m->setup.places && !model_measure_is_served(m, node));
}

/* The failure that was in progress at some time from from_ns to to_ns, or 0. Of several, it is that
 * of the agent which the node is trying to reach, or else the latest. Coincidence is the only
 * evidence here, which suffices only if the network was sound before. */
static uint32_t failure_during(const model_measure *m, uint32_t node, int64_t from_ns,
                               int64_t to_ns)
{
    const model_places *places = m->setup.places;
    const uint32_t tried = places ? model_mn_hosts_agent(places, node) : NO_AGENT;
    uint32_t found = 0;
    for (uint32_t k = m->failures->all->len; k > 0; k--) {
        const failed *x = model_failed(m->failures, k);
        if (x->began_ns > to_ns || x->ended_ns <= from_ns)
            continue;
        if (x->what->agent == tried)
            return k;
        found = found ? found : k;
    }
    return found;
}

/* A session that is rejected on arrival is blocked, not interrupted. */
static bool is_rejected_on_arrival(const model_measure *m, uint32_t node)
{
    return m->failures->nodes[node].rejected_ns != 0 && !m->nodes[node].has_registered;
}

/* The failure that explains a period that is too long for a handover, or 0. Its path need not lead
 * to the failed agent, which may have dropped only the node's signalling, delayed its peers, or
 * left them full. So it suffices that the period began during a failure, or close to one. A
 * reassignment after the failure has ended is a cause of its own. */
static uint32_t failure_of_long_period(const model_measure *m, uint32_t node, int64_t since_ns)
{
    const node_failures *n = &m->failures->nodes[node];
    const int64_t from_ns = MAX(since_ns - MODEL_HANDOVER_NS,
                                n->target == NO_AGENT ? 0 : MIN(n->switched_ns, since_ns));
    if (is_rejected_on_arrival(m, node))
        return 0;
    const uint32_t failure = unbound(m, n);
    return failure ? failure : failure_during(m, node, from_ns, since_ns + MODEL_HANDOVER_NS);
}

/* The failure because of which a node has no agent, if its signalling shows that; otherwise 0. */
static uint32_t failure_of_signalling(model_measure *m, uint32_t node)
{
    const struct failures *f = m->failures;
    const model_places *places = m->setup.places;
    if (f->all->len == 0 || is_rejected_on_arrival(m, node) || !lacks_agent(m, node))
        return 0;
    if (f->nodes[node].displaced_by)
        return f->nodes[node].displaced_by;
    /* The address of a virtual agent stays reachable when one of its agents fails. */
    const uint32_t tried = places && !places->virtual_agents ? model_mn_hosts_agent(places, node)
                                                             : NO_AGENT;
    return tried < m->setup.n_agents && f->agents[tried].failing ? f->agents[tried].last : 0;
}

/* Marks a node that lacks service although no agent has failed, also if it has never had any. A
 * later failure does not count this node in nodes_bound or nodes_hit. */
static void strand(model_measure *m, uint32_t node)
{
    node_failures *n = &m->failures->nodes[node];
    if (is_rejected_on_arrival(m, node))
        return;
    n->is_stranded = true;
    bind_to(m->failures, n, NO_AGENT);
}

/* The failure that a period has only coincided with, if that suffices as evidence; otherwise 0. */
static uint32_t failure_by_coincidence(model_measure *m, uint32_t node, const model_path *p)
{
    node_failures *n = &m->failures->nodes[node];
    const int64_t now = sim_now(m->setup.net->engine);
    /* A registration erases the evidence, so the period was judged just before it. */
    if (p->cause == MODEL_CAUSE_NO_LINK || now - p->since_ns <= MODEL_HANDOVER_NS ||
        n->registered_ns == now)
        return 0;
    if (p->origin != MODEL_ORIGIN_ARRIVAL)
        note_interruption(m, node);
    const uint32_t failure = failure_of_long_period(m, node, p->since_ns);
    if (!failure && lacks_agent(m, node))
        strand(m, node);
    if (!failure || was_sound(m->failures) || unbound(m, n))
        return failure;
    n->is_unattributed = true;
    return 0;
}

model_blame model_failures_blame(model_measure *m, uint32_t node, const model_path *p,
                                 const model_fate *fate)
{
    node_failures *n = &m->failures->nodes[node];
    const bool has_evidence = fate->cause && fate->cause != MODEL_CAUSE_NO_LINK;
    const uint32_t direct = has_evidence ? failure_on_path(m, node, p, fate) : 0;
    if (!fate->cause && model_measure_is_at_home(m, node))
        n->displaced_by = 0;
    if (p->failure)
        return (model_blame){p->failure, direct != 0};
    if (n->is_stranded && !fate->cause && fate->agent != NO_AGENT) {
        n->is_stranded = false;
        bind_to(m->failures, n, n->agent);
    }
    uint32_t failure = direct;
    if (!failure && has_evidence)
        failure = failure_of_signalling(m, node);
    if (!failure)
        failure = failure_by_coincidence(m, node, p);
    /* A node that was without service long before the failure has not lost it by the failure. */
    const bool was_down = failure && (n->is_stranded ||
        p->since_ns < model_failed(m->failures, failure)->began_ns - MODEL_HANDOVER_NS);
    n->is_unattributed |= was_down;
    return was_down ? (model_blame){0} : (model_blame){failure, direct != 0};
}

/* ---- Outages ------------------------------------------------------------------------------ */

void model_failures_add_outage(model_measure *m, uint32_t node, bool to_node, const model_path *p,
                               bool censored)
{
    const int64_t now = sim_now(m->setup.net->engine);
    const model_outage length = {now - p->since_ns, node, censored};
    g_array_append_val(m->failures->outages, length);
    sim_put(m->setup.sink, outage, &(sim_row_outage){
        .failure = p->failure, .mn_id = model_measure_node_id(m, node),
        .direction = to_node ? "down" : "up", .began_ns = p->since_ns, .ended_ns = now,
        .censored = censored});
}

bool model_failures_delay_recovery(model_measure *m, uint32_t node, const model_path *p)
{
    failed *x = model_failed(m->failures, p->failure);
    const node_failures *n = &m->failures->nodes[node];
    /* A node that a failback interrupts had already recovered from the failure. */
    const bool is_failback = x->fails_back && p->since_ns > x->ended_ns;
    if (is_failback || (n->rejected_ns != 0 && n->rejected_ns <= p->since_ns))
        return false;
    x->recovered_ns = MAX(x->recovered_ns,
                          n->rejected_ns ? n->rejected_ns : sim_now(m->setup.net->engine));
    return n->rejected_ns == 0;
}

/* ---- What packets show -------------------------------------------------------------------- */

static gpointer failure_and_node(uint32_t failure, uint32_t node)
{
    return GSIZE_TO_POINTER(failure * (UINT64_C(1) << 32) + node);
}

void model_failures_count_hit(model_measure *m, uint32_t node, uint32_t failure)
{
    struct failures *f = m->failures;
    failed *x = model_failed(f, failure);
    node_failures *n = &f->nodes[node];
    if (n->hit_by == failure || n->is_stranded)
        return;
    n->hit_by = failure;
    if (!g_hash_table_add(f->hit, failure_and_node(failure, node)))
        return;
    x->nodes_hit++;
    x->bound_hit += was_bound(n, x, failure);
    x->bound_active -= g_hash_table_remove(f->active, failure_and_node(failure, node)) ? 1 : 0;
}

uint32_t model_failures_at_agent(const model_measure *m, sim_id where, const sim_packet *packet,
                                 unsigned cause)
{
    if (!model_cause_is_failed_agent(cause))
        return 0;
    const struct failures *f = m->failures;
    const guint at = GPOINTER_TO_UINT(g_hash_table_lookup(f->by_id, GUINT_TO_POINTER(where)));
    const uint32_t agent = at ? at : packet->agent;
    return agent ? f->agents[agent - 1].last : 0;
}

/* A packet of the node that was sent at sent_ns has arrived. If the node's agent had just failed,
 * the node was active at the time. */
static void count_active(struct failures *f, uint32_t node, int64_t sent_ns)
{
    for (uint32_t failure = f->all->len; failure > 0; failure--) {
        failed *x = model_failed(f, failure);
        if (sent_ns - x->began_ns > SIM_SECOND_NS)
            return;
        const gpointer key = failure_and_node(failure, node);
        if (sent_ns >= x->began_ns && was_bound(&f->nodes[node], x, failure) &&
            !g_hash_table_contains(f->hit, key) && g_hash_table_add(f->active, key))
            x->bound_active++;
    }
}

void model_failures_lost(model_measure *m, unsigned cause)
{
    m->failures->baseline.dropped += m->failures->all->len == 0 && could_hit_signalling(m, cause);
}

void model_failures_delivered(model_measure *m, const sim_packet *packet)
{
    m->failures->baseline.delivered += m->failures->all->len == 0;
    count_active(m->failures, m->setup.flow_ends[packet->flow] / 2, packet->created_ns);
}

/* ---- Traces of a node ------------------------------------------------------------------ */

void model_failures_gone(model_measure *m, uint32_t node)
{
    release_orphan(m->failures, &m->failures->nodes[node]);
    bind_to(m->failures, &m->failures->nodes[node], NO_AGENT);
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
    release_orphan(f, n);
    bind_to(f, n, agent);
    n->agent = agent;
    n->target = NO_AGENT;
    n->displaced_by = 0;
    n->seen = f->all->len;
    n->rejected_ns = 0;
    n->is_stranded = false;
}

void model_failures_trace(model_measure *m, uint32_t node, const mip6_trace *trace)
{
    struct failures *f = m->failures;
    node_failures *n = &f->nodes[node];
    uint16_t peer = model_measure_agent_at(m, &trace->peer);
    switch (trace->kind) {
    case MIP6_TRACE_MN_REGISTERED:
        model_downtime_judge(m, node);
        node_registered(f, n, peer);
        n->registered_ns = trace->now_ns;
        if (!m->nodes[node].has_registered)
            n->first_registered_ns = trace->now_ns;
        n->master = master_of(m, peer);
        break;
    case MIP6_TRACE_MN_EXPIRED:     /* the binding has expired at the node's last agent */
        bind_to(f, n, NO_AGENT);
        if (model_measure_is_at_home(m, node))
            break;
        note_interruption(m, node);
        if (!n->displaced_by && was_sound(f))
            n->displaced_by = failure_during(m, node, trace->now_ns, trace->now_ns);
        break;
    case MIP6_TRACE_MN_DEREGISTERED:
        if (model_measure_is_at_home(m, node))
            release_orphan(f, n);
        if (peer == n->agent)
            n->agent = NO_AGENT;
        if (peer == n->now.agent)
            bind_to(f, n, NO_AGENT);
        break;
    case MIP6_TRACE_MN_REFUSED:
        if (peer != NO_AGENT && n->rejected_ns == 0)
            n->rejected_ns = trace->now_ns;
        /* After this status the node stops using its home address, until it registers again. */
        if (trace->code == MIP6_STATUS_DAD_FAILED && !unbound(m, n) &&
            !failure_during(m, node, trace->now_ns, trace->now_ns))
            strand(m, node);
        break;
    case MIP6_TRACE_MN_SWITCH:
        n->target = peer;
        n->switched_ns = trace->now_ns;
        if (!n->displaced_by)
            n->displaced_by = not_over(f, n, n->agent);
        break;
    default:
        break;
    }
}
