/* Tells a key that was deleted from a scenario's [policy] from a default that the code has changed.
 * A baseline records only the value, so this takes a second scenario that leaves the key unset.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/regress/set.h"

/* Sets other_scenario in each result of `compared` whose scenario has lost such a key. `items` are
 * the sim_regress_item of all scenarios, after their first runs. */
void sim_regress_find_deleted_keys(const GPtrArray *items, const analysis_regress *compared);
