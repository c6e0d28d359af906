/* Finds the values that satisfy all requirements, for several policies at the same time.
 *
 * The search works in rounds, to keep processors busy: each policy chooses the runs that it needs
 * next, and these are made in one batch. While a policy searches by bisection, a new value gets one
 * run. Values next to the limit then get more, until their verdicts are significant or the runs
 * would take too long.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/runner.h"
#include "sim/capacity/setup.h"

typedef struct capacity_search {
    capacity_answer *answer;    /* has its policies */
    const char *out;            /* results file */
    guint most;                 /* most runs of a value; 0: the search decides */
    bool is_rough;              /* a confirmation follows: fewer runs, no reasons for losses */
    const capacity_answer *rough;       /* that this search confirms; may be NULL */
    /* For a search after a crash, the answer for a planned outage; otherwise NULL. The search
     * starts at that answer, and tries no value that has failed there. */
    const capacity_answer *outage;
    const capacity_setup *setup;
    const capacity_runner *runner;
} capacity_search;

/* Returns false with errors appended, or if the runner has failed. */
bool capacity_search_run(const capacity_search *search, GPtrArray *errors);
