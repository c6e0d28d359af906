/* Survivorship bias. Some metrics describe only the cases that ended well: delivered packets,
 * completed handshakes, outages that ended. A policy under which the bad cases never end then looks
 * better than it is. This module knows what each metric omits, for all tables and verdicts.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/censoring.h"
#include "analysis/base/metrics.h"
#include "analysis/base/results.h"

/* The metrics of one policy. `mean` returns NAN if no run has a value of the metric. */
typedef struct analysis_means {
    double (*mean)(const void *of, const char *name);
    const void *of;
} analysis_means;

/* Is the metric's value a lower bound? It is if many cases were still in progress (censored) when
 * the runs ended. Cases that were censored because their nodes left make it a lower bound only if
 * the longest cases are among them. run_ids is a list such as "1, 2, 5", and `means` gives the
 * means of metrics over those runs. */
bool analysis_is_lower_bound(analysis_results *results, const char *run_ids,
                             const analysis_metric_row *row, const analysis_means *means);
/* The same with the means that the results file has. */
bool analysis_runs_give_lower_bound(analysis_results *results, const analysis_runs *runs,
                                    const analysis_metric_row *row);
/* The same, or the metric is an outage duration that sparse traffic resolves only coarsely. */
bool analysis_runs_understate(analysis_results *results, const analysis_runs *runs,
                              const analysis_metric_row *row);
/* The same for the mean of some outages, such as those of one failure. */
bool analysis_outages_give_lower_bound(analysis_results *results, const analysis_cases *outages);

/* Is the metric a Kaplan-Meier estimate whose censored cases are due to departures, and leave it
 * unbiased? Their share is then no reason to withhold a verdict. */
bool analysis_censoring_is_harmless(analysis_results *results, const char *run_ids,
                                    const analysis_metric_row *row, const analysis_means *means);

/* Does the side with the better value omit more cases than the other? Returns a predicate such as
 * "leaves more downloads unfinished (6.8 % against 1.9 %)", or NULL. Do not free it. */
const char *analysis_omits_more(const analysis_metric_row *row, const analysis_means *better,
                                const analysis_means *worse);
/* The same for runs of a results file. */
const char *analysis_runs_omit_more(analysis_results *results, const analysis_runs *better,
                                    const analysis_runs *worse, const analysis_metric_row *row);

/* A run without any outage records 0 as the duration of outages. Averaged with runs that had
 * outages, that 0 would shorten the mean. Returns an SQL condition on `metric m` that selects these
 * values among the runs "1, 2, 5". If none of the runs had an outage, their 0 is kept, unless the
 * failed agents served no node, so that no outage could occur. g_free. */
char *analysis_eventless_sql(const char *run_ids);

/* Do these functions read this metric? */
bool analysis_counts_omitted(const char *name);
