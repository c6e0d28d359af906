/* Combines the runs of experiments that have the same network and swept keys. The rules are those
 * of docs/reference/experiments.md.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/selection/experiments.h"

/* A table: the runs that readers show after some experiments. It begins as {0}. Each experiment
 * replaces both arrays, so references to them keep the table as it was. */
typedef struct analysis_run_set {
    GPtrArray *runs;            /* analysis_experiment_run; see analysis_run_set_gather */
    const analysis_experiment *last;        /* the last experiment that has added to it */
    const analysis_experiment *printed;     /* the last `compare` or `sweep` among them, or NULL */
    const char *baseline;       /* the policy that comes first, or NULL */
    GPtrArray *experiments;     /* those whose runs it may have, the oldest first */
} analysis_run_set;

/* Adds an experiment by the rule for its kind. */
void analysis_run_set_combine(analysis_results *results, analysis_run_set *table,
                              const analysis_experiment *experiment);
/* Fills in `runs` and `baseline`. A `compare` or `sweep` leaves them out, because only the last of
 * many tables is usually needed. */
void analysis_run_set_gather(analysis_results *results, analysis_run_set *table);
/* Adds an experiment without dropping any other policy. */
void analysis_run_set_pool(analysis_results *results, analysis_run_set *table,
                           const analysis_experiment *experiment);
void analysis_run_set_clear(analysis_run_set *table);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(analysis_run_set, analysis_run_set_clear)

typedef enum analysis_overlap { ANALYSIS_NOT_SHARED, ANALYSIS_SHARED } analysis_overlap;
/* Keeps the runs whose coordinate `others` share, or those whose coordinate they do not. */
void analysis_sift_runs(GPtrArray *runs, analysis_overlap wanted, const GPtrArray *others,
                        analysis_dimension dimension);
/* A new set of the coordinates that the runs have in one dimension. */
GHashTable *analysis_coordinates(const GPtrArray *runs, analysis_dimension dimension);
/* Do `runs` have a coordinate that `others` lack? */
bool analysis_brings_new(const GPtrArray *runs, const GPtrArray *others,
                         analysis_dimension dimension);
/* Do two runs of one policy differ in its files, or in a key that is not among `swept`? */
bool analysis_are_versions(analysis_results *results, const analysis_experiment_run *a,
                           const analysis_experiment_run *b, const GPtrArray *swept);
