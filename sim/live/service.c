/* See service.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/live/service.h"

#include "sim/live/log.h"
#include "sim/live/netlink.h"
#include "sim/live/timer.h"

/* New connections still get the home address for this long, which covers a smooth handover. */
#define GRACE_NS (MIP6_SECOND_NS / 2)

struct live_service {
    const mip6_addr *home;
    live_routing *routing;
    live_totals *totals;
    live_probe *probe;
    live_timer *grace;
    live_network network;
    bool works;
    char state[192];
    bool remarked;              /* the log has named a problem that leaves some service */
    bool usable;                /* new connections can use the home address */
    int64_t unusable_ns;        /* otherwise, since when they cannot; 0: they never could */
    bool aborted;               /* pending connections were aborted since then */
};

/* Do the home address's packets get through this machine, by the tunnel or directly on the link?
 * Where the firewall lets no probe out, only applications can show that. */
static bool service_passes(const live_service *s, const live_verdict *v)
{
    return v->passed || (s->network.open && v->misrouted_to == s->network.access) ||
           (v->untestable && s->network.in_use);
}

static void service_describe(live_service *s, const live_verdict *v)
{
    const live_network *n = &s->network;
    const char *problem = !n->works ? "" : v->problem;
    s->works = n->works && service_passes(s, v);
    const bool remark = s->works && *problem;
    if (*problem)
        g_snprintf(s->state, sizeof s->state, "%s, but %s", n->state, problem);
    else
        g_snprintf(s->state, sizeof s->state, "%s%s", n->state,
                   n->works && !s->works ? ", not proven yet" : "");
    if (remark && !s->remarked)
        live_log(LIVE_WARNING, "%s", problem);
    s->remarked = remark;
}

/* Connections that were begun with the home address just before an outage are aborted, so that
 * their applications try another address instead of waiting for TCP's timeout. */
static void service_route(live_service *s, const live_verdict *v, int64_t now_ns)
{
    const live_network *n = &s->network;
    const bool usable = s->works || (n->works && v->captured);
    if (s->usable && !usable) {
        s->unusable_ns = now_ns;
        s->aborted = false;
    }
    s->usable = usable;
    const bool out = !usable && s->totals->out;
    const bool grace = !usable && !out && s->unusable_ns && now_ns < s->unusable_ns + GRACE_NS;
    if (grace)
        live_timer_set(s->grace, s->unusable_ns + GRACE_NS);
    live_routing_set(s->routing, &(live_routes){
        .access = n->access, .at_home = n->at_home,
        .preferred = (usable || grace) && !n->withdrawn,
        .router = n->at_home ? n->peer : (mip6_addr){{0}}});
    if (out && !s->aborted)
        live_connecting_abort(*s->home);
    s->aborted |= out;
}

static void service_judge(void *user)
{
    live_service *s = user;
    const live_verdict *v = live_probe_verdict(s->probe);
    const int64_t now_ns = live_now();
    service_describe(s, v);
    live_totals_watch(s->totals, s->works, s->network.works ? v->failed_ns : s->network.failed_ns,
                      now_ns, s->state);
    service_route(s, v, now_ns);
}

static void grace_is_over(void *user, int64_t now_ns)
{
    (void)now_ns;
    service_judge(user);
}

live_service *live_service_new(const mip6_addr *home, live_routing *routing, live_totals *totals)
{
    live_service *s = g_new0(live_service, 1);
    *s = (live_service){.home = home, .routing = routing, .totals = totals, .network.state = "",
                        .probe = live_probe_new(home, service_judge, s),
                        .grace = live_timer_new(grace_is_over, s)};
    return s;
}

void live_service_free(live_service *s)
{
    if (!s)
        return;
    live_probe_free(s->probe);
    live_timer_free(s->grace);
    g_free(s);
}

live_probe *live_service_probe(const live_service *s)
{
    return s->probe;
}

void live_service_update(live_service *s, const live_network *network)
{
    s->network = *network;
    live_probe_aim(s->probe, &network->peer, network->access, network->at_home);
    live_probe_rest(s->probe, network->resting);
    service_judge(s);
}

const char *live_service_state(const live_service *s, bool *works)
{
    *works = s->works;
    return s->state;
}
