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

/* What a step does if a policy from a file fails. */
typedef enum sim_step_failure {
    SIM_STEP_STOP,
    SIM_STEP_SKIP,              /* mark the case as skipped, and go on */
    SIM_STEP_SKIP_SILENTLY      /* the failure is expected, so also hide what the policy prints */
} sim_step_failure;

/* Run the parts (sim_step_part), and count the runs in the outcome. Returns an exit code; errors
 * are printed. */
int sim_step_run(sim_regress_outcome *outcome, const GArray *parts, sim_step_failure on_failure);
