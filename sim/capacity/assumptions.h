/* Sentences on how a plan is simulated and on what it has assumed. Lists hold char *, which are
 * freed with the array. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* What the user should know about the method before the first run. */
GPtrArray *capacity_method_notes(const capacity_method *method);
/* What was simulated. `years` has a capacity_answer for each year. */
GPtrArray *capacity_assumptions(const GPtrArray *years, analysis_results *results);
/* Names of the required metrics, without duplicates; NULL at the end. Borrowed; free the array. */
GPtrArray *capacity_required_metrics(const capacity_question *question);
/* How to make runs of this configuration shorter, or NULL if they are short. Free with g_free. */
char *capacity_shorter(const sim_plan *plan);
