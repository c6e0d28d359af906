/* Shared by sweep.c and sweep_constraint.c. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/scenario/sweep.h"

/* A key of [sweep], or one in a constraint, such as "home-agent ha0.capacity". */
typedef struct sim_key_path {
    const sim_group *group;     /* NULL: no such group */
    const sim_key *key;         /* NULL: no such key */
    char *header, *name;        /* "home-agent ha0", "capacity" */
} sim_key_path;

/* Returns false if the text is not "group.key". Call sim_key_path_clear in any case. */
bool sim_key_path_find(sim_key_path *path, const sim_sweep *sweep, const char *text);
void sim_key_path_clear(sim_key_path *path);

/* Are values of this kind numbers, which a constraint can multiply? */
bool sim_kind_is_number(sim_key_kind kind);

/* Parse constraints, separated by commas, and append them. */
void sim_constraints_read(sim_sweep *sweep, const char *text, const char *place,
                          GPtrArray *errors);
void sim_constraint_free(gpointer constraint);

/* An axis has only the rounded text of each value, such as "5.556 m/s" for 20 km/h. This keeps the
 * value itself, in the units of sim_value_fine, for the constraints. place: that of the axis. */
void sim_constraints_keep_unrounded(sim_sweep *sweep, const char *place, const sim_key *key,
                                    const char *rounded, __int128 fine);
