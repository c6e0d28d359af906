/* Finds the values that satisfy all requirements, for several policies at the same time.
 *
 * The search works in rounds, to keep processors busy: each policy chooses the runs that it needs
 * next, and these are made in one batch. While a policy searches by bisection, a new value gets one
 * run. Values next to the limit then get more, until their verdicts are certain or the runs would
 * take too long.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/setup.h"

typedef struct capacity_search {
    capacity_answer *answer;    /* has its policies, but no tries yet (tries.h) */
    const char *out;            /* results file */
    int jobs;                   /* runs at a time */
    guint most;                 /* most runs of a value; 0: the search decides */
    bool is_rough;              /* rough search: fewer runs, no reasons for losses */
    const capacity_answer *rough;   /* of a rough search, to save runs; may be NULL */
    const capacity_setup *setup;
} capacity_search;

/* Returns an exit code; errors are printed. */
int capacity_search_run(const capacity_search *search);

/* How to make runs of this configuration shorter, or NULL if they are short. g_free. */
char *capacity_shorter(const sim_plan *plan);
