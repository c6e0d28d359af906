/* Decides which stored runs of a policy program a command may use, and tells the user about them.
 *
 * Nobody can know all the inputs of an external program. So each of its runs belongs to a series,
 * which is part of the run's identity (merge.h), and each invocation of mip6sim starts a new
 * series. An invocation continues an earlier series only to resume an interrupted sweep or plan, or
 * with --reuse.
 *
 * A command can reach runs that it has not made in two ways, and both print a note: a batch finds
 * them in a series that it continues, or it reads them from a file (sim_results_tell_used).
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"
#include "sim/record/record.h"
#include "sim/runs/batch.h"

typedef struct sim_reuse_options {
    gboolean reuse, rerun;
} sim_reuse_options;
extern sim_reuse_options sim_reuse_given;

/* The option of commands that reuse stored runs, as an initialiser of GOptionEntry. */
#define SIM_REUSE_ENTRY \
    {"reuse", 0, 0, G_OPTION_ARG_NONE, &sim_reuse_given.reuse, \
     "Reuse the newest stored runs of a policy program, although its inputs may have changed " \
     "since (default: run the program again). Runs of built-in policies and shared objects are " \
     "always reused.", NULL}
/* The options of commands that also resume after an interruption. */
#define SIM_RESUME_ENTRIES \
    SIM_REUSE_ENTRY, \
    {"rerun", 0, 0, G_OPTION_ARG_NONE, &sim_reuse_given.rerun, \
     "After an interruption, repeat the finished runs of a policy program too (default: keep " \
     "them)", NULL}

/* Call these around a command, whose options are parsed. It resumes after an interruption if
 * `options` has SIM_RESUME_ENTRIES. Both return an exit code, and print errors. */
int sim_invocation_begin(const char *command, const GOptionEntry *options);
int sim_invocation_end(void);

/* Set `series` and `invocation` for a run of this plan, if its policy is a program. */
void sim_invocation_label(const sim_plan *plan, sim_run_start *start);
/* For a part of a sweep: make a policy's runs on behalf of the invocation that wrote the parts. */
void sim_invocation_adopt(const char *policy, const char *series, const char *invocation);

/* ---- for batches ---------------------------------------------------------------------------- */

/* Choose the series of each program among the tasks, unless an earlier batch has done so. */
void sim_invocation_choose(sim_record *record, const sim_task *tasks, size_t n);
/* Store these choices until sim_invocation_end, so that the command can be resumed even if it is
 * killed. False with *error. */
bool sim_invocation_store(sim_record *record, GError **error);
/* Count a run that a batch has found, or one that it is going to make. */
void sim_invocation_found(const sim_task *task, const char *identity);
void sim_invocation_makes(const sim_task *task, const char *identity);
/* Print the first note on runs that were found. If later batches find more, sim_invocation_end
 * prints the total. more: further batches will follow. */
void sim_invocation_tell_kept(bool more);
/* The end of the message about an interruption, such as "; run the same command again ...". */
const char *sim_invocation_how_to_continue(void);

/* ---- for sim_results_tell_used -------------------------------------------------------------- */

/* Print a note on the runs of programs among `ids`, a list or a query for SQL's IN (). */
void sim_invocation_tell_stored(analysis_results *results, const char *ids);
