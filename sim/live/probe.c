/* See probe.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/live/probe.h"

#include <errno.h>
#include <glib-unix.h>
#include <net/if.h>
#include <netinet/icmp6.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <string.h>
#include <unistd.h>

#include "mip6_wire.h"
#include "sim/live/echo.h"
#include "sim/live/netlink.h"
#include "sim/live/routing.h"
#include "sim/live/timer.h"

/* HTTPS and QUIC are what firewalls most often let out. */
enum { PROBE_PORT = 443 };
/* A protocol is blocked after this many failures in a row that span BLOCKED_NS. */
enum { FAILURES = 3 };
#define BLOCKED_NS (5 * MIP6_SECOND_NS / 2)
/* Interval of probes while the verdict is in doubt. */
#define RETRY_NS (MIP6_SECOND_NS / 4)
/* A socket waits this long for its reply, since the interface may have a queue. */
#define ATTEMPT_NS (10 * MIP6_SECOND_NS)

typedef enum protocol { TCP, UDP, ECHO, N_PROTOCOLS } protocol;

static const struct { const char *name; int type, number; } protocols[] = {
    [TCP] = {"TCP port 443", SOCK_STREAM, IPPROTO_TCP},
    [UDP] = {"UDP port 443", SOCK_DGRAM, IPPROTO_UDP},
    [ECHO] = {"ping", SOCK_RAW, IPPROTO_ICMPV6}};

typedef struct attempt {
    live_probe *probe;
    protocol protocol;
    int fd;
    guint source;
    uint16_t id;                /* the local port, or the identifier of an echo request */
    int64_t sent_ns;
    bool replied;               /* a reply was handed to the kernel */
} attempt;

typedef struct history {
    int64_t passed_ns;          /* 0: never */
    unsigned failures;          /* since then, including a probe whose reply is still due */
    int64_t failed_ns;          /* time of the first of those */
} history;

struct live_probe {
    mip6_addr home, peer;
    int access;                 /* index of the access interface */
    int home_link;              /* the same while at home, otherwise 0 */
    void (*changed)(void *user);
    void *user;
    live_timer *timer;
    GQueue attempts;            /* attempt, oldest first */
    history protocols[N_PROTOCOLS];
    int route;                  /* interface that the home address's packets take; 0: none */
    bool misrouted;
    bool resting;
    bool port_closed;           /* the firewall lets no address reach PROBE_PORT of the agent */
    live_verdict verdict;
};

static void attempt_end(attempt *a)
{
    g_queue_remove(&a->probe->attempts, a);
    g_source_remove(a->source);
    close(a->fd);
    g_free(a);
}

static void count_failure(history *h)
{
    if (h->failures++ == 0)
        h->failed_ns = live_now();
}

/* ---- the verdict --------------------------------------------------------------------------- */

static bool has_failed(const history *h, int64_t now_ns)
{
    return h->failures >= FAILURES && now_ns - h->failed_ns >= BLOCKED_NS;
}

/* Since when neither TCP nor UDP passes; 0: one of them does. At home only ping is tried at first,
 * because the router need not reply to the others. Ping also decides if the firewall's objection is
 * to the port, not to the home address. */
static int64_t failing_since(const live_probe *p, int64_t now_ns)
{
    const history *tcp = &p->protocols[TCP], *udp = &p->protocols[UDP], *echo = &p->protocols[ECHO];
    if (p->home_link)
        return has_failed(echo, now_ns) && now_ns - MAX(tcp->passed_ns, udp->passed_ns) > BLOCKED_NS
                   ? echo->failed_ns : 0;
    if (p->port_closed && !has_failed(echo, now_ns))
        return 0;
    return has_failed(tcp, now_ns) && has_failed(udp, now_ns) ? MAX(tcp->failed_ns, udp->failed_ns)
                                                              : 0;
}

static void describe_problem(live_probe *p, int64_t now_ns)
{
    live_verdict *v = &p->verdict;
    char name[IF_NAMESIZE] = "?";
    g_autoptr(GString) blocked = g_string_new(NULL);
    for (protocol i = 0; i < N_PROTOCOLS; i++)
        if (has_failed(&p->protocols[i], now_ns))
            g_string_append_printf(blocked, blocked->len ? " and %s" : "%s", protocols[i].name);
    if_indextoname((unsigned)p->route, name);
    if (v->failed_ns && p->misrouted && p->route)
        g_snprintf(v->problem, sizeof v->problem,
                   "this machine routes packets from the home address to %s", name);
    else if (v->failed_ns && p->misrouted)
        g_strlcpy(v->problem, "this machine has no route for the home address", sizeof v->problem);
    else if (v->untestable)
        g_strlcpy(v->problem, "this machine's firewall blocks ping and port 443 to the agent",
                  sizeof v->problem);
    else if (v->failed_ns || (blocked->len > 0 && !p->misrouted))
        g_snprintf(v->problem, sizeof v->problem,
                   "this machine's firewall or routing rules block %s",
                   v->failed_ns ? "the home address" : blocked->str);
    else
        v->problem[0] = '\0';
}

static void probe_judge(live_probe *p, int64_t now_ns)
{
    live_verdict *v = &p->verdict;
    v->failed_ns = failing_since(p, now_ns);
    v->untestable = v->failed_ns && p->port_closed;
    v->passed = !v->failed_ns &&
                (p->home_link || p->protocols[TCP].passed_ns || p->protocols[UDP].passed_ns ||
                 (p->port_closed && p->protocols[ECHO].passed_ns));
    describe_problem(p, now_ns);
    p->changed(p->user);
}

/* ---- sending ------------------------------------------------------------------------------- */

/* A socket has got data or an error. A refusal is a reply like any other, unless it comes from
 * this machine's own firewall. */
static gboolean attempt_ready(int fd, GIOCondition condition, void *user)
{
    attempt *a = user;
    live_probe *p = a->probe;
    uint8_t data[sizeof(struct icmp6_hdr)];
    (void)condition;
    ssize_t n = recv(fd, data, sizeof data, 0);
    const bool arrived = n >= 0 || errno == ECONNREFUSED || errno == EAGAIN || errno == EACCES;
    if (a->protocol == ECHO && n == sizeof data && mip6_get16(data + 4) != a->id)
        return G_SOURCE_CONTINUE;       /* a raw socket gets all echo replies of its peer */
    if (arrived && (a->replied || a->protocol == ECHO)) {
        /* The failures of the other protocols may have had the same cause, which is gone. */
        if (a->protocol == ECHO ? p->home_link != 0 : p->verdict.failed_ns != 0)
            memset(p->protocols, 0, sizeof p->protocols);
        p->protocols[a->protocol] = (history){.passed_ns = live_now()};
    }
    attempt_end(a);
    probe_judge(p, live_now());
    return G_SOURCE_REMOVE;
}

/* Bind the socket to the home address, and send its probe. False: the kernel refuses. */
static bool attempt_send(attempt *a)
{
    const live_probe *p = a->probe;
    struct sockaddr_in6 from = {.sin6_family = AF_INET6};
    struct sockaddr_in6 to = {.sin6_family = AF_INET6, .sin6_scope_id = (uint32_t)p->home_link,
                              .sin6_port = a->protocol == ECHO ? 0 : g_htons(PROBE_PORT)};
    socklen_t size = sizeof from;
    struct icmp6_filter replies;
    memcpy(&from.sin6_addr, &p->home, sizeof p->home);
    memcpy(&to.sin6_addr, &p->peer, sizeof p->peer);
    ICMP6_FILTER_SETBLOCKALL(&replies);
    ICMP6_FILTER_SETPASS(ICMP6_ECHO_REPLY, &replies);
    if (a->protocol == ECHO)
        setsockopt(a->fd, IPPROTO_ICMPV6, ICMP6_FILTER, &replies, sizeof replies);
    if (bind(a->fd, (struct sockaddr *)&from, sizeof from) != 0 ||
        getsockname(a->fd, (struct sockaddr *)&from, &size) != 0 ||
        (connect(a->fd, (struct sockaddr *)&to, sizeof to) != 0 && errno != EINPROGRESS))
        return false;
    a->id = a->protocol == ECHO ? (uint16_t)g_random_int() : g_ntohs(from.sin6_port);
    uint8_t request[sizeof(struct icmp6_hdr)] = {ICMP6_ECHO_REQUEST};
    mip6_put16(request + 4, a->id);
    mip6_put16(request + 6, a->id);     /* NAT leaves the sequence number alone */
    return a->protocol == TCP || send(a->fd, request, sizeof request, 0) >= 0;
}

static void probe_send(live_probe *p, protocol i, int64_t now_ns)
{
    attempt *a = g_new(attempt, 1);
    *a = (attempt){.probe = p, .protocol = i, .sent_ns = now_ns,
                   .fd = socket(AF_INET6, protocols[i].type | SOCK_NONBLOCK | SOCK_CLOEXEC,
                                protocols[i].number)};
    const bool sent = a->fd >= 0 && !p->misrouted && attempt_send(a);
    if (!sent || !p->home_link)
        count_failure(&p->protocols[i]);
    if (sent) {
        a->source = g_unix_fd_add(a->fd, (i == TCP ? G_IO_OUT : G_IO_IN) | G_IO_ERR, attempt_ready,
                                  a);
        g_queue_push_tail(&p->attempts, a);
        return;
    }
    if (a->fd >= 0)
        close(a->fd);
    g_free(a);
}

/* Does the firewall also refuse the UDP probe on the access interface, outside the tunnel? */
static bool is_port_closed(const live_probe *p)
{
    struct sockaddr_in6 to = {.sin6_family = AF_INET6, .sin6_port = g_htons(PROBE_PORT)};
    memcpy(&to.sin6_addr, &p->peer, sizeof p->peer);
    const int fd = socket(AF_INET6, SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC, IPPROTO_UDP);
    if (fd < 0)
        return false;
    const bool refused =
        setsockopt(fd, SOL_SOCKET, SO_BINDTOIFINDEX, &p->access, sizeof p->access) == 0 &&
        sendto(fd, "", 0, 0, (struct sockaddr *)&to, sizeof to) < 0 && errno == EPERM;
    close(fd);
    return refused;
}

/* Ask the kernel where it would send packets from the home address to the Internet at large, and
 * to the agent. Probes are not sent if they would go astray. */
static void probe_routes(live_probe *p)
{
    const mip6_addr internet = {{0x20}};
    const int tun = (int)if_nametoindex(LIVE_INTERFACE);
    p->route = live_route_interface(&p->home, &internet);
    if (p->route == tun && !p->home_link)
        p->route = live_route_interface(&p->home, &p->peer);
    p->misrouted = p->route == 0 || (p->route != tun && p->route != p->home_link);
    p->verdict.misrouted_to = p->misrouted ? p->route : 0;
    p->verdict.captured = p->misrouted && p->route && live_is_tunnel(p->route) &&
                          live_route_interface(NULL, &internet) == p->route;
}

static void probe_fired(void *user, int64_t now_ns)
{
    live_probe *p = user;
    const history *h = p->protocols;
    if (mip6_addr_is_unspecified(&p->peer))
        return;
    for (attempt *a; (a = g_queue_peek_head(&p->attempts)) && now_ns - a->sent_ns > ATTEMPT_NS;)
        attempt_end(a);
    probe_judge(p, now_ns);
    const bool unanswered = p->home_link ? h[ECHO].failures : h[TCP].failures && h[UDP].failures;
    p->port_closed = unanswered && !p->home_link && !p->misrouted && is_port_closed(p);
    const bool doubtful = unanswered && !p->verdict.failed_ns &&
                          !(p->port_closed && h[ECHO].failures == 0) &&
                          !(p->home_link && has_failed(&h[ECHO], now_ns));
    probe_routes(p);
    for (protocol i = 0; i < N_PROTOCOLS; i++)
        if (!p->home_link || unanswered || (i == ECHO && !p->resting))
            probe_send(p, i, now_ns);
    live_timer_set(p->timer, now_ns + (doubtful ? RETRY_NS : MIP6_SECOND_NS));
}

/* ---- replies ------------------------------------------------------------------------------- */

static attempt *find_attempt(const live_probe *p, uint8_t number, uint16_t id)
{
    for (GList *at = p->attempts.head; at; at = at->next) {
        attempt *a = at->data;
        if (protocols[a->protocol].number == number && a->id == id)
            return a;
    }
    return NULL;
}

static bool is_between(const uint8_t *packet, uint32_t len, const mip6_addr *from,
                       const mip6_addr *to)
{
    return len >= MIP6_IPV6_HEADER + sizeof(struct icmp6_hdr) &&
           memcmp(packet + 8, from, sizeof *from) == 0 && memcmp(packet + 24, to, sizeof *to) == 0;
}

/* Turn a SYN into the reset that a closed port sends (RFC 9293 section 3.10.7.1). */
static uint32_t refuse_connection(const live_probe *p, uint8_t *packet)
{
    uint8_t *segment = packet + MIP6_IPV6_HEADER;
    struct tcphdr reset = {.th_sport = g_htons(PROBE_PORT), .th_off = sizeof reset / 4,
                           .th_dport = g_htons(mip6_get16(segment)),
                           .th_ack = g_htonl(mip6_get32(segment + 4) + 1),
                           .th_flags = TH_RST | TH_ACK};
    reset.th_sum = g_htons(mip6_checksum(&p->peer, &p->home, IPPROTO_TCP, (uint8_t *)&reset,
                                         sizeof reset, 0));
    memcpy(segment, &reset, sizeof reset);
    mip6_put16(packet + 4, sizeof reset);
    return MIP6_IPV6_HEADER + sizeof reset;
}

/* The attempt that has sent this packet, or NULL. NAT may have changed its port. */
static attempt *find_sender(const live_probe *p, const uint8_t *packet)
{
    const uint8_t *upper = packet + MIP6_IPV6_HEADER;
    if (packet[6] == IPPROTO_ICMPV6)
        return find_attempt(p, IPPROTO_ICMPV6, mip6_get16(upper + 6));
    if (mip6_get16(upper + 2) != PROBE_PORT)
        return NULL;
    attempt *found = find_attempt(p, packet[6], mip6_get16(upper));
    for (GList *at = p->attempts.tail; at && !found; at = at->prev) {
        attempt *a = at->data;
        if (protocols[a->protocol].number == packet[6] && !a->replied)
            found = a;
    }
    return found;
}

uint32_t live_probe_reflect(const live_probe *p, uint8_t *packet, uint32_t len)
{
    uint8_t *upper = packet + MIP6_IPV6_HEADER;
    if (p->home_link || !is_between(packet, len, &p->home, &p->peer))
        return 0;
    attempt *a = find_sender(p, packet);
    if (!a || (a->protocol == TCP && len < MIP6_IPV6_HEADER + sizeof(struct tcphdr)))
        return 0;
    a->replied = true;
    if (a->protocol == ECHO)
        return live_echo_answer(packet, len, &p->peer) ? len : 0;
    memcpy(packet + 8, &p->peer, sizeof p->peer);
    memcpy(packet + 24, &p->home, sizeof p->home);
    if (a->protocol == TCP)
        return refuse_connection(p, packet);
    mip6_put16(upper + 2, mip6_get16(upper));   /* swapping keeps the checksum valid */
    mip6_put16(upper, PROBE_PORT);
    return len;
}

void live_probe_overheard(live_probe *p, const uint8_t *packet, uint32_t len)
{
    const uint8_t *upper = packet + MIP6_IPV6_HEADER, *quoted = upper + sizeof(struct icmp6_hdr);
    attempt *a = NULL;
    if (!p->home_link || !is_between(packet, len, &p->peer, &p->home))
        return;
    if (packet[6] != IPPROTO_ICMPV6)
        a = find_attempt(p, packet[6], mip6_get16(upper + 2));
    else if (upper[0] == ICMP6_ECHO_REPLY)
        a = find_attempt(p, IPPROTO_ICMPV6, mip6_get16(upper + 4));
    else if (upper[0] == ICMP6_DST_UNREACH && quoted + MIP6_IPV6_HEADER + 2 <= packet + len)
        a = find_attempt(p, quoted[6], mip6_get16(quoted + MIP6_IPV6_HEADER));
    if (!a || a->replied)
        return;
    a->replied = true;
    count_failure(&p->protocols[a->protocol]);
}

/* ---- start and stop ------------------------------------------------------------------------ */

live_probe *live_probe_new(const mip6_addr *home, void (*changed)(void *user), void *user)
{
    live_probe *p = g_new0(live_probe, 1);
    *p = (live_probe){.home = *home, .changed = changed, .user = user,
                      .timer = live_timer_new(probe_fired, p)};
    return p;
}

static void end_attempts(live_probe *p)
{
    while (!g_queue_is_empty(&p->attempts))
        attempt_end(g_queue_peek_head(&p->attempts));
}

void live_probe_free(live_probe *p)
{
    if (!p)
        return;
    end_attempts(p);
    live_timer_free(p->timer);
    g_free(p);
}

void live_probe_aim(live_probe *p, const mip6_addr *peer, int access, bool at_home)
{
    const int home_link = at_home ? access : 0;
    p->access = access;
    if (mip6_addr_equal(peer, &p->peer) && home_link == p->home_link)
        return;
    end_attempts(p);
    /* The verdict holds across handovers and agents, since the packets still use the tunnel. */
    if (home_link != p->home_link) {
        memset(p->protocols, 0, sizeof p->protocols);
        p->verdict = (live_verdict){.passed = home_link != 0};
    }
    p->peer = *peer;
    p->home_link = home_link;
    live_timer_set(p->timer, 0);
}

void live_probe_rest(live_probe *p, bool resting)
{
    p->resting = resting;
}

const live_verdict *live_probe_verdict(const live_probe *p)
{
    return &p->verdict;
}
