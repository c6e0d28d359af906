/* Chooses runs that belong together by their settings. This serves runs whose commands are unknown,
 * as those of releases before 1.2.0, and runs that the user has listed. select.h selects all
 * others.
 *
 * Runs belong together if the same program made them from the same scenario, apart from the policy
 * and from keys that a sweep varies. Among runs of the newest program a comparison of policies is
 * preferred to a later trial of one. "Newest" means last requested (recency.h).
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

struct analysis_edits;
struct analysis_experiment_run;

typedef struct analysis_select_options {
    const GArray *among;                /* ids (int64_t) to choose from; NULL: all runs */
    /* Policies, by label or name. Runs that have all of them are preferred. May be NULL. */
    const char *const *policies;
    const char *scenario;               /* name of the only scenario to choose from; or NULL */
    bool prefers_sweep;                 /* prefer any sweep to a comparison at a single point */
    const char *varied;                 /* scenario key in which runs may differ; or NULL */
    /* Only select.h reads the next five. Each may be NULL or false. */
    const char *experiments;            /* value of --experiment */
    const char *versions;               /* value of --versions */
    const char *const *where_keys;      /* the keys of --where, whose runs are `among` */
    const char *file;                   /* path of the scenario that the user has named */
    bool compares;                      /* only an experiment with several policies fits */
    /* Returns "; did you mean `x`?" for a policy that no run has, or "". `hint` may be NULL. */
    const char *(*hint)(const char *word, const GPtrArray *names);
    /* Corrects the recorded edit of a run (outdated.h) by `file` as it is now. May be NULL. */
    const char *(*edit_now)(const struct analysis_edits *edits,
                            const struct analysis_experiment_run *run, const char *recorded);
} analysis_select_options;

typedef struct analysis_selected_runs {
    GArray *run_ids;            /* ids (int64_t) of complete runs */
    /* The newest program has complete runs of several policies that belong together, among them all
     * of options->policies. */
    bool compares;
    GArray *unedited;           /* the runs that no edit has superseded; NULL if these are all */
    /* Which runs were not chosen, and why, such as "runs 1-4 (scenario.duration is `30 s`, not
     * `1 h`); run 9 (interrupted)"; or NULL. */
    char *left_out;
} analysis_selected_runs;

/* NULL with *error if there is no complete run, or if the file is damaged. */
analysis_selected_runs *analysis_select_by_settings(analysis_results *results,
                                                    const analysis_select_options *options,
                                                    GError **error);
void analysis_selected_runs_free(analysis_selected_runs *choice);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(analysis_selected_runs, analysis_selected_runs_free)

/* Those runs (int64_t) of `ids` ("1, 2, 5") whose seeds and replication some policy of `ids` lacks.
 * The others form paired replications. */
GArray *analysis_unpaired_runs(analysis_results *results, const char *ids);

/* Ids (int64_t) of the runs in a list such as "1,3-5". A range may have gaps. NULL with *error if
 * the text is no such list, or if a number or range in it has no run. */
GArray *analysis_run_list(analysis_results *results, const char *list, GError **error);
/* "; its runs are 1 to 8", to append to an error; "" if there are none. Do not free it. */
const char *analysis_run_range_hint(analysis_results *results);
/* run_ids NULL means all runs. */
bool analysis_is_among(const GArray *run_ids, int64_t id);
