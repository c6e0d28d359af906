/* The answer of `mip6sim plan` in a report, read from the tables plan_text, plan_run and
 * plan_crash_run.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/compare/compare.h"
#include "analysis/report/report_html.h"

/* A value that was tried, with the columns of plan_run. Texts are kept until the program ends. */
typedef struct analysis_plan_point {
    const char *policy, *value, *down, *satisfied;
    analysis_runs runs;         /* only `ids` is set */
    int n_runs, year;
    bool at_limit, is_crash;
    double agents, capacity_bps, nodes, load;       /* NAN if unknown */
} analysis_plan_point;

/* Elements are analysis_plan_point, by year and policy. Planned outages come before crashes. */
GArray *analysis_plan_points(analysis_results *results);
/* The text of this part in plan_text, or "". Free with g_free. */
char *analysis_plan_text(analysis_results *results, const char *part);
/* Returns the plan's question in plain words, without names of keys or metrics. Free it with
 * g_free. */
char *analysis_plan_question(analysis_results *results);

/* This figure plots the required metric that sets the limit against the varied key. For a plan with
 * traffic growth, it shows the last year. */
extern const analysis_figure analysis_figure_plan;
/* Append the sections on the plan. False with *error if the figure cannot be drawn. */
bool analysis_report_plan(analysis_page *page, GError **error);
