/* Notices whether applications send packets on an interface. At home the kernel sends them without
 * the daemon, which must still know whether a node on a metered link is idle.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <stdbool.h>

typedef struct live_activity live_activity;

/* NULL: the interface cannot be watched. */
live_activity *live_activity_new(int ifindex);
void live_activity_free(live_activity *a);

/* Has a packet been sent since the last call? The daemon's tests and packets to link-local or
 * multicast addresses do not count. */
bool live_activity_take(live_activity *a);
