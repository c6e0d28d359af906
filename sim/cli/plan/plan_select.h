/* Runs of a sample of the sessions take long. These functions leave out those that cannot change
 * the answer. `rough` is the search that `policy` confirms, or NULL.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/cli/plan/plan_tries.h"

/* The costliest try of a value in the rough search, if that used a sample; otherwise NULL. */
const sim_plan_try *sim_plan_sampled_before(const sim_plan_policy *rough, guint index);
/* The size of the sample for a value: see `enlarged` of sim_plan_setup. */
guint sim_plan_enlargement_for(const sim_plan_question *question, const sim_plan_policy *policy,
                               const sim_plan_policy *rough, guint index);
/* Remove the needless ones from the new tries of a value. At least one remains. */
void sim_plan_select_failures(const sim_plan_policy *policy, const sim_plan_policy *rough,
                              GPtrArray *tries);
