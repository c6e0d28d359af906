/* Runs of a sample of the sessions take long. These functions leave out those that cannot change
 * the answer. `rough` is the search that `policy` confirms, or NULL.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* The rough search's try of a value under the failure that does most harm (see capacity_find), if
 * that try simulated only a sample of the sessions; otherwise NULL. */
const capacity_try *capacity_sampled_before(const capacity_policy *rough, guint index);
/* The size of the sample for a value: see `enlarged` of capacity_setup. */
guint capacity_enlargement_for(const capacity_question *question, const capacity_policy *policy,
                               const capacity_policy *rough, guint index);
/* The number of runs with which the rough search has accepted the value and failure of a try. */
guint capacity_accepting_runs(const capacity_policy *rough, const capacity_try *t);
/* Remove the needless ones from the new tries of a value. At least one remains. */
void capacity_select_failures(const capacity_policy *policy, const capacity_policy *rough,
                              GPtrArray *tries);
