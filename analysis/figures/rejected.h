/* The nodes that were rejected and then had no agent for a while. A rejected new node is blocked
 * rather than interrupted, so it has no outage, and figures of outages would omit it.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

typedef struct analysis_rejected {
    guint nodes;
    double longest_s;           /* the longest single wait; 0 without nodes */
} analysis_rejected;

/* Counts the rejected nodes of a run. */
analysis_rejected analysis_rejected_in_run(analysis_results *results, int64_t run_id);
/* Sums over the runs the rejected nodes that waited after the start of the first failure, and yet
 * have no outage. */
analysis_rejected analysis_rejected_without_outage(analysis_results *results,
                                                   const analysis_runs *runs);
/* Returns the interned names of up to `most` rejected nodes, with the longest waits first. */
GPtrArray *analysis_longest_rejected(analysis_results *results, int64_t run_id, guint most);
