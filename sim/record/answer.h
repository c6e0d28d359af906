/* Stores the answer of `mip6sim plan` in a results file, in the tables plan_text, plan_run and
 * plan_crash_run, which tables.c explains. A file holds the answer of its latest plan only.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/record/record.h"

typedef struct sim_row_plan_text {
    const char *part, *text;
} sim_row_plan_text;

/* A number that is NAN becomes null. */
typedef struct sim_row_plan_run {
    int64_t run_id, year;
    const char *value, *down, *satisfied;
    int64_t at_limit, agents;
    double capacity_bps, nodes, offered_load;
} sim_row_plan_run;

/* texts, runs, crashes: arrays of the rows above. False with *error; the earlier answer then
 * remains. */
bool sim_record_answer(sim_record *record, const GArray *texts, const GArray *runs,
                       const GArray *crashes, GError **error);
