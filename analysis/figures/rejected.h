/* Finds the mobile nodes that had no home agent for 2 s or more after a rejected registration. A
 * node that has never registered has no outage, so the figures of outages would omit it.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

typedef struct analysis_rejected {
    guint nodes;
    double longest_s;           /* the longest single wait; 0 without nodes */
    bool has_unfinished;        /* a node still waited at the end, so longest_s is a lower bound */
} analysis_rejected;

/* Counts the rejected nodes of a run. */
analysis_rejected analysis_rejected_in_run(analysis_results *results, int64_t run_id);
/* Sums over the runs the rejected nodes that waited after the start of the first failure, and yet
 * have no outage. */
analysis_rejected analysis_rejected_without_outage(analysis_results *results,
                                                   const analysis_runs *runs);
/* Returns the names of up to `most` rejected nodes, sorted by their time without an agent, longest
 * first. The caller owns the array; the names come from g_intern_string. */
GPtrArray *analysis_longest_rejected(analysis_results *results, int64_t run_id, guint most);
