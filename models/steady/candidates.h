/* The sessions that an agent offers its policy for reassignment before a steady start, in the order
 * of the key `candidates` of [policy]. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "mip6_policy.h"

typedef struct model_candidates model_candidates;

model_candidates *model_candidates_new(uint32_t n_nodes, uint32_t n_agents, bool by_rate);
void model_candidates_free(model_candidates *candidates);
/* rate: in bytes per second. is_far: another agent is nearer to the node. */
void model_candidates_add(model_candidates *candidates, uint32_t node, uint32_t agent,
                          uint64_t rate, bool is_far);
/* Does nothing if the node is no candidate. */
void model_candidates_remove(model_candidates *candidates, uint32_t node);
/* Returns the number of nodes that it has found. */
uint32_t model_candidates_collect(const model_candidates *candidates, uint32_t agent,
                                  uint32_t nodes[MIP6_MAX_CANDIDATES]);
