/* Runs the library's home agent (mip6_ha_) on a network interface.
 *
 * The agent is a host of its own on the home link, with its own link-layer address. So the
 * machine's kernel answers nothing that is meant for the agent, and the interface may have other
 * users.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <net/if.h>

#include "mip6_wire.h"
#include "sim/live/bpf.h"
#include "sim/live/daemon.h"
#include "sim/live/discovery.h"
#include "sim/live/duplicates.h"
#include "sim/live/echo.h"
#include "sim/live/events.h"
#include "sim/live/fast_agent.h"
#include "sim/live/groups.h"
#include "sim/live/heard.h"
#include "sim/live/home_prefix.h"
#include "sim/live/library.h"
#include "sim/live/log.h"
#include "sim/live/output.h"
#include "sim/live/port.h"
#include "sim/live/reassembly.h"
#include "sim/live/timer.h"

/* A stopping agent ends this long after drain-time, even if nodes have not moved. */
#define LAST_NODES_NS (15 * MIP6_SECOND_NS)

/* The daemon can forward this much on a common machine. */
#define DAEMON_BPS INT64_C(500000000)

/* The router is asked every second (gateway.c), so a longer silence is probably a fault. */
#define SILENCE_NS (15 * MIP6_SECOND_NS)
/* There is no service once the router has not answered for this long. */
#define ROUTER_NS (4 * MIP6_SECOND_NS)
/* After a longer absence, nodes may have changed to another agent. */
#define ABSENCE_NS (4 * MIP6_SECOND_NS)

/* Ask for other agents every OTHERS_S seconds, by requests with the identifier OTHERS. An agent on
 * this link should advertise itself within OTHERS_NS. */
enum { OTHERS_S = 5, OTHERS = 6275 };
#define OTHERS_NS (4 * MIP6_SECOND_NS)

typedef enum live_trouble { WELL, NO_ROUTER, NO_ANSWERS, SILENCE, NO_PREFIX } live_trouble;

static const struct { const char *state, *hint; } troubles[] = {
    [WELL] = {"serving", NULL},
    [NO_ROUTER] = {"serving, but its router does not answer", NULL},
    [NO_ANSWERS] = {"serving, but receives multicasts, but nothing for its own address",
                    "does the network accept a second link-layer address there?"},
    [SILENCE] = {"serving, but receives nothing", "is that the home link, with a router?"},
    [NO_PREFIX] = {"unreachable: the home prefix is gone", NULL}};

typedef struct live_agent {
    const live_settings *settings;
    mip6_ha_config config;
    live_recorder *recorder;    /* NULL: nothing is recorded */
    bool warned_unrecorded;     /* the log already says why the recording ended early */
    mip6_shared *shared;
    mip6_ha *ha;                /* NULL until the addresses are known to be unique */
    live_port *port;            /* NULL while the interface cannot be used */
    live_groups *groups;
    live_output *output;
    live_reassembly *reassembly;
    live_events events;
    live_duplicates *duplicates;
    live_timer *timer;          /* for mip6_ha_expire */
    live_timer *wait;           /* ends the wait for nodes to move away */
    live_fast_agent *fast;      /* NULL: the daemon forwards everything */
    live_bpf *local;            /* lets agent and machine hear each other; or NULL */
    live_timer *tick;           /* reads the counters of `fast` */
    live_timer *watch;          /* checks whether packets arrive */
    live_heard heard;
    int64_t answered_ns;        /* time of the last packet to the agent's own link-layer address,
                                 * not to a group; at first, when the port was opened */
    int64_t unheard_ns;         /* time of the last answer from an agent whose advertisements do not
                                 * arrive; 0: none lately */
    unsigned asked_s;           /* seconds since the agent began to ask for others */
    int64_t back_ns;            /* ignore packets that arrived before this time */
    live_trouble trouble;
    live_home_prefix prefix;
    int64_t router_ns;          /* when the router last answered; at first, when serving began */
    int64_t now_ns;             /* last result of agent_now_of */
    int64_t started_ns;
    uint32_t reported_packets;  /* queue length last reported to the library */
    uint64_t reported_bytes;
    bool settling, stopping;    /* agent_settle is running; the agent was told to end */
} live_agent;

static void agent_settle(live_agent *a);

static int64_t agent_now_of(live_agent *a)
{
    return a->now_ns = MAX(a->now_ns, live_now());
}

/* Called after a packet was sent. Tells the library the new length of the queue only if it can
 * change a decision, or if a stopping agent has emptied its queue and can end. */
static void agent_packet_left(void *user)
{
    live_agent *a = user;
    mip6_band band;
    live_queue_state q = live_output_queue(a->output);
    if (a->settling || a->reported_packets == q.packets)
        return;
    mip6_ha_queue_band(a->ha, &band);
    if (q.packets < band.packets_low || q.packets > band.packets_high || q.bytes < band.bytes_low ||
        q.bytes > band.bytes_high || (a->stopping && q.packets == 0))
        agent_settle(a);
}

/* ---- the library --------------------------------------------------------------------------- */

static void agent_apply(live_agent *a, const mip6_action *action, const uint8_t *packet)
{
    switch (action->kind) {
    case MIP6_ACTION_SEND:
        live_output_signal(a->output, action->has_lladdr ? &action->dst : NULL, packet,
                           action->len, action->message == MIP6_MSG_NA);
        break;
    case MIP6_ACTION_JOIN:
        live_groups_join(a->groups, &action->addr);
        break;
    case MIP6_ACTION_LEAVE:
        live_groups_leave(a->groups, &action->addr);
        break;
    case MIP6_ACTION_TUNNEL_SET:
        if (a->fast)
            live_fast_agent_set_tunnel(a->fast, &action->addr, &action->peer, action->mtu);
        break;
    case MIP6_ACTION_TUNNEL_GONE:
        if (a->fast)
            live_fast_agent_remove_tunnel(a->fast, &action->addr);
        break;
    case MIP6_ACTION_PROXY_START:   /* the library answers solicitations for its nodes itself */
    case MIP6_ACTION_PROXY_STOP:
        break;
    }
}

static void report_queue(live_agent *a)
{
    live_queue_state q = live_output_queue(a->output);
    if (q.packets == a->reported_packets && q.bytes == a->reported_bytes)
        return;
    a->reported_packets = q.packets;
    a->reported_bytes = q.bytes;
    live_ha_queue_changed(a->recorder, a->ha, q.packets, q.bytes, agent_now_of(a));
}

/* Log why the recording ended early, for example because of a full disk. The agent continues. */
static void warn_unrecorded(live_agent *a)
{
    const char *problem = live_recorder_problem(a->recorder);
    if (problem && !a->warned_unrecorded)
        live_log(LIVE_WARNING, "%s", problem);
    a->warned_unrecorded = problem != NULL;
}

/* Carry out the library's actions, and set its timer. */
static void agent_settle(live_agent *a)
{
    mip6_action action;
    uint8_t packet[MIP6_MAX_PACKET];
    a->settling = true;
    report_queue(a);
    while (live_ha_poll(a->recorder, a->ha, &action, packet, sizeof packet, agent_now_of(a))) {
        agent_apply(a, &action, packet);
        report_queue(a);
    }
    a->settling = false;
    warn_unrecorded(a);
    live_timer_set(a->timer, mip6_ha_next_expiry(a->ha));
    if (a->stopping && mip6_ha_stopped_ns(a->ha) != MIP6_NEVER &&
        live_output_queue(a->output).packets == 0)
        live_daemon_end(NULL);
}

static void agent_expired(void *user, int64_t now_ns)
{
    live_agent *a = user;
    (void)now_ns;
    report_queue(a);
    live_ha_expire(a->recorder, a->ha, agent_now_of(a));
    agent_settle(a);
}

/* ---- agents that are not heard ------------------------------------------------------------- */

/* Ask other agents for their addresses, as nodes do (DHAAD), because switches may drop their
 * advertisements (RA Guard, RFC 6105). to: one of them; NULL: first look for neighbours that have
 * the anycast address of home agents. */
static void agent_ask_others(live_agent *a, const mip6_lladdr *to)
{
    uint8_t packet[MIP6_MAX_PACKET];
    const mip6_addr any = mip6_addr_ha_anycast(&a->config.global);
    const mip6_addr group = mip6_addr_solicited_node(&any);
    const mip6_lladdr all = mip6_lladdr_multicast(&group);
    const mip6_header h = {.src = a->config.global, .dst = group, .hop_limit = 255};
    mip6_message ns = {.kind = MIP6_MSG_NS, .u.nd = {.target = any, .has_lladdr = true,
                                                     .lladdr = a->config.lladdr}};
    int len = to ? (int)live_discovery_ask(&(live_discovery){0}, 0, &any, &h.src, OTHERS, packet)
                 : mip6_encode(packet, sizeof packet, &h, &ns);
    if (len > 0 && a->port)
        live_port_send(a->port, to ? to : &all, packet, (uint32_t)len);
}

/* Another agent has answered. If its advertisements do not arrive, give the library one in their
 * place, so that this agent can send its nodes there when it stops. Policies do not choose it,
 * since its load stays unknown. */
static void agent_hear_other(live_agent *a, const mip6_rx *rx, const uint8_t *packet, uint32_t len)
{
    uint8_t ra[MIP6_MAX_PACKET];
    mip6_header h;
    mip6_message m;
    mip6_drop cause;
    if (mip6_decode(packet, len, 0, &h, &m, &cause) != 0 || m.kind != MIP6_MSG_DHAAD_REPLY ||
        m.u.dhaad.id != OTHERS || live_output_has_agent(a->output, &h.src) ||
        a->now_ns - MAX(a->started_ns, a->back_ns) < OTHERS_NS)
        return;
    if (a->unheard_ns == 0)
        live_log(LIVE_WARNING, "advertisements of agent %s do not arrive: does a switch drop them "
                 "(RA Guard)?", live_text(&h.src));
    a->unheard_ns = a->now_ns;
    m = (mip6_message){.kind = MIP6_MSG_RA, .u.ra = {
        .flags = MIP6_RA_HOME_AGENT, .has_ha_info = true, .ha_lifetime_s = 4 * OTHERS_S,
        .has_slla = true, .slla = rx->src,
        .n_prefixes = 1, .prefixes[0] = {.prefix = h.src, .length = a->config.prefix_len,
                                         .router_address = true, .valid_s = 4 * OTHERS_S}}};
    h = (mip6_header){.src = mip6_addr_link_local(&rx->src), .dst = mip6_addr_all_nodes(),
                      .hop_limit = 255};
    int size = mip6_encode(ra, sizeof ra, &h, &m);
    if (size > 0)
        live_ha_receive(a->recorder, a->ha, rx, ra, (size_t)size, agent_now_of(a));
}

/* ---- packets in ---------------------------------------------------------------------------- */

static bool is_nd(const uint8_t *packet, uint32_t len)
{
    const uint8_t *type = packet + MIP6_IPV6_HEADER;
    return packet[6] == MIP6_NH_ICMPV6 && len > MIP6_IPV6_HEADER && *type >= 133 && *type <= 137;
}

/* Advertise the home prefix as routers do, but only after mip6_ha_init, with which recordings
 * begin. */
static void adopt_prefix(live_agent *a)
{
    if (a->ha && a->prefix.advertised.length > 0)
        a->config.advertised = &a->prefix.advertised;
}

/* Has a router delivered this packet from beyond the home link? */
static bool is_from_afar(const live_agent *a, const uint8_t *packet, uint32_t len)
{
    mip6_addr source;
    memcpy(&source, packet + 8, sizeof source);
    return !is_nd(packet, len) && !mip6_addr_is_link_local(&source) &&
           !mip6_addr_same_prefix(&source, &a->config.global, a->config.prefix_len);
}

/* Is this an advertisement by an agent of another prefix? It cannot serve our nodes. */
static bool is_stranger(const live_agent *a, const mip6_ra *ra)
{
    mip6_prefix_info p;
    unsigned i = 0;
    while (ra->flags & MIP6_RA_HOME_AGENT && mip6_ra_prefix(ra, i, &p) &&
           !mip6_addr_same_prefix(&p.prefix, &a->config.global, a->config.prefix_len))
        i++;
    return i > 0 && !mip6_ra_prefix(ra, i, &p);
}

/* Process a Neighbour Discovery message for neighbour cache, routers and duplicate address
 * detection. True: pass it on to the library, too. */
static bool agent_hear_nd(live_agent *a, const mip6_rx *rx, const uint8_t *packet, uint32_t len)
{
    mip6_header h;
    mip6_message m;
    mip6_drop cause;
    if (mip6_decode(packet, len, 0, &h, &m, &cause) != 0)
        return true;
    bool stranger = m.kind == MIP6_MSG_RA && is_stranger(a, &m.u.ra);
    if (stranger)
        m.u.ra.flags &= (uint8_t)~MIP6_RA_HOME_AGENT;   /* it may still be a router */
    live_output_heard(a->output, &h, &m);
    if (m.kind == MIP6_MSG_RA) {
        live_home_prefix_heard(&a->prefix, &a->config.global, a->config.prefix_len, &h.src,
                               &m.u.ra, agent_now_of(a));
        adopt_prefix(a);
    }
    if (a->duplicates && (m.kind == MIP6_MSG_NS || m.kind == MIP6_MSG_NA))
        live_duplicates_heard(a->duplicates, rx, &h, &m);
    const mip6_addr any = mip6_addr_ha_anycast(&a->config.global);
    if (m.kind == MIP6_MSG_NA && mip6_addr_equal(&m.u.nd.target, &any))
        agent_ask_others(a, &rx->src);
    return !stranger;
}

static void local(live_agent *a, const mip6_rx *rx, uint8_t *packet, uint32_t len)
{
    if (live_echo_answer(packet, len, &a->config.global) ||
        live_echo_answer(packet, len, &a->config.link_local)) {
        live_output_route(a->output, packet, len, 0);
        return;
    }
    report_queue(a);
    live_ha_receive(a->recorder, a->ha, rx, packet, len, agent_now_of(a));
    agent_settle(a);
}

static void check_addresses(live_agent *a);

/* The agent may have been cut off or asleep. Others may have served its nodes meanwhile: tell the
 * library so by a Neighbour Advertisement for each node, so that the library announces a node that
 * comes back. Ignore packets that waited in the socket, and check whether somebody has taken the
 * agent's address. */
static void come_back(live_agent *a)
{
    const mip6_rx nobody = {.src = {{2}}, .ifindex = 1};
    uint8_t packet[MIP6_MAX_PACKET];
    mip6_binding_info b;
    a->back_ns = a->now_ns - MIP6_SECOND_NS / 100;
    check_addresses(a);
    for (bool more = mip6_ha_next(a->ha, NULL, &b); more; more = mip6_ha_next(a->ha, &b.home, &b)) {
        mip6_header h = {.src = b.home, .dst = mip6_addr_all_nodes(), .hop_limit = 255};
        mip6_message na = {.kind = MIP6_MSG_NA, .u.nd = {.target = b.home, .override = true}};
        int len = b.tentative ? 0 : mip6_encode(packet, sizeof packet, &h, &na);
        if (len > 0)
            live_ha_receive(a->recorder, a->ha, &nobody, packet, (size_t)len, a->now_ns);
    }
}

/* Is this an error of a node, sent through its tunnel, about a packet that was too big? */
static bool is_tunnelled_error(const live_agent *a, const mip6_route *way, const mip6_packet *p)
{
    return way->tunnelled && p->len > MIP6_IPV6_HEADER && p->data[6] == MIP6_NH_ICMPV6 &&
           p->data[MIP6_IPV6_HEADER] == MIP6_ICMP_TOO_BIG &&
           memcmp(p->data + 24, &a->config.global, sizeof a->config.global) == 0;
}

static void agent_receive(void *user, const mip6_rx *rx, uint8_t *packet, uint32_t len)
{
    live_agent *a = user;
    live_heard_add(&a->heard, live_kind_of(packet, len), agent_now_of(a));
    /* After a sleep, a packet may come before the timer: first remove expired bindings. */
    if (a->ha && mip6_ha_next_expiry(a->ha) <= a->now_ns)
        agent_expired(a, a->now_ns);
    if (mip6_lladdr_equal(&rx->dst, &a->config.lladdr)) {
        if (a->ha && a->now_ns - a->answered_ns > ABSENCE_NS)
            come_back(a);
        a->answered_ns = a->now_ns;
        if (is_from_afar(a, packet, len))
            a->prefix.routed_ns = a->now_ns;
    }
    if (a->ha && live_kind_of(packet, len) == LIVE_AGENT_DISCOVERY)
        agent_hear_other(a, rx, packet, len);
    bool wanted = !is_nd(packet, len) || agent_hear_nd(a, rx, packet, len);
    if (!a->ha || !wanted || live_port_time(a->port) < a->back_ns)
        return;
    if (live_fragment_header_at(packet, len) > 0 &&
        memcmp(packet + 24, &a->config.global, sizeof a->config.global) == 0 &&
        !(packet = live_reassembly_add(a->reassembly, packet, &len, live_now())))
        return;
    mip6_packet view = {.data = packet, .len = len, .headroom = LIVE_HEADROOM};
    mip6_route way;
    switch (live_ha_forward(a->recorder, a->ha, rx, &view, &way, agent_now_of(a))) {
    case MIP6_LOCAL:
        local(a, rx, packet, len);
        break;
    case MIP6_SEND_ON:
        a->events.totals.bytes += MAX(len, view.len);
        live_output_route(a->output, view.data, view.len, way.mtu);
        break;
    case MIP6_RELAY:
        live_output_send(a->output, &way.next_hop, view.data, view.len);
        break;
    default:
        if (is_tunnelled_error(a, &way, &view))
            local(a, rx, view.data, view.len);
        else
            agent_settle(a);            /* the library may have to send an ICMPv6 error */
    }
}

/* ---- silence ------------------------------------------------------------------------------- */

static live_trouble find_trouble(live_agent *a, int64_t now_ns)
{
    int64_t last_ns = a->answered_ns;
    a->router_ns = MAX(a->router_ns, live_output_router_answered(a->output));
    if (!a->port)
        return WELL;
    if (live_home_prefix_is_gone(&a->prefix, now_ns))
        return NO_PREFIX;
    if (now_ns - a->answered_ns < SILENCE_NS)
        return now_ns - a->router_ns > ROUTER_NS ? NO_ROUTER : WELL;
    for (unsigned i = 0; i < LIVE_N_KINDS; i++)
        last_ns = MAX(last_ns, a->heard.kinds[i].last_ns);
    return now_ns - last_ns < SILENCE_NS ? NO_ANSWERS : SILENCE;
}

/* Runs every second. Asks the router and, less often, other agents for a sign of life. */
static void agent_watched(void *user, int64_t now_ns)
{
    live_agent *a = user;
    live_output_find_gateway(a->output, &(mip6_lladdr){{0}});
    live_trouble trouble = find_trouble(a, now_ns);
    if (live_home_prefix_is_doubtful(&a->prefix))
        live_output_solicit(a->output);
    if (a->asked_s++ % OTHERS_S == 0)
        agent_ask_others(a, NULL);
    if (now_ns - a->unheard_ns > 3 * OTHERS_S * MIP6_SECOND_NS)
        a->unheard_ns = 0;
    live_timer_set(a->watch, now_ns + MIP6_SECOND_NS);
    const int64_t proven_ns = trouble == NO_PREFIX ? MAX(a->prefix.routed_ns, now_ns - ROUTER_NS)
                                                   : a->router_ns;
    live_totals_watch(&a->events.totals, a->stopping || (a->port && !trouble), proven_ns, now_ns,
                      a->port ? troubles[trouble].state : "the interface is gone");
    if (trouble != a->trouble && troubles[trouble].hint)
        live_log(LIVE_WARNING, "on %s the agent is %s: %s", a->settings->interface,
                 troubles[trouble].state, troubles[trouble].hint);
    a->trouble = trouble;
}

/* ---- the kernel ---------------------------------------------------------------------------- */

static void forwarded(void *user, const mip6_addr *home, uint64_t packets, uint64_t bytes)
{
    live_agent *a = user;
    live_heard_add(&a->heard, LIVE_BY_KERNEL, agent_now_of(a));
    a->prefix.routed_ns = a->now_ns;
    a->events.totals.bytes += bytes;
    live_ha_forwarded(a->recorder, a->ha, home, bytes + packets * a->config.packet_cost, a->now_ns);
}

/* Runs ten times per queue-tau, as mip6_ha_forwarded requires, and at least once a second. */
static void ticked(void *user, int64_t now_ns)
{
    live_agent *a = user;
    mip6_lladdr gateway;
    if (!a->fast)
        return;
    bool known = live_output_find_gateway(a->output, &gateway);
    live_fast_agent_set_gateway(a->fast, known ? &gateway : NULL);
    live_fast_agent_count(a->fast, forwarded, a);
    agent_settle(a);
    live_timer_set(a->tick, now_ns + MIN(a->settings->tuning.queue_tau_ns / 10, MIP6_SECOND_NS));
}

/* Why the kernel should not forward; NULL: it may. The kernel has no queue and drops packets
 * above the capacity, which slows TCP down. So the daemon forwards if it is fast enough for the
 * capacity. */
static const char *why_slow(const live_agent *a)
{
    bool looks = a->config.policy->look && !a->config.legacy;
    int64_t capacity_bps = a->settings->agent.capacity_bps;
    if (!a->settings->live->kernel)
        return "kernel = off";
    if (capacity_bps > 0 && capacity_bps <= DAEMON_BPS)
        return "its queue keeps a capacity of up to 500 Mbit/s";
    return looks && a->settings->tuning.queue_signal != MIP6_SIGNAL_RATE
               ? "the policy looks at the queue, since queue-signal is not `rate`" : NULL;
}

/* Let the kernel forward if it can, and give it the tunnels of existing bindings. */
static void agent_begin_fast(live_agent *a)
{
    g_autoptr(GError) error = NULL;
    mip6_binding_info b;
    const char *why = why_slow(a);
    if (!why)
        a->fast = live_fast_agent_new(a->port, &a->config.global, &a->settings->agent, &error);
    a->config.host_tunnels = a->fast != NULL;
    if (!a->fast) {
        live_log(LIVE_INFO, "the daemon forwards: %s", why ? why : error->message);
        return;
    }
    live_log(LIVE_INFO, "the kernel forwards");
    for (bool more = mip6_ha_next(a->ha, NULL, &b); more; more = mip6_ha_next(a->ha, &b.home, &b))
        if (!b.tentative)
            live_fast_agent_set_tunnel(a->fast, &b.home, &b.care_of, b.path_mtu);
    live_timer_set(a->tick, 0);
}

/* ---- start and stop ------------------------------------------------------------------------ */

static void agent_serve(live_agent *a)
{
    a->ha = live_ha_init(a->recorder, g_malloc(mip6_ha_size()), a->shared, &a->config, 0,
                         agent_now_of(a));
    if (!a->ha)
        g_error("out of memory");
    adopt_prefix(a);
    a->router_ns = a->now_ns;
    live_log(LIVE_INFO, "home agent %s serves on %s", live_text(&a->config.global),
             a->settings->interface);
    agent_begin_fast(a);
    live_ha_start(a->recorder, a->ha, agent_now_of(a));
    agent_settle(a);
    live_timer_set(a->watch, 0);
}

static void checked(void *user, const mip6_addr *duplicate)
{
    live_agent *a = user;
    g_clear_pointer(&a->duplicates, live_duplicates_free);
    if (!duplicate) {
        if (!a->ha)
            agent_serve(a);
        return;
    }
    g_autofree char *text = g_strdup_printf("%s is in use by another host on %s",
                                            live_text(duplicate), a->settings->interface);
    live_daemon_end(text);
}

static void check_addresses(live_agent *a)
{
    const mip6_addr own[] = {a->config.global, a->config.link_local};
    live_duplicates_free(a->duplicates);
    a->duplicates = live_duplicates_new(a->port, a->groups, own, G_N_ELEMENTS(own), a->ha != NULL,
                                        a->config.dad ? a->config.dad_timeout_ns : 0, checked, a);
}

/* Derive a locally administered link-layer address for the agent. */
static mip6_lladdr make_lladdr(const mip6_addr *address, const mip6_lladdr *interface)
{
    mip6_lladdr ll;
    guint8 sum[32];
    gsize n = sizeof sum;
    g_autoptr(GChecksum) hash = g_checksum_new(G_CHECKSUM_SHA256);
    g_checksum_update(hash, address->b, sizeof address->b);
    g_checksum_update(hash, interface->b, sizeof interface->b);
    g_checksum_get_digest(hash, sum, &n);
    memcpy(ll.b, sum, sizeof ll.b);
    ll.b[0] = (uint8_t)((ll.b[0] & 0xfc) | 2);
    return ll;
}

static bool open_port(live_agent *a, GError **error)
{
    const char *interface = a->settings->interface;
    if (mip6_lladdr_is_zero(&a->config.lladdr)) {
        live_port *first = live_port_new(interface, NULL, agent_receive, a, error);
        if (!first)
            return false;
        live_settings_agent(a->settings, live_port_mtu(first), &a->config);
        a->config.global = a->settings->address;
        a->config.lladdr = make_lladdr(&a->config.global, live_port_lladdr(first));
        a->config.link_local = mip6_addr_link_local(&a->config.lladdr);
        live_port_free(first);
    }
    a->port = live_port_new(interface, &a->config.lladdr, agent_receive, a, error);
    a->answered_ns = live_now();
    if (a->port)
        a->local = live_local_new(a->port);
    return a->port != NULL;
}

static bool agent_open_recording(live_agent *a, GError **error)
{
    const char *path = a->settings->live->record;
    return !*path || (a->recorder = live_recorder_open(path, error)) != NULL;
}

/* Start the agent. It serves once duplicate address detection is done. */
static void *agent_start(const live_settings *settings, const live_keys *keys, GError **error)
{
    live_agent *a = g_new0(live_agent, 1);
    a->settings = settings;
    if (!open_port(a, error) || !agent_open_recording(a, error)) {
        live_bpf_free(a->local);
        live_port_free(a->port);
        g_free(a);
        return NULL;
    }
    a->config.authentication = keys ? live_keys_authentication(keys) : NULL;
    a->started_ns = live_now();
    a->shared = live_library_new(live_events_traced, &a->events, a->recorder, &a->config,
                                 settings->model->policy_class->profile);
    a->groups = live_groups_new(live_port_index(a->port));
    a->output = live_output_new(settings, &a->config, agent_packet_left, a);
    live_output_set_port(a->output, a->port);
    a->reassembly = live_reassembly_new();
    a->timer = live_timer_new(agent_expired, a);
    a->tick = live_timer_new(ticked, a);
    a->watch = live_timer_new(agent_watched, a);
    check_addresses(a);
    return a;
}

static void agent_end(void *self)
{
    live_agent *a = self;
    live_duplicates_free(a->duplicates);
    live_timer_free(a->timer);
    live_timer_free(a->wait);
    live_timer_free(a->tick);
    live_timer_free(a->watch);
    live_fast_agent_free(a->fast);
    live_bpf_free(a->local);
    live_output_free(a->output);
    live_groups_free(a->groups);
    live_port_free(a->port);
    live_reassembly_free(a->reassembly);
    if (a->ha)
        mip6_ha_free(a->ha);
    g_free(a->ha);
    live_library_free(a->shared);
    g_autoptr(GError) error = NULL;
    if (!live_recorder_close(a->recorder, &error) && !a->warned_unrecorded)
        live_log(LIVE_WARNING, "%s", error->message);
    g_free(a);
}

static void agent_stop(void *self);

/* Stop waiting for nodes to move. A second call of agent_stop ends the agent without them. */
static void wait_is_over(void *user, int64_t now_ns)
{
    (void)now_ns;
    agent_stop(user);
}

/* Stop gracefully: move the nodes to other agents during drain-time of [policy], and forward their
 * packets until they have moved. A second call does not wait for them. */
static void agent_stop(void *self)
{
    live_agent *a = self;
    a->stopping = true;
    if (!a->ha) {
        live_daemon_end(NULL);
        return;
    }
    live_ha_stop(a->recorder, a->ha, agent_now_of(a));
    if (!a->wait)
        a->wait = live_timer_new(wait_is_over, a);
    live_timer_set(a->wait, live_now() + a->settings->tuning.drain_ns + LAST_NODES_NS);
    agent_settle(a);
}

static void agent_links_changed(void *self)
{
    live_agent *a = self;
    const char *interface = a->settings->interface;
    int ifindex = (int)if_nametoindex(interface);
    g_autoptr(GError) error = NULL;
    bool lost = a->port && !live_port_is_current(a->port);
    if (lost) {
        live_log(LIVE_WARNING, "interface %s is gone, or has been replaced", interface);
        g_clear_pointer(&a->duplicates, live_duplicates_free);
        g_clear_pointer(&a->fast, live_fast_agent_free);
        g_clear_pointer(&a->local, live_bpf_free);
        g_clear_pointer(&a->port, live_port_free);
        live_output_set_port(a->output, NULL);
    }
    if (a->port || ifindex == 0)
        return;
    if (!open_port(a, &error)) {
        if (lost)
            live_log(LIVE_WARNING, "%s", error->message);
        return;
    }
    live_log(LIVE_INFO, "interface %s is there again", interface);
    live_output_set_port(a->output, a->port);
    live_groups_renew(a->groups, ifindex);
    if (a->ha)
        agent_begin_fast(a);
    check_addresses(a);
}

/* ---- status -------------------------------------------------------------------------------- */

static void report_bindings(live_agent *a, live_report *report, int64_t now_ns)
{
    mip6_binding_info b;
    live_report_table(report, "bindings", "home care-of state expires-in-s path-mtu");
    for (bool more = mip6_ha_next(a->ha, NULL, &b); more; more = mip6_ha_next(a->ha, &b.home, &b))
        live_report_row(report, "%s %s %s %.0f %u", live_text(&b.home), live_text(&b.care_of),
                        b.draining ? "moved-on" : b.tentative ? "new" : "valid",
                        (double)(b.expires_ns - now_ns) / 1e9, b.path_mtu);
}

static void report_losses(live_agent *a, live_report *report)
{
    live_port_counts c = {0};
    const uint64_t *drops = mip6_ha_drops(a->ha);
    if (a->port)
        live_port_get_counts(a->port, &c);
    live_report_table(report, "losses", "cause packets");
    live_report_loss(report, "daemon-too-slow", c.overrun);
    live_report_loss(report, "interface-refused", c.not_sent);
    live_report_loss(report, "not-reassembled", live_reassembly_failed(a->reassembly));
    live_report_loss(report, "not-split", c.not_split);
    live_output_report_losses(a->output, report);
    for (unsigned i = 1; i < MIP6_N_DROPS; i++)
        live_report_loss(report, mip6_drop_name((mip6_drop)i), drops[i]);
}

/* What to add to the state of an agent that has no trouble. */
static const char *agent_remark(const live_agent *a)
{
    if (live_home_prefix_is_withdrawn(&a->prefix))
        return ", but the router has withdrawn the home prefix";
    return a->unheard_ns ? ", but does not hear the advertisements of other agents" : "";
}

static void agent_make_report(void *self, live_report *report)
{
    live_agent *a = self;
    mip6_ha_figures f;
    const live_trouble trouble = a->ha ? find_trouble(a, agent_now_of(a)) : WELL;
    live_report_value(report, "address", "%s", live_text(&a->config.global));
    live_report_value(report, "interface", "%s%s", a->settings->interface,
                      a->port ? "" : " (gone)");
    live_report_value(report, "state", "%s%s", !a->ha ? "checking its addresses"
                                               : a->stopping ? "leaving"
                                               : troubles[trouble].state,
                      trouble ? "" : agent_remark(a));
    bool works = a->ha && a->port && !a->stopping && !trouble;
    live_report_value(report, "works", "%s", works ? "yes" : "no");
    live_totals_report(&a->events.totals, report, works, agent_now_of(a));
    if (!a->ha)
        return;
    report_queue(a);
    int64_t now_ns = agent_now_of(a);
    mip6_ha_get_figures(a->ha, &f, now_ns);
    live_report_value(report, "forwards", "%s", a->fast ? "the kernel" : "the daemon");
    live_report_value(report, "uptime-s", "%.0f", (double)(now_ns - a->started_ns) / 1e9);
    live_report_value(report, "policy", "%s", a->settings->model->policy_class->name);
    live_report_value(report, "load-percent", "%.1f", f.queue_wire / 655.35);
    live_report_value(report, "queue-packets", "%u", live_output_queue(a->output).packets);
    live_report_value(report, "nodes", "%u", f.mn_count);
    live_output_report_router(a->output, report);
    report_bindings(a, report, now_ns);
    live_output_report_agents(a->output, report);
    live_heard_report(&a->heard, report, now_ns);
    live_events_report(&a->events, report);
    report_losses(a, report);
}

const live_daemon_class live_home_agent = {
    .name = "mip6had", .start = agent_start, .stop = agent_stop,
    .links_changed = agent_links_changed, .report = agent_make_report, .free = agent_end,
    .summary = "A Mobile IPv6 home agent on a network interface. FILE is a scenario with [live]; "
               "see man mip6had."};
