/* Runs that simulate only a sample of the sessions (`scale` of [mobile-nodes]).
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* The largest `scale` of these runs ("1, 4, 7", or a query for their ids); 1 if none has one. */
int64_t analysis_scale_of(analysis_results *results, const char *ids);
/* A query for the ids of the samples that do not know each agent's number of sessions. */
#define ANALYSIS_RUNS_WITHOUT_NODE_COUNTS                                                    \
    "SELECT run_id FROM run_param p WHERE key = 'mobile-nodes.scale'"                        \
    " AND CAST(value AS INTEGER) > 1"                                                        \
    " AND NOT EXISTS (SELECT 1 FROM metric WHERE run_id = p.run_id AND name = 'mn_mean')"

/* Is one of these runs such a sample? */
bool analysis_withholds_node_counts(analysis_results *results, const char *ids);
/* "a sample of one in 400 sessions: metrics that do not scale are withheld". NULL if all runs
 * simulate every session. Kept until the program ends. */
const char *analysis_scale_label(analysis_results *results, const char *ids);
