/* Selects the runs for --versions. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/selection/combine.h"
#include "analysis/selection/select_by_settings.h"

/* Narrows runs (analysis_experiment_run) to those of the policy options->versions, unless it has
 * none. With `prefers_last`, only the versions of the scenario as it was last run remain, if
 * there are two or more. */
void analysis_keep_versions(analysis_results *results, const analysis_select_options *options,
                            bool prefers_last, GPtrArray *runs);

/* Versions are numbered from 1 in the order of their first runs, and called "version 1". The name
 * is interned. */
const char *analysis_version_name(guint number);
/* Does a word of --policies mean a version rather than a policy? */
bool analysis_is_version_name(const char *word);
/* The numbers (guint) of the versions that `words` names, in that order, or else all from 1 to
 * `count`. `words` may be NULL. NULL with *error unless it names none, or several that exist and
 * differ. */
GArray *analysis_chosen_versions(const char *const *words, guint count, GError **error);

typedef struct analysis_version_runs {
    const char *name;
    GArray *run_ids;            /* int64_t */
} analysis_version_runs;

/* The versions (analysis_version_runs) of a policy that `words` chooses, each with the runs that
 * can be paired with the others, and without repeated runs. Reduces `run_ids` to these runs.
 * NULL with *error if there are fewer than two versions. */
GArray *analysis_paired_versions(analysis_results *results, GArray *run_ids,
                                 const char *policy, const char *const *words, GError **error);
