/* What `mip6sim plan` prints: its progress, and its answer as text or JSON.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/capacity.h"

/* The state of the progress lines. Initialise the first two members, and free `so_far`. */
typedef struct sim_planner_progress {
    const capacity_request *request;
    int jobs;                   /* runs at a time */
    char *const *sets;          /* values of --set; may be NULL */
    int code;                   /* exit code of the latest batch */
    sim_outlook outlook;        /* of the current search */
    const capacity_round *round;        /* the current one */
    guint years_begun;
    bool is_long;               /* the current search takes long */
    bool has_advised;           /* the user was told how to make it shorter */
    char *so_far;               /* the last interim answer that was printed; may be NULL */
} sim_planner_progress;

/* The `run` of a capacity_runner whose `user` is a sim_planner_progress. Errors are printed. */
bool sim_planner_run(void *progress, const capacity_round *round, GArray *run_ids);

void sim_planner_text(const capacity_study *study, analysis_results *results, bool details,
                      GString *out);
void sim_planner_json(const capacity_study *study, analysis_results *results, GString *out);
