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

/* How far the mean of a metric can be trusted. Every table takes its marks from here. */
typedef struct analysis_accuracy {
    /* Many cases were still in progress when the runs ended. Cases that ended because their nodes
     * left count only if the longest cases are among them. */
    bool censored;
    /* The resolution of outage durations in seconds if packets are sparse, and otherwise 0. The
     * start and the end of an outage are each detected late, at the node's next packet, so the
     * measured duration can be too short or too long. */
    double coarse_s;
    double downward_bias_s;     /* see analysis_outage_bias_s */
    /* The value counts outages or nodes, and some outages probably fell between two packets. */
    bool misses_outages;
    bool too_sparse;            /* the nodes send so rarely that their outages appear too short */
    bool lower_bound;           /* the value is likely too low, for any of these reasons */
    /* A censored Kaplan-Meier estimate is no strict bound, and can be too high by this much. It is
     * 0 for other values, and NAN if the results do not have the single cases. */
    double overshoot_s;
    double unresolved_below_s;  /* fluid mode shows only that the outage is below this; or 0 */
    /* Words to show instead of a duration of 0 that is a lower bound or unresolved; or NULL. */
    const char *in_place_of_zero;
} analysis_accuracy;

/* run_ids is a list such as "1, 2, 5", and `means` gives the means of metrics over those runs. */
analysis_accuracy analysis_accuracy_of(analysis_results *results, const char *run_ids,
                                       const analysis_metric_row *row, const analysis_means *means);
/* Like analysis_accuracy_of, with the means that the results file has. */
analysis_accuracy analysis_runs_accuracy(analysis_results *results, const analysis_runs *runs,
                                         const analysis_metric_row *row);
/* Returns the words that precede the value in a sentence, such as "at least ", or "". */
const char *analysis_bound_words(const analysis_accuracy *accuracy);
/* Returns a duration for a sentence: "3 s", "at least 3 s", or "less than 3 s" if unresolved. */
const char *analysis_duration_words(const analysis_accuracy *accuracy, double seconds);
/* Is the value a lower bound, or an outage duration whose resolution is poor (coarse_s)? */
bool analysis_is_inexact(const analysis_accuracy *accuracy);
/* Is the value a duration of which only the lower bound 0 is known? */
bool analysis_is_unknown(const analysis_accuracy *accuracy);
/* Returns only the member `censored` of analysis_runs_accuracy. */
bool analysis_runs_are_censored(analysis_results *results, const analysis_runs *runs,
                                const analysis_metric_row *row);
/* Returns only the member `lower_bound` of analysis_runs_accuracy. */
bool analysis_runs_understate(analysis_results *results, const analysis_runs *runs,
                              const analysis_metric_row *row);
/* If `value` is the duration of outages, and too short for these runs in fluid mode to resolve,
 * returns the shortest duration that they do resolve. Otherwise returns 0. */
double analysis_unresolved_below_s(analysis_results *results, const char *run_ids,
                                   const analysis_metric_row *row, double value);
/* The accuracy of the mean of some outages, such as those of one failure. */
analysis_accuracy analysis_outages_accuracy(analysis_results *results,
                                            const analysis_cases *outages);

/* Is the metric a Kaplan-Meier estimate whose censored cases are due to departures, and leave it
 * unbiased? Their share is then no reason to withhold a verdict. */
bool analysis_censoring_is_harmless(analysis_results *results, const char *run_ids,
                                    const analysis_metric_row *row, const analysis_means *means);

/* Does the side with the better value omit more cases than the other? Returns a predicate such as
 * "leaves more downloads unfinished (6.8 % against 1.9 %)", or NULL. Do not free it. */
const char *analysis_omits_more(const analysis_metric_row *row, const analysis_means *better,
                                const analysis_means *worse);

/* A run without any outage records 0 as the duration of outages. Averaged with runs that had
 * outages, that 0 would shorten the mean. Returns an SQL condition on `metric m` that selects these
 * values among the runs "1, 2, 5". If none of the runs had an outage, their 0 is kept, unless the
 * failed agents served no node, so that no outage could occur. g_free. */
char *analysis_eventless_sql(const char *run_ids);

/* Do these functions read this metric? */
bool analysis_counts_omitted(const char *name);
