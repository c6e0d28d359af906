/* The mean traffic that each node puts on its agent. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/hosts/flows.h"

/* Per second, in both directions together, as in the agent's queue. */
typedef struct model_node_rate {
    float bytes, packets;
} model_node_rate;

/* The rates that the [traffic] sections have at this time, by node, whether or not the node is
 * present. Call between model_mn_hosts_start and model_flows_start. Free with g_free. */
model_node_rate *model_node_rates_new(const model_places *places, const model_flows *flows,
                                      int64_t at_ns);
