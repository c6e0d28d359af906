/* What the commands say about experiments. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/compare/compare.h"

#define SIM_EXPERIMENT_ENTRY(list) \
    {"experiment", 0, 0, G_OPTION_ARG_FILENAME, list, \
     "Use exactly the runs of these experiments, such as 3 or 2,5 (default: the last comparison " \
     "or sweep). `mip6sim list experiments FILE` has their numbers.", "LIST"}

/* Returns false after printing an error if both --experiment and --runs are given. */
bool sim_cli_one_selector(const char *experiments, const char *runs);
/* Says in one line which experiment is shown, unless the file has no other and this build made
 * it. */
void sim_cli_tell_experiment(const analysis_results *results);
/* What a command with these options must add to select exactly the compared runs, such as
 * "--experiment 3". Do not free it. */
const char *sim_pinning_options(analysis_results *results, const analysis_comparison *c,
                                const analysis_compare_options *options);
/* A combined table can fail a requirement (analysis_requirement) on a policy that the user no
 * longer has in mind. This names such policies, and the option that leaves them out. */
void sim_tell_earlier_failures(analysis_results *results, const analysis_comparison *c,
                               const GPtrArray *requirements);
/* Selects the experiment that this command has recorded in the results file `out`. */
void sim_select_own_experiment(analysis_results *results, const char *out);
/* Appends the table of `list experiments`, or the elements of its JSON array. rest: the arguments
 * after the topic. Returns an exit code, and prints errors. */
int sim_list_experiments(char **rest, bool json, GString *out);
