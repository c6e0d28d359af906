/* A flow-level model of the agents that are in service when the first nodes start. It has no
 * packets or messages: sessions have constant rates, and each agent knows the exact load of all.
 * Decisions are made by the functions of the scenario's policy.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/steady/rates.h"

typedef struct model_cluster model_cluster;

/* rates: by node; borrowed. draws: the source of all decisions; borrowed. */
model_cluster *model_cluster_new(const model_places *places, const model_node_rate *rates,
                                 sim_stream *draws);
void model_cluster_free(model_cluster *cluster);

/* A session begins at `node`, which has none. It has the rate, cell and abilities of the node
 * `like`. It gets no agent if all are at their limit of bindings. */
void model_cluster_arrive(model_cluster *cluster, uint32_t node, uint32_t like);
/* The node's session ends, if it has one. */
void model_cluster_depart(model_cluster *cluster, uint32_t node);
/* Time passes: each agent updates its preference, and reassigns nodes at the rate that the policy's
 * settings allow, but no more than `most`. */
void model_cluster_advance(model_cluster *cluster, int64_t ns, uint32_t most);
/* The address of the node's agent; NULL if it has none. */
const mip6_addr *model_cluster_agent(const model_cluster *cluster, uint32_t node);
