/* Movement of nodes between cells, by mobility models. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/hosts/mn_host.h"
#include "models/mobility/cells.h"
#include "models/mobility/mobility.h"

typedef struct model_movement model_movement;

/* Opens the models of [mobility] and of each [nodes NAME]. NULL with *error. */
model_movement *model_movement_new(const model_run *run, GError **error);
void model_movement_free(model_movement *movement);
uint32_t model_movement_n_nodes(const model_movement *movement);
/* Name of a node, which may be in buf. */
const char *model_movement_name(const model_movement *movement, uint32_t node, char buf[16]);
/* Appends the sim_note of the mobility models. */
void model_movement_notes(const model_movement *movement, GArray *notes);

/* When a node's session begins (0: the node exists from the start) and ends. For a node without a
 * session, 0 and SIM_NEVER. */
void model_movement_session(const model_movement *movement, uint32_t node, int64_t *begins_ns,
                            int64_t *ends_ns);
/* The time at which an absent node appears. */
int64_t model_movement_appears_ns(const model_mn_host *host);
/* The memory of a node's session, for prefetching; may be NULL. */
const void *model_movement_session_place(const model_movement *movement, uint32_t node);
void model_movement_begin(model_movement *movement, model_mn_host *host, int64_t start_ns);
void model_movement_moved(model_movement *movement, model_mn_host *host, const sim_event *event);
/* The node's timer has expired without a link: the node starts, or gets a link. */
void model_movement_linked(model_movement *movement, model_mn_host *host,
                           const sim_event *event);

const model_cells *model_movement_cells(const model_movement *movement);
/* Time after the warm-up in which nodes existed (model_mn_exists), summed over all nodes. */
double model_movement_node_seconds(const model_places *places, int64_t now_ns);
/* Like model_movement_node_seconds, for one class of nodes (model_settings_class_index). */
double model_movement_class_seconds(const model_places *places, uint32_t index, int64_t now_ns);
/* Changes of cell after the warm-up. */
uint64_t model_movement_handovers(const model_movement *movement);
