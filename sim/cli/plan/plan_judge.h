/* Judges the tries of `mip6sim plan` by the results of their runs.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/cli/plan/plan_tries.h"

/* Add n runs to a try, and read what they show about its network. */
void sim_plan_add_runs(const sim_plan_policy *policy, analysis_results *results, sim_plan_try *t,
                       const int64_t *run_ids, guint n);
/* Judge all values that were tried: new runs of one can decide the verdicts on its neighbours. Each
 * try must have runs. */
void sim_plan_judge(const sim_plan_policy *policy, analysis_results *results);

/* The largest value of a required metric in the runs of this try; NAN if none is known. */
double sim_plan_largest(const sim_plan_try *t, const char *metric);
/* The same for the mean. It needs no results file. */
double sim_plan_mean(const sim_plan_try *t, const char *metric);
/* Do the runs of this try fail a requirement on loss? */
bool sim_plan_loses(const sim_plan_policy *policy, analysis_results *results,
                    const sim_plan_try *t);
/* Do they meet all requirements except those on the overall loss? */
bool sim_plan_only_loses(const sim_plan_policy *policy, analysis_results *results,
                         const sim_plan_try *t);
/* Number of a replication with typical losses. */
guint sim_plan_typical_run(analysis_results *results, const sim_plan_try *t);
