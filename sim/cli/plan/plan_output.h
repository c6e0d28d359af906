/* What `mip6sim plan` writes: text, JSON, and its answer in the results file for `mip6sim report`.
 * `years` has a capacity_answer for each year; without --growth it has one.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* Sentences (char *) on what was simulated, freed with the array. */
GPtrArray *capacity_assumptions(const GPtrArray *years, analysis_results *results);
/* Names of the required metrics, without duplicates; NULL at the end. Borrowed; free the array. */
GPtrArray *capacity_required_metrics(const capacity_question *question);

void capacity_text(const GPtrArray *years, analysis_results *results, const char *db, GString *out);
void capacity_json(const GPtrArray *years, analysis_results *results, GString *out);
/* Replace the answer that the results file holds. Returns an exit code; errors are printed. */
int capacity_store(const GPtrArray *years, analysis_results *results, const char *db);
