/* Completes a table with runs that were not swept. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/selection/combine.h"
#include "analysis/selection/outdated.h"

/* Does the experiment sweep this key, by its name or by a pattern? */
bool analysis_experiment_sweeps(const analysis_experiment *experiment, const char *key);
/* Adds the runs that differ from the table's only by a further value of the key or by a further
 * policy, and whose experiments did not sweep it. among: a set of the run_ids that may be added, or
 * NULL. Returns true if the table then has several values. */
bool analysis_add_further_values(const analysis_edits *edits, const char *key, GHashTable *among,
                                 analysis_run_set *table);
/* Adds the policies that lack the one key of [policy] that the table sweeps. */
void analysis_add_keyless_policies(const analysis_edits *edits, analysis_run_set *table);
