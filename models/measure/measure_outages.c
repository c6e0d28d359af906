/* Measures outages caused by failures, for each node and direction of traffic. docs/models.md
 * defines them, under "Outages".
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/measure/measure_failures.h"

#include "models/hosts/mn_host.h"
#include "models/hosts/transfers.h"
#include "models/measure/serving.h"
#include "models/systems/haha_host.h"
#include "models/systems/virtual.h"

#define NOT_COUNTED UINT32_MAX
#define PAUSE_NS SIM_SECOND_NS
/* An ordinary handover or first registration, with DAD, loses packets for less than this time. */
#define HANDOVER_NS (5 * SIM_SECOND_NS)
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

/* ---- Which failure caused a loss ------------------------------------------------------- */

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
        failure = unbound(m, &f->nodes[node]);
        return failure ? failure : stale(m, node, packet);
    case MIP6_DROP_NOT_ACCEPTED:
    case MODEL_CAUSE_DETACHED:
    case MODEL_CAUSE_NO_ROUTE:
        return stale(m, node, packet);
    default:
        return 0;       /* such as a full queue */
    }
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
    return m->failures->nodes[node].rejected && !m->nodes[node].has_registered;
}

/* The failure that explains a long streak of losses, or 0. The cause of a loss need not point to
 * the failed agent, which may have dropped only the node's signalling, delayed its peers, or left
 * them full. So it suffices that the streak began during a failure, or close to one. A
 * reassignment after the failure has ended is a cause of its own. */
static uint32_t failure_of_streak(const model_measure *m, uint32_t node, const outage *o)
{
    const node_failures *n = &m->failures->nodes[node];
    const int64_t from_ns = MAX(o->streak_ns - HANDOVER_NS,
                                n->target == NO_AGENT ? 0 : MIN(n->switched_ns, o->streak_ns));
    uint32_t failure = unbound(m, n);
    if (!failure)
        failure = failure_during(m, node, from_ns, o->streak_ns + HANDOVER_NS);
    const bool has_lost_since = failure && (o->is_waiting ||
        model_failed(m->failures, failure)->began_ns <= o->streak_last_ns);
    return has_lost_since && !is_rejected_on_arrival(m, node) ? failure : 0;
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

/* ---- Begin and end ------------------------------------------------------------------------ */

static gpointer failure_and_node(uint32_t failure, uint32_t node)
{
    return GSIZE_TO_POINTER(failure * (UINT64_C(1) << 32) + node);
}

/* Counts a node once for each failure. */
static void count_hit(struct failures *f, uint32_t node, uint32_t failure)
{
    failed *x = model_failed(f, failure);
    const node_failures *n = &f->nodes[node];
    if (!g_hash_table_add(f->hit, failure_and_node(failure, node)))
        return;
    x->nodes_hit++;
    x->bound_hit += was_bound(n, x, failure);
    x->bound_active -= g_hash_table_remove(f->active, failure_and_node(failure, node)) ? 1 : 0;
}

/* A packet of the node that was sent at sent_ns has arrived. If the node's agent had just failed,
 * the node was active at the time, so its traffic would have revealed an interruption. */
static void count_active(struct failures *f, uint32_t node, int64_t sent_ns)
{
    for (uint32_t failure = f->all->len; failure > 0; failure--) {
        failed *x = model_failed(f, failure);
        if (sent_ns - x->began_ns > PAUSE_NS)
            return;
        const gpointer key = failure_and_node(failure, node);
        if (sent_ns >= x->began_ns && was_bound(&f->nodes[node], x, failure) &&
            !g_hash_table_contains(f->hit, key) && g_hash_table_add(f->active, key))
            x->bound_active++;
    }
}

/* When the application was last seen to send. */
static int64_t last_active_ns(const outage *o)
{
    return MAX(o->last_ns, o->held_ns);
}

/* Has the application sent nothing for a while? A transfer that waits to retransmit is not idle. */
static bool was_idle(const outage *o, int64_t until_ns)
{
    return !o->is_waiting && until_ns - last_active_ns(o) > PAUSE_NS;
}

static void clear_outage(const model_measure *m, outage *o)
{
    *o = (outage){.cleared_ns = sim_now(m->setup.net->engine)};
}

/* sent_ns: when the next packet that arrived was sent, or now if there is none. */
static void end_outage(model_measure *m, uint32_t node, unsigned direction, int64_t sent_ns,
                       bool unfinished)
{
    const model_measure_setup *s = &m->setup;
    outage *o = &m->failures->nodes[node].direction[direction];
    const bool is_idle = was_idle(o, sent_ns);
    const int64_t end = is_idle ? last_active_ns(o) : sim_now(s->net->engine);
    /* The packet that was held last may be the one that has now arrived. */
    const int64_t previous_ns = o->held_ns < sent_ns ? last_active_ns(o)
                                                     : MAX(o->last_ns, o->before_held_ns);
    const int64_t gap_ns = o->is_waiting ? 0 : MAX(sent_ns - previous_ns, 0);
    model_outage length = {end - o->began_ns, node, unfinished, is_idle ? gap_ns : 0};
    g_array_append_val(m->failures->outages, length);
    if (!unfinished)
        g_array_append_val(m->failures->gaps, gap_ns);
    sim_put(s->sink, outage, &(sim_row_outage){
        .failure = o->failure, .mn_id = model_measure_node_id(m, node),
        .direction = direction ? "down" : "up", .began_ns = o->began_ns, .ended_ns = end,
        .censored = unfinished});
    clear_outage(m, o);
}

/* Begins an outage with the streak of losses, but not before the failure. */
static void begin_outage(model_measure *m, uint32_t node, outage *o, uint32_t failure)
{
    const int64_t began_ns = MAX(o->streak_ns, model_failed(m->failures, failure)->began_ns);
    *o = (outage){.began_ns = began_ns, .last_ns = MAX(o->streak_last_ns, began_ns),
                  .failure = failure, .is_waiting = o->is_waiting, .is_indirect = true};
    count_hit(m->failures, node, failure);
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

/* Turns a streak into an outage if it is too long for a handover, and a failure explains it. */
static void judge_streak(model_measure *m, uint32_t node, outage *o)
{
    if (o->streak_ns == 0 || sim_now(m->setup.net->engine) - o->streak_ns <= HANDOVER_NS)
        return;
    note_interruption(m, node);
    const uint32_t failure = failure_of_streak(m, node, o);
    node_failures *n = &m->failures->nodes[node];
    if (!failure) {
        if (lacks_agent(m, node))
            strand(m, node);
        return;
    }
    if (!n->is_stranded && (was_sound(m->failures) || unbound(m, n)))
        begin_outage(m, node, o, failure);
    else
        n->has_unattributed_streak = true;
}

/* The streak begins when its first packet was sent, since the router may hold one for seconds. */
static void extend_streak(model_measure *m, uint32_t node, outage *o, const sim_packet *packet)
{
    const int64_t now = sim_now(m->setup.net->engine);
    const bool has_paused = !o->is_waiting && packet->created_ns - o->streak_last_ns > PAUSE_NS;
    if (has_paused && !lacks_agent(m, node))
        o->streak_ns = 0;
    const bool is_between_cells = m->setup.places &&
                                  m->setup.places->nodes[node].attachment == MODEL_NO_ATTACHMENT;
    if (o->streak_ns == 0 && !is_between_cells)
        o->streak_ns = MAX(packet->created_ns, o->cleared_ns);
    o->streak_last_ns = now;
    judge_streak(m, node, o);
}

/* Counts a loss that is due to `failure`. is_direct: it was traced to the failed agent itself. */
static void lose_to(model_measure *m, uint32_t node, unsigned direction, uint32_t failure,
                    bool is_direct)
{
    node_failures *n = &m->failures->nodes[node];
    outage *o = &n->direction[direction];
    const int64_t now = sim_now(m->setup.net->engine);
    if (n->is_stranded && o->failure == 0) {
        n->has_unattributed_streak = true;
        return;
    }
    if (o->failure && was_idle(o, now) && (o->served || failure != o->failure))
        end_outage(m, node, direction, now, false);     /* this loss begins another outage */
    if (o->failure == 0) {
        const bool follows_streak = o->streak_ns != 0 &&
            o->streak_last_ns > model_failed(m->failures, failure)->began_ns &&
            (o->is_waiting || now - o->streak_last_ns <= PAUSE_NS);
        o->streak_ns = follows_streak ? o->streak_ns : now;
        begin_outage(m, node, o, failure);
    }
    o->is_indirect = o->is_indirect && !is_direct;
    failed *x = model_failed(m->failures, failure);
    /* A node that a failback interrupts had already recovered from the failure. */
    const bool is_failback = x->fails_back && o->began_ns > x->ended_ns;
    if (!n->rejected && !o->is_indirect && !is_failback)
        x->last_loss_ns = now;
    o->last_ns = now;
    o->served = false;
}

/* Counts a loss that was not traced to a failed agent, and is no congestion or link loss. */
static void lose_indirectly(model_measure *m, uint32_t node, unsigned direction,
                            const sim_packet *packet)
{
    outage *o = &m->failures->nodes[node].direction[direction];
    /* An agent that has taken over a binding may tunnel to an outdated care-of address, so the
     * outage also goes on if the gap since the last loss is one that ordinary traffic has. */
    const bool follows_closely = sim_now(m->setup.net->engine) - o->last_ns <= HANDOVER_NS;
    const bool is_still_unserved = o->failure && !o->served &&
                                   (follows_closely || lacks_agent(m, node));
    const uint32_t failure = is_still_unserved ? o->failure : failure_of_signalling(m, node);
    if (failure) {
        lose_to(m, node, direction, failure, false);
        return;
    }
    if (o->failure)         /* the previous outage ended during a pause of the application */
        end_outage(m, node, direction, sim_now(m->setup.net->engine), false);
    extend_streak(m, node, o, packet);
}

void model_failures_lost(model_measure *m, sim_id where, const sim_packet *packet, unsigned cause,
                         bool is_by_old_agent)
{
    struct failures *f = m->failures;
    uint32_t end = m->setup.flow_ends[packet->flow];
    if (end == NOT_COUNTED || f->nodes[end / 2].gone)
        return;
    const uint32_t node = end / 2;
    outage *o = &f->nodes[node].direction[end % 2];
    const bool goes_on = o->failure && !was_idle(o, sim_now(m->setup.net->engine));
    f->baseline.dropped += f->all->len == 0 && could_hit_signalling(m, cause);
    if (!goes_on && is_by_chance(cause))
        return;
    const uint32_t failure = failure_of(m, node, where, packet, cause);
    if (goes_on || failure)
        lose_to(m, node, end % 2, goes_on ? o->failure : failure, failure != 0);
    else if (!is_by_old_agent)      /* otherwise the loss belongs to a reassignment's outage */
        lose_indirectly(m, node, end % 2, packet);
    const model_flow *flow = m->setup.flows ? &m->setup.net->flows[packet->flow] : NULL;
    if (flow && model_transfers_use(flow))
        o->is_waiting = model_transfers_is_incomplete(flow);
}

/* Either direction counts, since probes may time only one of them. The outage of an idle direction
 * stays open after service has returned, which `served` tells. */
void model_failures_count_loss(model_measure *m, uint32_t node, const sim_packet *packet)
{
    const outage *o = m->failures->nodes[node].direction;
    if ((o[0].failure && !o[0].served) || (o[1].failure && !o[1].served))
        m->failures->lost_in_outages += packet->count;
}

/* The router queues packets for a failed agent for seconds before it drops them (RFC 4861 section
 * 7.2.2). No loss occurs in that time, so a queued packet counts as activity of the application.
 * If the application was idle before the packet, the outage is not extended, because service may
 * have returned in the meantime. */
void model_failures_held(model_measure *m, const sim_packet *packet)
{
    const uint32_t end = m->setup.flow_ends[packet->flow];
    if (end == NOT_COUNTED)
        return;
    outage *o = &m->failures->nodes[end / 2].direction[end % 2];
    const int64_t now = sim_now(m->setup.net->engine);
    if (!o->failure || was_idle(o, now))
        return;
    o->before_held_ns = last_active_ns(o);
    o->held_ns = now;
}

void model_failures_recovered(model_measure *m, const sim_packet *packet, uint32_t via)
{
    uint32_t end = m->setup.flow_ends[packet->flow];
    if (end == NOT_COUNTED)
        return;
    m->failures->baseline.delivered += m->failures->all->len == 0;
    count_active(m->failures, end / 2, packet->created_ns);
    node_failures *n = &m->failures->nodes[end / 2];
    outage *o = &n->direction[end % 2];
    if (n->is_stranded && via < m->setup.n_agents) {
        n->is_stranded = false;
        bind_to(m->failures, n, n->agent);
    }
    if (o->failure == 0) {
        if (packet->created_ns >= o->streak_ns)
            clear_outage(m, o);
    } else if (packet->created_ns >= o->began_ns) {
        if (via < m->setup.n_agents || model_measure_is_at_home(m, end / 2))
            end_outage(m, end / 2, end % 2, packet->created_ns, false);
        else
            o->is_waiting = false;      /* a transfer goes on by route optimisation */
    }
}

/* The node registers, returns home or leaves. Its streaks are judged once more, since a sender that
 * backs off and a router that holds packets leave seconds between losses. */
static void close_streaks(model_measure *m, uint32_t node)
{
    const int64_t now = sim_now(m->setup.net->engine);
    for (unsigned d = 0; d < 2; d++) {
        outage *o = &m->failures->nodes[node].direction[d];
        if (o->is_waiting || (now - o->streak_last_ns <= HANDOVER_NS && lacks_agent(m, node)))
            judge_streak(m, node, o);
        if (!o->failure)
            clear_outage(m, o);
    }
}

static void cut_short(model_measure *m, uint32_t node)
{
    int64_t now = sim_now(m->setup.net->engine);
    close_streaks(m, node);
    for (unsigned d = 0; d < 2; d++) {
        const outage *o = &m->failures->nodes[node].direction[d];
        if (o->failure)
            end_outage(m, node, d, now, !(o->served && was_idle(o, now)));
    }
}

void model_failures_gone(model_measure *m, uint32_t node)
{
    release_orphan(m->failures, &m->failures->nodes[node]);
    bind_to(m->failures, &m->failures->nodes[node], NO_AGENT);
    cut_short(m, node);
    m->failures->nodes[node].gone = true;
}

void model_failures_close_outages(model_measure *m)
{
    for (uint32_t node = 0; node < m->setup.n_nodes; node++)
        cut_short(m, node);
}

/* ---- Traces of a node ------------------------------------------------------------------ */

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
    n->gone = n->rejected = n->is_stranded = false;
    n->direction[0].served = n->direction[1].served = true;
}

void model_failures_trace(model_measure *m, uint32_t node, const mip6_trace *trace)
{
    struct failures *f = m->failures;
    node_failures *n = &f->nodes[node];
    uint16_t peer = model_measure_agent_at(m, &trace->peer);
    switch (trace->kind) {
    case MIP6_TRACE_MN_REGISTERED:
        close_streaks(m, node);
        node_registered(f, n, peer);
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
        if (model_measure_is_at_home(m, node)) {
            close_streaks(m, node);
            release_orphan(f, n);
        }
        if (peer == n->agent)
            n->agent = NO_AGENT;
        if (peer == n->now.agent)
            bind_to(f, n, NO_AGENT);
        break;
    case MIP6_TRACE_MN_REFUSED:
        n->rejected = n->rejected || peer != NO_AGENT;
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
