/* Where `mip6sim diff` looks further if two builds agree on the runs that the user has asked for.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/runs/inputs.h"

/* Returns the runs that `regress` makes of this scenario, in order of replication. Each element is
 * a list of options for `mip6sim run` (char **); g_ptr_array_unref.
 *
 * The user's policies replace those of [regress], and the user's settings replace the short form.
 * The result is empty if the user has chosen the number of replications, or if `regress` could not
 * run the scenario. */
GPtrArray *sim_attempts_of(const sim_inputs *inputs, const char *file);
