/* How the planner has its runs made. The caller does that, so that it can show the progress.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

typedef enum capacity_purpose {
    CAPACITY_SEARCHING,
    CAPACITY_CONFIRMING,        /* the answer of fluid mode or of a smaller sample */
    CAPACITY_EXPLAINING,        /* why the nearest value loses packets */
    CAPACITY_FOLLOWING_UP       /* when the requirements hold again after a crash */
} capacity_purpose;

/* One batch of runs. All members are borrowed. */
typedef struct capacity_round {
    capacity_purpose purpose;
    const capacity_answer *answer;      /* as far as it is known */
    bool is_after_crash;
    bool is_first;              /* of its search */
    bool has_larger_sample;     /* the search repeats a confirmation that has left doubt */
    bool has_limits;            /* all policies have found their limits, and only add runs */
    const GPtrArray *values;    /* char *: those that the round tries; may be NULL */
    size_t later;               /* estimated number of runs in later rounds of the search */
    const GArray *tasks;        /* sim_task */
    const char *out;            /* results file */
} capacity_round;

typedef struct capacity_runner {
    /* Makes the runs, like sim_batch_run, and appends their ids (int64_t). If it returns false, the
     * planner stops without an error of its own. */
    bool (*run)(void *user, const capacity_round *round, GArray *run_ids);
    void *user;
} capacity_runner;
