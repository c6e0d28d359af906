/* The history of mobile nodes: which agents served them, how much their applications sent, and why
 * packets were lost. Also lost signalling, and how busy signalling kept agents. Only with [record]
 * node-history.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/config_record.h"
#include "models/hosts/flows.h"
#include "models/hosts/ha_host.h"
#include "models/hosts/mn_host.h"
#include "models/measure/recorders.h"
#include "models/measure/serving.h"

/* The router and the switch learn within this time that an agent has claimed an address. */
#define ANNOUNCEMENT_NS (SIM_SECOND_NS / 2)

/* Packets of one kind, lost in the same second, at the same place and for the same cause. */
typedef struct loss {
    uint32_t node;              /* the mobile node that the packet is about, or UINT32_MAX */
    sim_id where;
    uint16_t cause;
    bool is_signal;
    uint8_t kind;               /* signalling: the message's kind; data: 1 if sent to the node */
    int64_t packets;
} loss;

typedef struct history {
    const model_places *places;
    const model_flows *flows;
    model_measure *measure;
    uint16_t *agent;            /* by node: agent that forwards for the node, or NO_AGENT */
    int64_t *since_ns;          /* by node: when `agent` began to forward */
    int64_t *unknown_ns;        /* by node: since when its agent is unknown; 0: it is known */
    bool gives_up;              /* nodes give up their home address after status 134 */
    bool *has_given_up;         /* by node: `agent` may keep a binding, but serves nothing */
    uint16_t *agent_before;     /* by node: `agent` when the interval began, or its first one */
    uint64_t *sent;             /* by flow: packets sent before the interval */
    int64_t interval_ns;        /* beginning of the interval for which loads are counted */
    GHashTable *losses;         /* set of `loss` */
    int64_t *busy_ns;           /* by agent: time spent on signalling until the last second ended */
} history;

static int64_t node_id(const history *h, uint32_t node)
{
    return node == UINT32_MAX ? SIM_NO_NODE : (int64_t)h->places->nodes[node].account.node;
}

/* ---- who serves a node ----------------------------------------------------------------------- */

static void write_service(const history *h, uint32_t node, int64_t ended_ns)
{
    sim_sink *sink = h->places->run->sink;
    if (h->agent[node] != NO_AGENT && !h->has_given_up[node])
        sim_put(sink, node_service, &(sim_row_node_service){
            .mn_id = node_id(h, node), .node_id = h->places->agents[h->agent[node]].id,
            .began_ns = h->since_ns[node], .ended_ns = ended_ns});
}

/* An agent with a draining binding forwards until another one serves the node. */
static uint16_t forwarder(const history *h, uint32_t node)
{
    const uint16_t agent = model_measure_service(h->measure, node).agent, last = h->agent[node];
    const bool drains = agent == NO_AGENT && last != NO_AGENT &&
                        model_measure_drains(h->measure, last, node);
    return drains ? last : agent;
}

static void set_agent(history *h, uint32_t node, uint16_t agent)
{
    if (agent == h->agent[node])
        return;
    int64_t now = sim_now(h->places->net->engine);
    write_service(h, node, now);
    if (h->agent[node] == NO_AGENT && h->since_ns[node] == 0)       /* a new session */
        h->agent_before[node] = agent;
    h->agent[node] = agent;
    h->since_ns[node] = now;
}

/* Starts or ends a period in which the node's agent is unknown. A period shorter than
 * ANNOUNCEMENT_NS is an orderly change of master, and is not recorded. */
static void set_unknown(history *h, uint32_t node, bool is_unknown)
{
    const int64_t now = sim_now(h->places->net->engine), began_ns = h->unknown_ns[node];
    sim_sink *sink = h->places->run->sink;
    if (is_unknown == (began_ns != 0))
        return;
    h->unknown_ns[node] = is_unknown ? now : 0;
    if (!is_unknown && now - began_ns >= ANNOUNCEMENT_NS)
        sim_put(sink, unknown_service, &(sim_row_unknown_service){
            .mn_id = node_id(h, node), .began_ns = began_ns, .ended_ns = now});
}

/* While agents contend for a node, its packets may alternate between them many times a second. The
 * node then keeps its last agent in node_service, and the period is recorded as unknown. */
static void update_agent_of(history *h, uint32_t node)
{
    const uint16_t contender = model_measure_contender(h->measure, node);
    set_unknown(h, node, contender != NO_AGENT && !h->measure->nodes[node].gone);
    if (contender == NO_AGENT)
        set_agent(h, node, forwarder(h, node));
    else if (h->agent[node] == NO_AGENT ||
             !model_ha_host_is_reached(&h->places->agents[h->agent[node]]))
        set_agent(h, node, contender);
}

/* A node that gives up its home address (RFC 6275 section 11.7.1) does not tell its old agent. Its
 * service ends, although its traffic loads that agent until the binding expires. */
static void follow_registration(history *h, uint32_t node, const mip6_trace *trace)
{
    const int64_t now = sim_now(h->places->net->engine);
    if (trace->kind == MIP6_TRACE_MN_REFUSED && trace->code == MIP6_STATUS_DAD_FAILED) {
        write_service(h, node, now);
        h->has_given_up[node] = true;
    } else if (trace->kind == MIP6_TRACE_MN_REGISTERED && h->has_given_up[node]) {
        h->has_given_up[node] = false;
        h->since_ns[node] = now;
    }
}

/* An agent announces a new binding on the home link. That attracts the node's packets, unless the
 * agent is unreachable. */
static void follow_new_binding(history *h, const model_traced *t)
{
    if (model_ha_host_is_reached(&h->places->agents[t->agent]))
        set_agent(h, t->home_node, (uint16_t)t->agent);
}

/* The library may trace the end of a binding before it removes the binding. */
static void follow_ended_binding(history *h, const model_traced *t)
{
    if (t->agent != h->agent[t->home_node])
        return;
    const model_serving next = model_measure_service(h->measure, t->home_node);
    const bool has_ended = next.agent == t->agent && next.owner == t->binding_owner;
    set_agent(h, t->home_node, has_ended ? NO_AGENT : next.agent);
}

/* `measure` sees a trace before the recorders, so it already knows the node's bindings. */
static void history_traced(void *self, const model_traced *t)
{
    history *h = self;
    if (t->home_node < h->places->n_nodes && t->trace->kind == MIP6_TRACE_BINDING_NEW)
        follow_new_binding(h, t);
    if (t->home_node < h->places->n_nodes && t->trace->kind == MIP6_TRACE_BINDING_GONE)
        follow_ended_binding(h, t);
    if (h->gives_up && t->node < h->places->n_nodes)
        follow_registration(h, t->node, t->trace);
    /* A node that returns to an agent which has kept its binding causes no new binding. */
    if (t->node < h->places->n_nodes && t->trace->kind == MIP6_TRACE_MN_REGISTERED)
        update_agent_of(h, t->node);
}

/* No event reports that the router or the switch now forwards to another agent, so this function
 * runs every second. It skips services that have just begun, because their announcement may not
 * have reached the router yet. */
static void review_services(history *h)
{
    const int64_t now = sim_now(h->places->net->engine);
    for (uint32_t n = 0; n < h->places->n_nodes; n++)
        if (now - h->since_ns[n] >= ANNOUNCEMENT_NS)
            update_agent_of(h, n);
}

/* An agent that crashes no longer serves its nodes. With active-standby the next master of a group
 * serves them again; MODEL_AGENT_NAMED reports it. */
static void agent_event(void *self, uint32_t agent, model_agent_event event, const char *name,
                        const char *detail)
{
    history *h = self;
    bool groups = h->places->virtual_agents != NULL;
    bool ends = groups && event == MODEL_AGENT_FAILS &&
                model_faults_failure(&h->places->agents[agent].faults)->kind == MODEL_FAILURE_CRASH;
    (void)name, (void)detail;
    if (event != MODEL_AGENT_EMPTIED && !ends && !(groups && event == MODEL_AGENT_NAMED))
        return;
    for (uint32_t n = 0; n < h->places->n_nodes; n++)
        if (ends && h->agent[n] == agent)
            set_agent(h, n, NO_AGENT);
        else if (!ends && (groups || h->agent[n] == agent))
            update_agent_of(h, n);
}

/* ---- losses ---------------------------------------------------------------------------------- */

static guint hash_loss(gconstpointer key)
{
    const loss *l = key;
    return ((l->node * 31 + l->where) * 64 + l->cause) * 32 + l->kind;
}

static gint compare_losses(gconstpointer a, gconstpointer b)
{
    const loss *x = a, *y = b;
    if (x->node != y->node)
        return x->node < y->node ? -1 : 1;
    if (x->where != y->where)
        return x->where < y->where ? -1 : 1;
    if (x->cause != y->cause)
        return x->cause - y->cause;
    return x->is_signal != y->is_signal ? x->is_signal - y->is_signal : x->kind - y->kind;
}

static gboolean is_same_loss(gconstpointer a, gconstpointer b)
{
    return compare_losses(a, b) == 0;
}

/* Lost signalling counts if the network lost it, not if a host rejected it. Router advertisements
 * do not count. */
static void history_lost(void *self, sim_id where, const sim_packet *packet, unsigned cause)
{
    history *h = self;
    uint32_t flow = packet->flow;
    loss l = {.where = where, .cause = (uint16_t)cause, .is_signal = flow == SIM_NO_FLOW};
    if (l.is_signal && (cause <= MODEL_CAUSE_FIRST || packet->message == MIP6_MSG_RA))
        return;
    l.node = l.is_signal ? model_mn_hosts_node_about(h->places, packet)
                         : h->places->net->flows[flow].node;
    l.kind = l.is_signal ? packet->message : model_flows_is_down(h->flows, flow);
    loss *kept = g_hash_table_lookup(h->losses, &l);
    if (!kept) {
        kept = g_memdup2(&l, sizeof l);
        g_hash_table_add(h->losses, kept);
    }
    kept->packets += packet->count;
}

/* Sorts the losses, because their order must not depend on the hash table. */
static void write_node_losses(history *h, int64_t second)
{
    sim_sink *sink = h->places->run->sink;
    int64_t t_ns = second * SIM_SECOND_NS;
    GList *all = g_list_sort(g_hash_table_get_keys(h->losses), compare_losses);
    for (GList *i = all; i; i = i->next) {
        const loss *l = i->data;
        const char *cause = model_cause_name(l->cause);
        if (l->is_signal)
            sim_put(sink, signal_loss, &(sim_row_signal_loss){
                .t_ns = t_ns, .mn_id = node_id(h, l->node), .node_id = l->where,
                .message = mip6_message_name(l->kind), .cause = cause, .packets = l->packets});
        else
            sim_put(sink, node_loss, &(sim_row_node_loss){
                .t_ns = t_ns, .mn_id = node_id(h, l->node), .direction = l->kind ? "down" : "up",
                .node_id = l->where, .cause = cause, .packets = l->packets});
    }
    g_list_free(all);
    g_hash_table_remove_all(h->losses);
}

static void write_busy(history *h, int64_t second)
{
    for (uint32_t a = 0; a < h->places->n_agents; a++) {
        const model_ha_host *agent = &h->places->agents[a];
        int64_t busy_ns = agent->queue.signalling_ns - h->busy_ns[a];
        h->busy_ns[a] = agent->queue.signalling_ns;
        if (busy_ns > 0)
            sim_put(h->places->run->sink, signal_work, &(sim_row_signal_work){
                .t_ns = second * SIM_SECOND_NS, .node_id = agent->id, .busy_ns = busy_ns});
    }
}

/* ---- loads ----------------------------------------------------------------------------------- */

static void begin_interval(history *h, int64_t now_ns)
{
    h->interval_ns = now_ns;
    for (uint32_t f = 0; f < model_flows_n(h->flows); f++)
        h->sent[f] = model_flows_sent(h->flows, f);
    for (uint32_t n = 0; n < h->places->n_nodes; n++)
        h->agent_before[n] = h->agent[n];
}

static const char *why_it_stays(const history *h, uint16_t agent, uint32_t node)
{
    const mip6_ha *ha = agent == NO_AGENT ? NULL : h->places->agents[agent].own.ha;
    return ha ? mip6_stay_name(mip6_ha_why_stays(ha, model_mn_home(&h->places->nodes[node])))
              : NULL;
}

static void write_loads(const history *h)
{
    const model_places *places = h->places;
    sim_sink *sink = places->run->sink;
    g_autofree sim_row_node_load *rows = g_new0(sim_row_node_load, places->n_nodes);
    for (uint32_t f = 0; f < model_flows_n(h->flows); f++) {
        uint64_t packets = model_flows_sent(h->flows, f) - h->sent[f];
        sim_row_node_load *row = &rows[places->net->flows[f].node];
        row->packets += (int64_t)packets;
        row->bytes += (int64_t)model_flows_queue_bytes(h->flows, f, packets);
    }
    for (uint32_t n = 0; n < places->n_nodes; n++) {
        uint16_t agent = h->agent_before[n];
        if (rows[n].packets == 0)
            continue;
        rows[n].t_ns = h->interval_ns;
        rows[n].mn_id = node_id(h, n);
        rows[n].node_id = agent == NO_AGENT ? SIM_NO_NODE : (int64_t)places->agents[agent].id;
        rows[n].stay = why_it_stays(h, agent, n);
        sim_put(sink, node_load, &rows[n]);
    }
}

/* ---- creation and end ------------------------------------------------------------------------ */

static void *history_begin(model_measure *m)
{
    const model_places *places = m->setup.places;
    if (!places || !places->run->settings->record.node_history)
        return NULL;
    history *h = g_new0(history, 1);
    h->places = places;
    h->flows = m->setup.flows;
    h->measure = m;
    mip6_mn_config config;
    model_settings_mn_config(places->run->settings, &config);
    h->gives_up = !config.return_after_dad;
    h->has_given_up = g_new0(bool, places->n_nodes);
    h->agent = g_new(uint16_t, places->n_nodes);
    h->agent_before = g_new(uint16_t, places->n_nodes);
    h->since_ns = g_new0(int64_t, places->n_nodes);
    h->unknown_ns = g_new0(int64_t, places->n_nodes);
    h->sent = g_new(uint64_t, model_flows_n(h->flows));
    h->losses = g_hash_table_new_full(hash_loss, is_same_loss, g_free, NULL);
    h->busy_ns = g_new0(int64_t, places->n_agents);
    for (uint32_t n = 0; n < places->n_nodes; n++)
        h->agent[n] = NO_AGENT;
    begin_interval(h, 0);
    return h;
}

static void history_free(void *self)
{
    history *h = self;
    g_free(h->agent);
    g_free(h->has_given_up);
    g_free(h->agent_before);
    g_free(h->since_ns);
    g_free(h->unknown_ns);
    g_free(h->sent);
    g_hash_table_destroy(h->losses);
    g_free(h->busy_ns);
    g_free(h);
}

static void history_second(void *self, int64_t second)
{
    history *h = self;
    review_services(h);
    write_node_losses(h, second);
    write_busy(h, second);
    if ((second + 1) % MODEL_NODE_LOAD_INTERVAL_S != 0)
        return;
    write_loads(h);
    begin_interval(h, (second + 1) * SIM_SECOND_NS);
}

static void history_finish(void *self, const model_measure *m)
{
    history *h = self;
    int64_t second = sim_now(m->setup.net->engine) / SIM_SECOND_NS;
    write_node_losses(h, second);
    write_busy(h, second);
    write_loads(h);
    for (uint32_t n = 0; n < h->places->n_nodes; n++) {
        write_service(h, n, -1);
        set_unknown(h, n, false);
    }
}

static const model_observer_class observer = {.lost = history_lost, .traced = history_traced,
                                              .agent = agent_event};

const model_recorder model_recorder_history = {
    .begin = history_begin, .observer = &observer, .second = history_second,
    .finish = history_finish, .free = history_free};
