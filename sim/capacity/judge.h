/* Judges the tries of `mip6sim plan` by the results of their runs.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* Add n runs to a try, and read what they show about its network. */
void capacity_add_runs(const capacity_policy *policy, analysis_results *results, capacity_try *t,
                       const int64_t *run_ids, guint n);
/* Judge all values that were tried: new runs of one can decide the verdicts on its neighbours. Each
 * try must have runs. */
void capacity_judge(const capacity_policy *policy, analysis_results *results);

/* The largest value of a required metric in the runs of this try; NAN if none is known. */
double capacity_largest(const capacity_try *t, const char *metric);
/* The same for the mean. It needs no results file. */
double capacity_mean(const capacity_try *t, const char *metric);
/* Do the runs of this try fail a requirement on loss? */
bool capacity_loses(const capacity_policy *policy, analysis_results *results,
                    const capacity_try *t);
/* Do they meet all requirements except those on the overall loss? */
bool capacity_only_loses(const capacity_policy *policy, analysis_results *results,
                         const capacity_try *t);
/* Number of a replication with typical losses. */
guint capacity_typical_run(analysis_results *results, const capacity_try *t);
