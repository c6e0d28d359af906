/* Reads the answer of `mip6sim plan` from the tables plan_text, plan_run and plan_crash_run.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* A value that was tried, with the columns of plan_run. Texts are kept until the program ends. */
typedef struct analysis_plan_point {
    const char *policy, *value, *down, *satisfied;
    analysis_runs runs;         /* only `ids` is set */
    int n_runs, year;
    bool holds, is_firm;        /* what `satisfied` says */
    bool at_limit, is_crash;
    double agents, capacity_bps, nodes, load;       /* NAN if unknown */
} analysis_plan_point;

/* Returns the identifiers (int64_t) of all runs that the plan has tried. */
GArray *analysis_all_plan_runs(analysis_results *results);
/* Elements are analysis_plan_point, by year and policy. Planned outages come before crashes. */
GArray *analysis_plan_points(analysis_results *results);
/* The text of this part in plan_text, or "". Free with g_free. */
char *analysis_plan_text(analysis_results *results, const char *part);
/* Returns the plan's question in plain words, without names of keys or metrics. Free it with
 * g_free. */
char *analysis_plan_question(analysis_results *results);
