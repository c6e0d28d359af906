/* What cut the unfinished outages and downloads of some runs short, and what that leaves of their
 * Kaplan-Meier curve. A case that ends with its node's session does not bias the estimate, as long
 * as other nodes stay to see the longest cases end. omitted.h decides what is a lower bound.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

typedef enum analysis_case_kind {
    ANALYSIS_NO_CASES,          /* results files do not record the single cases */
    ANALYSIS_OUTAGES,
    ANALYSIS_DOWNLOADS
} analysis_case_kind;

typedef struct analysis_cases {
    analysis_case_kind kind;
    const char *run_ids;        /* a list for SQL, such as "1, 2, 5" */
    const char *of_class;       /* only the nodes of this class; NULL: all */
    int64_t failure;            /* only the outages of this failure; 0: all */
} analysis_cases;

/* Numbers of cases, summed over the runs. A censored case is in neither `left` nor `at_end` if its
 * run does not record which of them applies. All are 0 if any run lacks the rows. */
typedef struct analysis_censoring {
    double all, censored;
    double left;                /* censored because the node left */
    double at_end;              /* censored by the end of the run */
} analysis_censoring;

analysis_censoring analysis_censoring_of(analysis_results *results, const analysis_cases *cases);

/* Each run has a Kaplan-Meier curve of its own. */
typedef struct analysis_survival {
    double mean_s;              /* area under the curve, averaged over the runs; or NAN */
    double tail;                /* the highest value at which a curve ends */
} analysis_survival;

analysis_survival analysis_survival_of(analysis_results *results, const analysis_cases *cases);

/* What the arrows of a figure say about the values of this metric. */
const char *analysis_arrows_meaning(const char *metric);
/* The share of the observed time that belongs to cases which the end of the run has cut short. */
double analysis_time_cut_by_end(analysis_results *results, const analysis_cases *cases);
