/* A report of a results file: one HTML file that needs nothing else.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/figures/plot.h"

/* The defaults of scenario keys, which only the simulator knows. */
typedef struct analysis_defaults {
    const char *code_version;   /* of the program that has these defaults */
    /* The value that a run would have recorded if its scenario had not set the key; NULL if that is
     * unknown. Free with g_free. */
    char *(*of)(analysis_results *results, int64_t run_id, const char *key);
} analysis_defaults;

/* Pass in the defaults, so that reports name only the settings that differ from them. */
void analysis_report_use_defaults(analysis_defaults defaults);

/* The page for these runs. left_out: which runs were not chosen, or NULL. Free with g_free. NULL
 * with *error, also if a figure cannot be drawn (plot.h). */
char *analysis_report(analysis_results *results, const GArray *run_ids, const char *left_out,
                      GError **error);

/* The runs (int64_t) at the limit of the file's plan; NULL if it has no plan, or newer runs. */
GArray *analysis_plan_runs(analysis_results *results);
/* Like analysis_report, for the plan with these runs. */
char *analysis_plan_report(analysis_results *results, const GArray *run_ids, GError **error);
