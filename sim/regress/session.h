/* What `regress` and `bless` both do: run a set of scenarios, and compare it with the baselines.
 *
 * The quick suite takes two steps. sim_regress_run finds the policies that have changed, with only
 * the first replication of each calm scenario. sim_regress_replicate then makes all replications of
 * the calm scenarios for those policies.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/regress/verdict.h"
#include "sim/regress/set.h"

/* The options of the command line, as typed. */
typedef struct sim_regress_options {
    char **rest;                /* scenarios; NULL: all */
    char **policies;
    char *baseline, *jobs, *launch, *replications, *out;
    gboolean full, quick;
} sim_regress_options;

typedef enum sim_regress_purpose { SIM_FOR_REGRESS, SIM_FOR_BLESS } sim_regress_purpose;

typedef struct sim_regress_outcome {
    sim_regress_purpose purpose;
    const sim_regress_options *options;
    sim_regress_form form;
    int jobs;
    char *folder;               /* of baselines */
    GPtrArray *items;           /* sim_regress_item */
    GPtrArray *unused;          /* char *: notes on baselines that this command does not use */
    analysis_regress *compared; /* the runs of sim_regress_run with their baselines */
    analysis_regress *judged;   /* the same for sim_regress_replicate; NULL if it made no runs */
    GPtrArray *verdicts;        /* analysis_policy_verdict; NULL except in the quick suite */
    GPtrArray *run_notes;       /* analysis_note: those of the runs that were made */
    size_t runs;
    gint64 begun_us;            /* monotonic time */
} sim_regress_outcome;

/* `options` must outlive the outcome. Returns an exit code; errors are printed. Call
 * sim_regress_outcome_clear in any case. */
int sim_regress_run(sim_regress_purpose purpose, const sim_regress_options *options,
                    sim_regress_outcome *outcome);
/* The second step of the quick suite, which completes the verdicts. It does nothing for other
 * forms. Returns an exit code; errors are printed. */
int sim_regress_replicate(sim_regress_outcome *outcome);
/* Read the baseline of each item, in place of the one that it has. Returns an exit code; errors are
 * printed. */
int sim_regress_read_baselines(const sim_regress_outcome *outcome);
void sim_regress_outcome_clear(sim_regress_outcome *outcome);
