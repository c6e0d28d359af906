/* The summary that `mip6sim run` prints, with means over replications.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/format.h"
#include "analysis/results/results.h"

/* The summary of these runs of the file, as text or JSON. g_free; NULL with *error. */
char *analysis_summary(const char *path, const int64_t *run_ids, size_t n,
                       const analysis_style *style, GError **error);

/* All runs of these groups (analysis_runs) as JSON, each by itself, without means. */
void analysis_summary_json(analysis_results *results, const GPtrArray *groups, GString *out);
/* Appends everything that follows the tables. `ids` lists all runs, also the incomplete ones. */
void analysis_summary_notes(analysis_results *results, const char *ids,
                            const analysis_style *style, GString *out);
