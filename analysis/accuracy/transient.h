/* Notices a warm-up that is too short: the queues that formed at the start of a run were still
 * draining when the measurement began, or the policy was still evening out the initial placement. A
 * policy then looks worse than it is in the steady state.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* False if the run has a failure, a new agent or falling demand. These also empty queues, which a
 * longer warm-up would only hide. */
bool analysis_has_constant_conditions(analysis_results *results, int64_t run_id);
/* Is the start the only disturbance of the run? Besides constant conditions, this excludes late
 * traffic, flash crowds, attacks, and mobility that changes over time. */
bool analysis_has_one_transient(analysis_results *results, int64_t run_id);

/* Appends the int64_t identifiers of the runs that the transient affects to `run_ids`. `ids` lists
 * the replications ("1, 2") of one policy and sweep point. A run may be appended twice. */
void analysis_find_transients(analysis_results *results, const char *ids, GArray *run_ids);
