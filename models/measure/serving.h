/* Which agent serves a mobile node. An agent's binding does not prove that: in a partition or a
 * split brain, and until an old binding expires, several agents have one. The network then decides,
 * by the neighbour cache of the ingress router and the address table of the home link's switch.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/measure/measure_internal.h"

typedef struct model_serving {
    uint16_t agent;             /* NO_AGENT if no agent serves the node */
    uint16_t owner;             /* the binding's owner: `agent`, or its active-standby group */
} model_serving;

/* Returns the agent that gets the node's packets and has a valid binding for it. A hung or isolated
 * agent keeps its nodes until another agent attracts their packets, but gains no new nodes. */
model_serving model_measure_service(model_measure *m, uint32_t node);
/* Is the node served by an agent that is neither hung nor isolated? */
bool model_measure_is_served(model_measure *m, uint32_t node);
/* If several agents share the node's packets, so that none can be named as the one that serves it,
 * returns one of them; otherwise NO_AGENT. That happens while a VRRP group has several masters on
 * the link, while the router or the node still addresses an agent that has lost the binding, and
 * while agents with separate home links or the node disagree about its primary. */
uint16_t model_measure_contender(model_measure *m, uint32_t node);
/* Does the agent still forward for the node by a binding that drains? */
bool model_measure_drains(const model_measure *m, uint32_t agent, uint32_t node);
/* Updates model_measure.misplaced. Call before model_measure_served is asked about the agents. */
void model_measure_find_misplaced(model_measure *m);
