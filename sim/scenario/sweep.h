/* The [sweep] group of a scenario: which values to run it with.
 *
 *     [sweep]
 *     home-agents.count = 3, 10, 30
 *     traffic.load = 50 % .. 110 % step 10 %
 *     home-agent ha0.capacity = 1 Mbit/s, 2 Mbit/s
 *     policy.name = static-dhaad, hybrid:tuned
 *     constraint = home-agents.count * traffic.load <= 900 %
 *
 * Each key is an axis: values and ranges, separated by commas, or by semicolons where a value holds
 * commas. All combinations are points, the last axis varying fastest; policies are not part of a
 * point. A key without a value removes an axis of an included file. `constraint`, `constraint-2`,
 * ... exclude points: each compares products of keys and values, and is ignored if the policy or
 * model lacks one of its keys.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/scenario/scenario.h"

/* One key and its values. */
typedef struct sim_axis {
    const char *key;            /* "home-agents.count" */
    const char *place;          /* "FILE:LINE" or an option, for errors */
    GArray *values;             /* sim_override, one for each value of the key */
} sim_axis;

typedef struct sim_sweep {
    GPtrArray *axes;            /* sim_axis, except for policies */
    GPtrArray *policies;        /* char *; may be NULL */
    GPtrArray *constraints;     /* constraint (sweep_constraint.c) */
    GHashTable *unrounded;      /* double: see sim_constraints_keep_unrounded */
    GPtrArray *arena;
    const sim_group *const *groups;
    size_t n_groups, n_points;
    sim_load *load;             /* see sim_request */
    bool only_given;            /* ignore the file's own lines */
} sim_sweep;

enum { SIM_SWEEP_MAX_POINTS = 20000 };

/* Returns NULL with errors appended. The range of keys is checked when points are read. */
sim_sweep *sim_sweep_read(const sim_request *request, GPtrArray *errors);
void sim_sweep_free(sim_sweep *sweep);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(sim_sweep, sim_sweep_free)

/* The values of an axis, which may have blanks around them. Free with g_strfreev. */
char **sim_sweep_split(const char *text);

/* Get the overrides of point i, one per axis. Strings belong to the sweep. */
void sim_sweep_point(const sim_sweep *sweep, size_t i, sim_override *out);

/* Returns false with errors appended if the scenario lacks a group that a constraint names. */
bool sim_sweep_holds(const sim_sweep *sweep, const sim_config *config, GPtrArray *errors);
