/* Explains the rows of the table `decision`. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* SQL: the reason for a row of `decision JOIN run`, for analysis_branch_words. */
#define ANALYSIS_BRANCH \
    "CASE WHEN branch <> 'first-bu' THEN branch" \
    " WHEN policy GLOB 'assign:round-robin*' THEN 'in-turn'" \
    " WHEN policy GLOB 'assign:random*' OR policy GLOB 'assign:weighted*' THEN 'at-random'" \
    " WHEN policy GLOB 'assign:nearest*' OR policy || '+' GLOB 'near[:+]*' THEN 'nearest'" \
    " ELSE branch END"

/* SQL: a row of `decision JOIN run` has recorded loads, but its rule did not use them. This does
 * not hold for assign:nearest, which chooses the least loaded of equally near agents. */
#define ANALYSIS_IGNORES_LOAD "(" ANALYSIS_BRANCH " IN ('in-turn', 'at-random'))"

/* SQL: which numbers to show with a row of `decision JOIN run`: queues or rates (1), or node counts
 * (0). For first registrations see mip6_view_compare. */
#define ANALYSIS_BY_QUEUE \
    "CASE WHEN policy GLOB 'assign:*' THEN policy NOT GLOB 'assign:least-sessions*'" \
    " WHEN branch = 'count-top' THEN 0" \
    " WHEN policy || '+' GLOB 'fair[:+]*' OR policy || '+' GLOB 'near[:+]*' THEN 1" \
    " WHEN branch = 'quota' THEN 0" \
    " WHEN branch = 'first-bu' THEN coalesce(max(own_queue, target_queue) / 655.35 >=" \
    "  (SELECT CAST(value AS REAL) FROM run_param p WHERE p.run_id = run.run_id" \
    "   AND key = 'policy.light'), 0)" \
    " ELSE 1 END"

/* Do the run's agents advertise forwarding rates instead of queue lengths? */
bool analysis_has_rates(analysis_results *results, int64_t run_id);

/* Do the run's agents have unequal capacities that its policy may take into account? Node counts
 * are then comparable only per unit of capacity. */
bool analysis_counts_per_capacity(analysis_results *results, int64_t run_id);

/* Text for an ANALYSIS_BRANCH, to follow "ha2 moved it because": "it was busy, and another agent
 * was lightly loaded". An unknown branch is taken for the words of an external policy program. */
const char *analysis_branch_words(const char *branch);
/* Did a policy program make the decision with this branch? */
bool analysis_is_program_branch(const char *branch);
