/* The notes on an answer. analysis/notes/plan.ini has the texts of those that only a plan makes.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* Returns a list of analysis_note: those of the runs that decide the answer, and those on the
 * requirements and the method. `years` has a capacity_answer for each year. Free the list. */
GPtrArray *capacity_notes(const GPtrArray *years, analysis_results *results);
/* Why the start of the runs or an approximation may bias a search's result, or NULL. Interned. */
const char *capacity_bias_text(const capacity_question *question, const capacity_policy *policy);
