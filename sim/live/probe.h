/* Tests whether applications on this machine can use the home address. Every second it opens
 * ordinary TCP, UDP and ICMPv6 sockets on that address, whose packets meet the kernel's routing
 * rules and firewall in both directions.
 *
 * Away from home they are addressed to the agent, and the daemon replies in its place at the entry
 * of the tunnel, which has its own keepalives (reach.h). A failure is therefore this machine's, and
 * the test works with any agent and costs no traffic. At home the router replies, and a probe only
 * fails if it cannot be sent, or if its reply arrives on the link but not at the socket.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <stdbool.h>

#include "mip6_types.h"

typedef struct live_probe live_probe;

typedef struct live_verdict {
    bool passed;                /* applications can use the home address */
    /* A VPN takes all traffic. Its own packets can still use the home address. */
    bool captured;
    bool untestable;            /* the firewall lets no probe out, from whichever address */
    int misrouted_to;           /* a wrong interface that the home address's packets take, or 0 */
    int64_t failed_ns;          /* since when probes fail; 0: they pass, or it is not known yet */
    /* What is wrong, for the status; "": nothing. With `passed`, it concerns some protocols. */
    char problem[112];
} live_verdict;

/* changed: called from GLib's main loop when the verdict may have changed. */
live_probe *live_probe_new(const mip6_addr *home, void (*changed)(void *user), void *user);
void live_probe_free(live_probe *p);

/* Probe this agent or router from now on; unspecified: none. access: index of the access
 * interface. */
void live_probe_aim(live_probe *p, const mip6_addr *peer, int access, bool at_home);
/* While resting, probes are sent only if earlier ones have failed. */
void live_probe_rest(live_probe *p, bool resting);
const live_verdict *live_probe_verdict(const live_probe *p);

/* Turn a probe that is about to enter the tunnel into its reply, and return the size of that. 0:
 * the packet is something else, and unchanged. */
uint32_t live_probe_reflect(const live_probe *p, uint8_t *packet, uint32_t len);
/* Note a packet that has arrived on the access link. */
void live_probe_overheard(live_probe *p, const uint8_t *packet, uint32_t len);
