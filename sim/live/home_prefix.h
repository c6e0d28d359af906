/* Follows what the home link's routers advertise about the home prefix. An agent advertises the
 * same. Neither an agent nor a node at home has service once the prefix is gone.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "mip6.h"

typedef struct live_home_prefix {
    mip6_prefix_info advertised;    /* length 0: no router has announced the prefix yet */
    int64_t ends_ns;
    mip6_addr router;           /* the router that last announced it */
    unsigned missing;           /* later advertisements of that router without the prefix */
    bool deprecated;            /* its last announcement had a lifetime of 0 (RFC 9096) */
    int64_t routed_ns;          /* when a packet last came from beyond the link; 0: never */
} live_home_prefix;

/* Process a Router Advertisement. own: an address in the home prefix, which has `length` bits. */
void live_home_prefix_heard(live_home_prefix *h, const mip6_addr *own, unsigned length,
                            const mip6_addr *router, const mip6_ra *ra, int64_t now_ns);
/* Is the prefix missing from an advertisement, so that another one should be solicited? */
bool live_home_prefix_is_doubtful(const live_home_prefix *h);
/* Has a router deprecated the prefix, or ceased to advertise it? It may still be routed. */
bool live_home_prefix_is_withdrawn(const live_home_prefix *h);
/* Do routers neither offer the prefix nor deliver packets for it? */
bool live_home_prefix_is_gone(const live_home_prefix *h, int64_t now_ns);
