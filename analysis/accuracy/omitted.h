/* Survivorship bias. Some metrics describe only the cases that ended well: delivered packets,
 * completed handshakes, outages that ended. A policy under which the bad cases never end then looks
 * better than it is. This module knows what each metric omits, for all tables and verdicts.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/accuracy/censoring.h"
#include "analysis/results/run_values.h"

/* The smallest share of the sent packets that counts as a backlog if it is still queued at the end.
 * A short run without any backlog can end with 1 % of its packets in flight. */
#define ANALYSIS_LEAST_BACKLOG 0.02

/* The metrics of one policy. `mean` returns NAN if no run has a value of the metric. */
typedef struct analysis_means {
    double (*mean)(const void *of, const char *name);
    const void *of;
} analysis_means;

/* How far the mean of a metric can be trusted. Every table takes its marks from here. */
typedef struct analysis_accuracy {
    /* Many cases were still in progress when the runs ended. Cases that ended because their nodes
     * left count only if the longest cases are among them. */
    bool censored;
    bool lower_bound;           /* the value is likely too low, for this or another reason */
    /* The value is censored because nodes were still down after a failure when some run ended.
     * Nothing limits how long they stay down, so the value meets no upper limit. */
    bool still_down;
} analysis_accuracy;

#define ANALYSIS_STILL_DOWN "nodes were still down when the run ended"

/* run_ids is a list such as "1, 2, 5", and `means` gives the means of metrics over those runs. */
analysis_accuracy analysis_accuracy_of(analysis_results *results, const char *run_ids,
                                       const analysis_metric_row *row, const analysis_means *means);
/* Like analysis_accuracy_of, with the means that the results file has. */
analysis_accuracy analysis_runs_accuracy(analysis_results *results, const analysis_runs *runs,
                                         const analysis_metric_row *row);
/* Returns only the member `censored` of analysis_runs_accuracy. */
bool analysis_runs_are_censored(analysis_results *results, const analysis_runs *runs,
                                const analysis_metric_row *row);
/* Returns only the member `lower_bound` of analysis_runs_accuracy. */
bool analysis_runs_understate(analysis_results *results, const analysis_runs *runs,
                              const analysis_metric_row *row);

/* Does the side with the better value omit more cases than the other? Returns a predicate such as
 * "leaves more downloads unfinished (6.8 % against 1.9 %)", or NULL. Do not free it. */
const char *analysis_omits_more(const analysis_metric_row *row, const analysis_means *better,
                                const analysis_means *worse);

/* Do these functions read this metric? */
bool analysis_counts_omitted(const char *name);
