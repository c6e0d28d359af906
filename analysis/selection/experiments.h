/* The experiments that a results file has recorded, each with its complete runs.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/differences.h"

/* The coordinates of a run in the table of an experiment. */
typedef enum analysis_dimension {
    ANALYSIS_AT_POLICY,
    ANALYSIS_AT_POINT,          /* a line for each swept key, with its value */
    ANALYSIS_AT_SEEDS,          /* ANALYSIS_REPLICATION */
    ANALYSIS_AT_PAIR,           /* point and seeds, which paired runs share */
    ANALYSIS_AT_PLACE,          /* policy, point and seeds */
    ANALYSIS_AT_CELL,           /* the same without the number of the replication */
    ANALYSIS_DIMENSIONS
} analysis_dimension;

/* A run as one experiment has requested it. Texts are interned. */
typedef struct analysis_experiment_run {
    int64_t run_id;
    const struct analysis_experiment *experiment;
    const char *at[ANALYSIS_DIMENSIONS];    /* see analysis_experiment_locate */
    bool has_all_keys;          /* false if its policy lacks a swept key */
    const char *maker;          /* the policy's file, series and input files */
    /* The run whose policy settings a later `run` has replaced by those of this run, or NULL. */
    const struct analysis_experiment_run *replaces;
} analysis_experiment_run;

/* The number of the experiment that stands for the runs without an experiment. */
#define ANALYSIS_UNKNOWN_EXPERIMENT (INT64_C(1) << 62)

/* Texts are interned. */
typedef struct analysis_experiment {
    int64_t number;
    const char *name;           /* "run", "compare", "sweep" or "plan"; NULL if it is unknown */
    const char *scenario, *code;
    const char *source;         /* source_sha256; may be NULL */
    const char *inputs;         /* hashes of the input files that describe the network */
    /* Release 1.2.0 did not record the next four, which are then NULL, 0 or empty. */
    const char *line;
    const char *file;           /* the scenario, from the directory of the results file */
    const char *sets;           /* values of --set, each followed by a line feed */
    int64_t planned;            /* number of runs that it asked for */
    const char *swept;          /* its swept keys, each followed by a line feed */
    GPtrArray *keys;            /* those of `swept` that do not select a policy or a seed */
    GPtrArray *overridden;      /* the keys of `sets` and `swept` */
    const struct analysis_experiment *previous;        /* may be NULL */
    GPtrArray *runs;        /* analysis_experiment_run, in the experiment's order; never empty */
    GPtrArray *first_runs;      /* the first of them for each policy */
    bool is_edited;             /* a later experiment read other values from its scenario file */
    bool is_superseded;         /* edited, or not of the last experiment's code version */
} analysis_experiment;

/* The experiments (analysis_experiment) that have a complete run, the oldest first. Runs without a
 * recorded command come last, as one unknown experiment. `scenario` and `file` may be NULL;
 * otherwise they select experiments by the scenario's name, and by the path of its file
 * (analysis_file_condition). */
GPtrArray *analysis_read_experiments(analysis_results *results, const char *scenario,
                                     const char *file);
/* Fills in the coordinates of the experiment's runs, of which only policy and seeds are known
 * before. */
void analysis_experiment_locate(analysis_results *results, const analysis_experiment *experiment);
/* Do the networks or input files of their first runs differ, apart from these interned keys? */
bool analysis_networks_differ(analysis_results *results, const analysis_experiment *a,
                              const analysis_experiment *b, const GPtrArray *exempt);
/* The settings of the experiment's first run. */
const analysis_settings *analysis_experiment_settings(analysis_results *results,
                                                      const analysis_experiment *experiment);
bool analysis_has_several_policies(const analysis_experiment *experiment);
/* The first run of a policy, or NULL. */
const analysis_experiment_run *analysis_run_of_policy(const GPtrArray *runs, const char *policy);
bool analysis_is_command(const analysis_experiment *experiment, const char *name);
/* An experiment without a recorded file may have read any file of its scenario's name. */
bool analysis_may_share_file(const analysis_experiment *a, const analysis_experiment *b);
/* The ids (int64_t) of these runs, in their order. */
GArray *analysis_ids_of_runs(const GPtrArray *runs);

/* SQL: a condition on the rows of `request` LEFT JOIN `experiment`. They were not requested with
 * another scenario file than `file`, which may be NULL. If no run was requested with `file`, a file
 * that no longer exists counts as its former name. Do not free the text. */
const char *analysis_file_condition(analysis_results *results, const char *file);
