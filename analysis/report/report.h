/* A report of a results file: one HTML file that needs nothing else.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/plot/plot.h"

/* Returns the HTML page for these runs; free it with g_free. left_out is a text that says which
 * runs were not chosen, or NULL. On failure, as when a figure cannot be drawn (plot.h), returns
 * NULL and sets *error. */
char *analysis_report(analysis_results *results, const GArray *run_ids, const char *left_out,
                      GError **error);

/* Returns the ids (int64_t) of the runs at the limit that the file's plan found. Returns NULL if
 * the file has no plan, or if runs were added after the plan. */
GArray *analysis_plan_runs(analysis_results *results);
/* Like analysis_report, for the plan with these runs. */
char *analysis_plan_report(analysis_results *results, const GArray *run_ids, GError **error);
