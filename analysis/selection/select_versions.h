/* Selects the runs for --versions. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/selection/combine.h"
#include "analysis/selection/select_by_settings.h"

/* Narrows runs (analysis_experiment_run) to those of the policy options->versions, unless it has
 * none. With `prefers_current`, only the versions of the scenario as it was last run remain, if
 * there are two or more. */
void analysis_keep_versions(analysis_results *results, const analysis_select_options *options,
                            bool prefers_current, GPtrArray *runs);
/* The runs (int64_t) of a policy that can be paired across its versions, by version, and without
 * repeated runs. NULL with *error if the policy has fewer than two versions among `run_ids`. */
GArray *analysis_paired_versions(analysis_results *results, const GArray *run_ids,
                                 const char *policy, GError **error);
