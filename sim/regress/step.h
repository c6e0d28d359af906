/* One batch of runs for `regress` or `bless`, and the baselines that its results make.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/regress/session.h"

/* The first replications of one case. */
typedef struct sim_step_part {
    const sim_regress_item *item;
    sim_regress_case *of;
    int64_t replications;
    analysis_baseline *into;    /* gets the runs; NULL: they are only tried */
} sim_step_part;

/* Run the parts (sim_step_part), and count the runs in the outcome. may_skip: if a policy from a
 * file fails, mark its case as skipped and go on. Returns an exit code; errors are printed. */
int sim_step_run(sim_regress_outcome *outcome, const GArray *parts, bool may_skip);
