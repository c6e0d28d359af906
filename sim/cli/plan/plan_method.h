/* Chooses how `mip6sim plan` simulates a network: in which mode, and with all sessions or a sample.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/cli/plan/plan_setup.h"

/* What the command line asks for. */
typedef struct sim_plan_wishes {
    const char *step;           /* of --step; may be NULL */
    bool no_sample;
    double most_growth;         /* nodes of any year, at most, as a multiple of the scenario's */
} sim_plan_wishes;

/* Prints notes on the choice. The setup has no method yet. If the scenario is invalid, the method
 * changes nothing, and reading the scenario reports the errors. */
sim_plan_method *sim_plan_method_new(const sim_plan_setup *setup, const sim_plan_wishes *wishes);
void sim_plan_method_free(sim_plan_method *method);
