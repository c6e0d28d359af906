/* A simulated world: built from a configuration, run once. Writes its results to a sink.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>

#include "mip6_types.h"
#include "models/config/groups.h"
#include "models/measure/metric.h"
#include "sim/engine/engine.h"
#include "sim/engine/note.h"
#include "sim/engine/sink.h"
#include "sim/engine/tap.h"

/* Checks settings and traces. Appends the sim_note that need no run to `notes`, unless that is
 * NULL. False with *error. */
bool model_check(const sim_config *config, GArray *notes, GError **error);

typedef struct model_world model_world;

/* The config and the sink must outlive the world. NULL with *error. */
model_world *model_world_new(const sim_config *config, uint64_t seed, uint32_t replication,
                             sim_sink *sink, GError **error);
void model_world_free(model_world *world);

sim_engine *model_world_engine(model_world *world);
int64_t model_world_end_ns(const model_world *world);
/* End the run at end_ns, if that is before the scenario's end. */
void model_world_end_at(model_world *world, int64_t end_ns);

/* False with *error if the scenario has traffic in steps: captures and charts would lack
 * packets. */
bool model_world_shows_packets(const model_world *world, GError **error);
/* Reports packets to a tap until the run ends. Call before model_world_run, for at most one tap,
 * which must outlive the world. */
void model_world_watch(model_world *world, sim_tap *tap);

/* Runs to the end, or until the engine is interrupted or the sink fails. */
sim_stop model_world_run(model_world *world);

/* For policies that learn: the number of application packets lost so far, and the name of the node
 * with an address, which is valid until the next call. Real agents do not know these. */
uint64_t model_world_lost(const model_world *world);
const char *model_world_name(const model_world *world, const mip6_addr *address);

/* The run's fingerprint, 32 hexadecimal digits and a NUL. */
void model_world_fingerprint(const model_world *world, char out[33]);

/* Appends the sim_note of a run that has ended. */
void model_world_notes(const model_world *world, GArray *notes);
