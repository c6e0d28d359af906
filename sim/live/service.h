/* Decides whether a mobile node's applications have service, from the state of its registration
 * and from probes through the kernel. New connections use the home address only while they have.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/live/events.h"
#include "sim/live/probe.h"
#include "sim/live/routing.h"

/* What the node knows about the network beyond this machine. */
typedef struct live_network {
    const char *state;          /* for the status */
    bool works;                 /* the agent returns packets, or the home link's router does */
    int64_t failed_ns;          /* otherwise, when that was last proven; 0: unknown */
    bool open;                  /* the home address also works outside the tunnel */
    bool in_use;                /* applications exchange packets through the tunnel */
    int access;                 /* index of the access interface; 0: there is none */
    bool at_home;
    bool withdrawn;             /* the home prefix is withdrawn, so new connections avoid it */
    bool resting;               /* send no probes on the link, which is metered and idle */
    mip6_addr peer;             /* that agent or router; unspecified: there is none */
} live_network;

typedef struct live_service live_service;

/* Borrows all three. Call live_service_update whenever the network may have changed. */
live_service *live_service_new(const mip6_addr *home, live_routing *routing, live_totals *totals);
void live_service_free(live_service *s);
live_probe *live_service_probe(const live_service *s);

/* Log outages, and choose the source address of new connections. */
void live_service_update(live_service *s, const live_network *network);
/* The line `state` of the status. Valid until the next update. */
const char *live_service_state(const live_service *s, bool *works);
