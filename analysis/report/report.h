/* A report of a results file: one HTML file that needs nothing else.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/figures/plot.h"

/* The page for these runs. left_out: which runs were not chosen, or NULL. Free with g_free. NULL
 * with *error, also if a figure cannot be drawn (plot.h). */
char *analysis_report(analysis_results *results, const GArray *run_ids, const char *left_out,
                      GError **error);

/* The runs (int64_t) at the limit of the file's plan; NULL if it has no plan, or newer runs. */
GArray *analysis_plan_runs(analysis_results *results);
/* Like analysis_report, for the plan with these runs. */
char *analysis_plan_report(analysis_results *results, const GArray *run_ids, GError **error);
