/* Decides whether a node at home has service, from its router alone. The node sends four tests:
 *
 * - a packet from the home address to itself, which the router must forward back to the link;
 * - if that is lost, the same with another address of the node, which shows whether the router
 *   forwards such packets at all;
 * - a packet to a remote address with a hop limit of 1, to which the router replies with Time
 *   Exceeded if it has a route, and with Destination Unreachable if it has none;
 * - Neighbour Solicitations, for routers that answer nothing else.
 *
 * A router need not pass the first three. Their loss is therefore a failure only if they have
 * passed before, and only while applications get no replies either.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/live/movement.h"
#include "sim/live/neighbours.h"

typedef struct live_home_link live_home_link;

typedef struct live_home_verdict {
    const char *state;          /* for the status; NULL: there is nothing to remark */
    int64_t failed_ns;          /* since when there is no service; 0: there is service */
    bool withdrawn;             /* the router has deprecated or dropped the home prefix */
    bool resting;               /* the link is metered and idle, so no tests should be sent */
} live_home_verdict;

/* Borrows movement and neighbours. metered: test only once a minute while the node is idle.
 * changed: called from GLib's main loop when the verdict may have changed. */
live_home_link *live_home_link_new(const mip6_addr *home, bool metered, live_movement *movement,
                                   live_neighbours *neighbours, void (*changed)(void *user),
                                   void *user);
void live_home_link_free(live_home_link *h);

/* Test this router from now on; unspecified: the link has none. port: borrowed until the next call;
 * NULL: the node is not at home, so send no tests. */
void live_home_link_aim(live_home_link *h, live_port *port, const mip6_addr *router);
/* Forget all results, because the node has certainly left the link. */
void live_home_link_forget(live_home_link *h);

/* Process a Router Advertisement of the home link. */
void live_home_link_advertised(live_home_link *h, const mip6_addr *router, const mip6_ra *ra);
/* Process any packet from the link. True: it is one of the tests, or an error about one. */
bool live_home_link_heard(live_home_link *h, const uint8_t *packet, uint32_t len);

live_home_verdict live_home_link_verdict(const live_home_link *h, int64_t now_ns);
