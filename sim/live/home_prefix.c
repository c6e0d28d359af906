/* See home_prefix.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/live/home_prefix.h"

#include "sim/live/log.h"

/* After this many advertisements without the home prefix, the router has dropped it. A single one
 * may be incomplete (RFC 4861 section 6.2.3). */
enum { WITHOUT_PREFIX = 3 };
#define TWO_HOURS_NS (7200 * MIP6_SECOND_NS)
/* An idle node sends a keepalive more often than this. */
#define ROUTED_NS (4 * MIP6_SECOND_NS)

/* Advertise the home prefix as a router did. A wrong advertisement must not end the prefix at once,
 * so its lifetime only falls below two hours by waiting (RFC 4862 section 5.5.3 d and e). */
static void follow_prefix(live_home_prefix *h, const mip6_prefix_info *heard, int64_t now_ns)
{
    if (h->advertised.length == 0 && heard->valid_s == 0)
        return;
    h->ends_ns = MAX(now_ns + heard->valid_s * MIP6_SECOND_NS,
                     MIN(h->ends_ns, now_ns + TWO_HOURS_NS));
    h->advertised = *heard;
    h->advertised.valid_s = (uint32_t)((h->ends_ns - now_ns) / MIP6_SECOND_NS);
}

/* The preferred lifetime only has a meaning for prefixes from which hosts form addresses. */
static void follow_deprecation(live_home_prefix *h, const mip6_addr *router,
                               const mip6_prefix_info *heard)
{
    const bool deprecated = heard->valid_s == 0 || (heard->autonomous && heard->preferred_s == 0);
    if (deprecated && !h->deprecated)
        live_log(LIVE_WARNING, "the router %s has deprecated the home prefix", live_text(router));
    h->deprecated = deprecated;
}

/* The link's router may be a home agent. Agents that are no routers only repeat what it says. */
void live_home_prefix_heard(live_home_prefix *h, const mip6_addr *own, unsigned length,
                            const mip6_addr *router, const mip6_ra *ra, int64_t now_ns)
{
    const mip6_prefix_info dropped = {.prefix = h->advertised.prefix,
                                      .length = h->advertised.length};
    if (ra->flags & MIP6_RA_HOME_AGENT &&
        (ra->router_lifetime_s == 0 || mip6_ra_has_printed_load(ra)))
        return;
    mip6_prefix_info p;
    for (unsigned i = 0; mip6_ra_prefix(ra, i, &p); i++) {
        if (p.length == length && mip6_addr_same_prefix(&p.prefix, own, p.length)) {
            follow_prefix(h, &p, now_ns);
            h->router = *router;
            h->missing = 0;
            follow_deprecation(h, router, &p);
            return;
        }
    }
    /* Until a router has announced the prefix, any that announces other ones counts against it. */
    const bool counts = mip6_addr_is_unspecified(&h->router) ? ra->n_prefixes > 0
                                                             : mip6_addr_equal(router, &h->router);
    if (ra->router_lifetime_s == 0 || !counts)
        return;
    if (++h->missing == WITHOUT_PREFIX)
        live_log(LIVE_WARNING, "the router %s %s the home prefix", live_text(router),
                 h->advertised.length > 0 ? "has dropped" : "does not advertise");
    if (h->missing >= WITHOUT_PREFIX)
        follow_prefix(h, &dropped, now_ns);
}

bool live_home_prefix_is_doubtful(const live_home_prefix *h)
{
    return h->missing > 0 && h->missing < WITHOUT_PREFIX;
}

bool live_home_prefix_is_withdrawn(const live_home_prefix *h)
{
    return h->deprecated || (h->advertised.length > 0 && h->missing >= WITHOUT_PREFIX);
}

/* A prefix that was never advertised may be routed statically, which a single packet proves. */
bool live_home_prefix_is_gone(const live_home_prefix *h, int64_t now_ns)
{
    if (live_home_prefix_is_withdrawn(h))
        return h->routed_ns == 0 || now_ns - h->routed_ns > ROUTED_NS;
    return h->missing >= WITHOUT_PREFIX && h->routed_ns == 0;
}
