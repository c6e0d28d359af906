/* See home_link.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/live/home_link.h"

#include <netinet/icmp6.h>
#include <netinet/tcp.h>
#include <string.h>

#include "mip6_wire.h"
#include "sim/live/activity.h"
#include "sim/live/echo.h"
#include "sim/live/home_prefix.h"
#include "sim/live/netlink.h"
#include "sim/live/proof.h"
#include "sim/live/timer.h"
#include "sim/live/transit.h"

/* A test has failed after this many losses in a row that span more than FAILED_NS. */
enum { LOST = 12 };
#define FAILED_NS (3 * MIP6_SECOND_NS)
/* Tests are sent every second. Once one is overdue, it is retransmitted every RESEND_NS, so that
 * random loss does not look like an outage. */
#define OVERDUE_NS (MIP6_SECOND_NS / 4)
#define RESEND_NS (MIP6_SECOND_NS / 10)
/* After this long without an answer, the node asks whether it is still on the home link. */
#define DOUBT_NS MIP6_SECOND_NS
/* A reply to an application shows that the path works if it arrives this long after a lost test.
 * An earlier one may have been under way. */
#define WITNESS_NS (2 * MIP6_SECOND_NS)
/* While there is no service, each router gets this long to pass a test. */
#define GIVE_UP_NS (3 * MIP6_SECOND_NS / 2)
/* An idle node on a metered link sends tests for AWAKE_NS, and then rests for REST_NS. */
#define AWAKE_NS (3 * MIP6_SECOND_NS / 2)
#define REST_NS (57 * MIP6_SECOND_NS)

/* A test consists of the IPv6 header and the nonce. */
enum { TEST_SIZE = MIP6_IPV6_HEADER + sizeof(uint32_t) };
/* Linux gives clients the ports from this one upwards (ip_local_port_range). */
enum { FIRST_CLIENT_PORT = 32768 };

/* The tests, in the order of home_link.h. */
typedef enum test_kind { LOOP, CONTROL, TRACE, SOLICITATION, N_TESTS } test_kind;

typedef struct test {
    bool expected;              /* the router should answer, so a loss means something */
    unsigned missing;           /* packets sent since the last answer */
    int64_t missing_ns;         /* time of the first of those */
} test;

/* What the node has learned during this stay at home. */
typedef struct results {
    test tests[N_TESTS];
    bool filtered;              /* the router drops LOOP, but not the packets of applications */
    mip6_addr control;          /* address of the last CONTROL */
    bool control_passes;        /* CONTROL has passed since LOOP last did */
    mip6_addr remote;           /* destination of TRACE */
    int64_t had_route_ns;       /* when the router last had a route there; 0: never */
    bool refused;               /* it has since replied that it has none */
    live_home_prefix prefix;
    int64_t withdrawn_ns;       /* when the router withdrew the prefix; 0: it has not */
} results;

struct live_home_link {
    mip6_addr home, router;
    bool metered;
    live_movement *movement;
    live_neighbours *neighbours;
    void (*changed)(void *user);
    void *user;
    live_port *port;            /* NULL: the node is not at home */
    live_activity *activity;    /* NULL: the node never rests */
    live_timer *timer;
    uint32_t nonce;
    int64_t aimed_ns;           /* when `port` or `router` last changed */
    int64_t round_ns;           /* time of the next round of tests */
    int64_t awake_ns;           /* the node does not rest before this time */
    results found;
};

/* ---- the verdict --------------------------------------------------------------------------- */

static bool is_missing_for(const test *t, int64_t duration_ns, int64_t now_ns)
{
    return t->missing > 0 && now_ns - t->missing_ns > duration_ns;
}

static bool test_failed(const test *t, int64_t now_ns)
{
    return t->missing >= LOST && is_missing_for(t, FAILED_NS, now_ns);
}

/* The best test that this router answers. Routers limit the rate of their errors, so the loss of
 * TRACE counts only where LOOP does not pass. */
static const test *decisive_test(const results *r)
{
    return &r->tests[r->tests[LOOP].expected ? LOOP : r->tests[TRACE].expected ? TRACE
                                                                               : SOLICITATION];
}

static bool lacks_router(const live_home_link *h)
{
    return mip6_addr_is_unspecified(&h->router) && live_port_resolves(h->port);
}

static bool has_lost_route(const results *r)
{
    return r->had_route_ns != 0 && r->refused;
}

/* The verdict of the tests alone, without regard to the advertised prefix. */
static live_home_verdict judge_router(const live_home_link *h, int64_t now_ns)
{
    const results *r = &h->found;
    const test *decisive = decisive_test(r);
    if (lacks_router(h))
        return (live_home_verdict){.state = "at home, but the link has no default router",
                                   .failed_ns = h->aimed_ns};
    if (test_failed(decisive, now_ns))
        return (live_home_verdict){
            .state = is_missing_for(&r->tests[SOLICITATION], WITNESS_NS, now_ns)
                         ? "at home, but the router does not answer"
                         : "at home, but the router does not deliver packets of the home address",
            .failed_ns = decisive->missing_ns};
    if (has_lost_route(r) && now_ns - r->had_route_ns > FAILED_NS)
        return (live_home_verdict){.state = "at home, but the router has lost its route out",
                                   .failed_ns = r->had_route_ns};
    return (live_home_verdict){0};
}

/* A router may go on forwarding within a prefix that its provider no longer routes (RFC 9096).
 * Only packets from outside then show that the home address still works. */
live_home_verdict live_home_link_verdict(const live_home_link *h, int64_t now_ns)
{
    const results *r = &h->found;
    if (!h->port)
        return (live_home_verdict){0};
    live_home_verdict v = judge_router(h, now_ns);
    v.resting = h->activity && now_ns > h->awake_ns;
    v.withdrawn = r->withdrawn_ns != 0;
    if (v.withdrawn && !v.failed_ns && now_ns - r->prefix.routed_ns > FAILED_NS)
        v.failed_ns = MAX(r->prefix.routed_ns, r->withdrawn_ns);
    if (v.withdrawn)
        v.state = "at home, but the router has withdrawn the home prefix";
    return v;
}

/* ---- sending ------------------------------------------------------------------------------- */

static void count_test(test *t, int64_t now_ns)
{
    if (t->missing++ == 0)
        t->missing_ns = now_ns;
}

/* Hand a test to the router, even if its destination is on the link. */
static void send_test(live_home_link *h, test_kind kind, const mip6_addr *from, int64_t now_ns)
{
    uint8_t packet[TEST_SIZE];
    live_proof_write_header(packet, LIVE_TRANSIT, from, kind == TRACE ? &h->found.remote : from,
                            sizeof packet);
    if (kind == TRACE)
        packet[7] = 1;          /* the hop limit */
    mip6_put32(packet + MIP6_IPV6_HEADER, h->nonce);
    count_test(&h->found.tests[kind], now_ns);
    if (live_port_resolves(h->port))
        live_neighbours_send(h->neighbours, &h->router, packet, sizeof packet, now_ns);
    else
        live_port_send(h->port, live_port_lladdr(h->port), packet, sizeof packet);
}

static void send_control(live_home_link *h, int64_t now_ns)
{
    g_autoptr(GArray) addresses = live_addresses_list(live_port_index(h->port));
    for (guint i = 0; i < addresses->len; i++) {
        const live_address *a = &g_array_index(addresses, live_address, i);
        if (a->preferred && !mip6_addr_equal(&a->address, &h->home)) {
            h->found.control = a->address;
            send_test(h, CONTROL, &a->address, now_ns);
            return;
        }
    }
}

/* TRACE goes first, because Linux takes the Redirect that LOOP causes from the same rate limit. */
static void send_tests(live_home_link *h, bool with_trace, int64_t now_ns)
{
    test *tests = h->found.tests;
    const bool unanswered = tests[LOOP].missing > 0;
    if (with_trace)
        send_test(h, TRACE, &h->home, now_ns);
    send_test(h, LOOP, &h->home, now_ns);
    if (unanswered)
        send_control(h, now_ns);
    if (unanswered && live_port_resolves(h->port)) {
        count_test(&tests[SOLICITATION], now_ns);
        live_neighbours_check(h->neighbours, &h->router, 0, now_ns);
    }
}

/* Is an answer missing, but not yet for so long that the test has failed? The result is that test,
 * or NULL. At first, LOOP is awaited although it is not expected. */
static const test *awaited_test(const results *r, int64_t now_ns)
{
    const test *candidates[] = {&r->tests[LOOP], decisive_test(r)};
    for (size_t i = 0; i < G_N_ELEMENTS(candidates); i++)
        if (candidates[i]->missing > 0 && !test_failed(candidates[i], now_ns))
            return candidates[i];
    return NULL;
}

/* Runs every second. */
static void begin_round(live_home_link *h, int64_t now_ns)
{
    const bool doubtful = live_home_prefix_is_doubtful(&h->found.prefix);
    const bool troubled = decisive_test(&h->found)->missing > 0 || has_lost_route(&h->found);
    h->round_ns = now_ns + MIP6_SECOND_NS;
    if (!h->activity || live_activity_take(h->activity) || doubtful || troubled ||
        now_ns > h->awake_ns + REST_NS)
        h->awake_ns = now_ns + AWAKE_NS;
    if (doubtful)
        live_movement_ask(h->movement);
    if (now_ns < h->awake_ns && !lacks_router(h))
        send_tests(h, true, now_ns);
}

static void home_link_fired(void *user, int64_t now_ns)
{
    live_home_link *h = user;
    test *solicitation = &h->found.tests[SOLICITATION];
    if (!h->port)
        return;
    if (live_neighbours_confirmed(h->neighbours, &h->router) >= solicitation->missing_ns)
        solicitation->missing = 0;
    const test *awaited = lacks_router(h) ? NULL : awaited_test(&h->found, now_ns);
    if (now_ns >= h->round_ns)
        begin_round(h, now_ns);
    else if (awaited && is_missing_for(awaited, OVERDUE_NS, now_ns))
        send_tests(h, !h->found.tests[LOOP].expected, now_ns);
    if (awaited && is_missing_for(awaited, DOUBT_NS, now_ns))
        live_movement_doubt(h->movement);
    if (!lacks_router(h) && awaited_test(&h->found, now_ns))
        live_timer_set(h->timer, now_ns + RESEND_NS);
    live_timer_set(h->timer, h->round_ns);
    const bool failed = judge_router(h, now_ns).failed_ns != 0;
    h->changed(h->user);
    if (failed && now_ns - h->aimed_ns > GIVE_UP_NS) {
        live_movement_doubt(h->movement);
        live_movement_give_up(h->movement);
    }
}

/* ---- evidence ------------------------------------------------------------------------------ */

static bool is_own_test(const live_home_link *h, const uint8_t *packet, uint32_t len)
{
    return len >= TEST_SIZE && packet[6] == LIVE_TRANSIT &&
           mip6_get32(packet + MIP6_IPV6_HEADER) == h->nonce;
}

/* The router has delivered a packet to the home address, so this is the home link. */
static void note_answer(live_home_link *h, test_kind kind)
{
    h->found.tests[kind] = (test){.expected = true};
    h->found.tests[SOLICITATION].missing = 0;
    live_movement_confirm(h->movement);
}

static void hear_loop(live_home_link *h, bool to_home)
{
    results *r = &h->found;
    r->control_passes = !to_home;
    if (to_home) {
        r->filtered = false;
        note_answer(h, LOOP);
    } else if (!r->tests[LOOP].expected && !r->filtered) {
        r->tests[LOOP] = (test){.expected = true, .missing = 1, .missing_ns = live_now()};
    }
}

/* Process an ICMPv6 error to the home address. Errors about applications' packets count too, since
 * they may use up the router's rate limit. True: the error is about a test. */
static bool hear_error(live_home_link *h, const uint8_t *packet, uint32_t len)
{
    enum { QUOTE_AT = MIP6_IPV6_HEADER + sizeof(struct icmp6_hdr) };
    results *r = &h->found;
    if (len < QUOTE_AT + MIP6_IPV6_HEADER)
        return false;
    const uint8_t type = packet[MIP6_IPV6_HEADER], code = packet[MIP6_IPV6_HEADER + 1];
    const uint8_t *quoted = packet + QUOTE_AT;
    const bool own = is_own_test(h, quoted, len - QUOTE_AT);
    const bool awaited = own || r->tests[TRACE].missing > 0;
    if (own || r->tests[TRACE].expected)
        note_answer(h, TRACE);
    if (own && type == ICMP6_TIME_EXCEEDED) {
        r->had_route_ns = live_now();
        r->refused = false;
    } else if (awaited && type == ICMP6_DST_UNREACH && code == ICMP6_DST_UNREACH_NOROUTE &&
               memcmp(quoted + 24, &r->remote, sizeof r->remote) == 0) {
        r->refused = true;
    }
    return own;
}

/* Does this packet answer one of this machine's, and so show that both directions work? */
static bool is_reply(const uint8_t *packet, uint32_t len)
{
    const uint8_t *upper = packet + MIP6_IPV6_HEADER;
    const uint8_t accepted = TH_SYN | TH_ACK;
    if (packet[6] == IPPROTO_TCP && len >= MIP6_IPV6_HEADER + sizeof(struct tcphdr))
        return (upper[offsetof(struct tcphdr, th_flags)] & accepted) == accepted;
    if (len < MIP6_IPV6_HEADER + sizeof(struct icmp6_hdr))
        return false;
    return packet[6] == IPPROTO_UDP ? mip6_get16(upper + 2) >= FIRST_CLIENT_PORT
                                    : packet[6] == IPPROTO_ICMPV6 && upper[0] == ICMP6_ECHO_REPLY;
}

/* An application has got a reply from outside to the home address. If tests are lost meanwhile, a
 * firewall objects only to them. */
static void hear_reply(results *r, int64_t now_ns)
{
    if (is_missing_for(&r->tests[LOOP], WITNESS_NS, now_ns)) {
        r->tests[LOOP].expected = false;
        r->filtered = true;
    }
    if (is_missing_for(&r->tests[TRACE], WITNESS_NS, now_ns))
        r->tests[TRACE].expected = false;
}

/* After a failure, new connections use other addresses. If they get replies while CONTROL is lost
 * too, the router has merely ceased to forward packets within the link. */
static void hear_other_reply(results *r, const uint8_t *packet, int64_t now_ns)
{
    mip6_addr destination;
    memcpy(&destination, packet + 24, sizeof destination);
    if (test_failed(&r->tests[LOOP], now_ns) && !r->control_passes &&
        mip6_addr_same_prefix(&destination, &r->control, 64))
        r->tests[LOOP].expected = false;
}

/* Process an application's packet. It matters only if it comes from beyond the link. */
static void hear_application(live_home_link *h, const uint8_t *packet, uint32_t len, bool to_home)
{
    results *r = &h->found;
    mip6_addr source;
    memcpy(&source, packet + 8, sizeof source);
    if (mip6_addr_is_link_local(&source) || mip6_addr_same_prefix(&source, &h->home, 64) ||
        live_movement_is_on_link(h->movement, &source))
        return;
    const int64_t now_ns = live_now();
    if (to_home)
        r->prefix.routed_ns = now_ns;
    /* A router without a default route may still have one to this correspondent. */
    if (to_home && r->refused)
        r->remote = source;
    if (to_home && is_reply(packet, len))
        hear_reply(r, now_ns);
    else if (is_reply(packet, len))
        hear_other_reply(r, packet, now_ns);
}

bool live_home_link_heard(live_home_link *h, const uint8_t *packet, uint32_t len)
{
    if (!h->port || packet[24] == 0xff)
        return false;
    const bool to_home = memcmp(packet + 24, &h->home, sizeof h->home) == 0;
    if (is_own_test(h, packet, len)) {
        hear_loop(h, to_home);
        return true;
    }
    if (live_is_icmp_error(packet, len))
        return to_home && hear_error(h, packet, len);
    hear_application(h, packet, len, to_home);
    return false;
}

void live_home_link_advertised(live_home_link *h, const mip6_addr *router, const mip6_ra *ra)
{
    results *r = &h->found;
    const int64_t now_ns = live_now();
    live_home_prefix_heard(&r->prefix, &h->home, 64, router, ra, now_ns);
    if (!live_home_prefix_is_withdrawn(&r->prefix))
        r->withdrawn_ns = 0;
    else if (r->withdrawn_ns == 0)
        r->withdrawn_ns = now_ns;
}

/* ---- start and stop ------------------------------------------------------------------------ */

live_home_link *live_home_link_new(const mip6_addr *home, bool metered, live_movement *movement,
                                   live_neighbours *neighbours, void (*changed)(void *user),
                                   void *user)
{
    live_home_link *h = g_new0(live_home_link, 1);
    *h = (live_home_link){.home = *home, .metered = metered, .movement = movement,
                          .neighbours = neighbours, .changed = changed, .user = user,
                          .timer = live_timer_new(home_link_fired, h), .nonce = g_random_int()};
    live_home_link_forget(h);
    return h;
}

void live_home_link_free(live_home_link *h)
{
    if (!h)
        return;
    live_activity_free(h->activity);
    live_timer_free(h->timer);
    g_free(h);
}

void live_home_link_forget(live_home_link *h)
{
    h->found = (results){.remote = {{0x20}}};   /* only a default route leads to 2000:: */
}

/* A failure stays until a test passes, so that trying another router does not look like service. */
void live_home_link_aim(live_home_link *h, live_port *port, const mip6_addr *router)
{
    if (port == h->port && (!port || mip6_addr_equal(router, &h->router)))
        return;
    const int64_t now_ns = live_now();
    for (test_kind kind = 0; kind < N_TESTS; kind++)
        if (!test_failed(&h->found.tests[kind], now_ns))
            h->found.tests[kind].missing = 0;
    g_clear_pointer(&h->activity, live_activity_free);
    if (port && h->metered)
        h->activity = live_activity_new(live_port_index(port));
    h->port = port;
    h->router = *router;
    h->aimed_ns = h->round_ns = now_ns;
    h->awake_ns = now_ns + AWAKE_NS;
    live_timer_set(h->timer, 0);
}
