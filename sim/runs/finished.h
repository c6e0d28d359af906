/* Merges finished results files: what a worker, a part of a sweep or a killed batch has left.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

#include "sim/record/record.h"

/* identity -> run_id (merge.h). NULL after an error; a damaged file becomes PATH.damaged. */
GHashTable *sim_finished_runs(const char *path);
/* Decides whether to merge a run. *to: its run_id in the results file; 0: the next free one. */
typedef bool (*sim_finished_choose)(void *user, const char *identity, int64_t *to);
/* Merge the runs that `choose` accepts. runs: from sim_finished_runs. False with *error. */
bool sim_finished_merge(sim_record *record, const char *path, GHashTable *runs,
                        sim_finished_choose choose, void *user, GError **error);

/* Stands for the run_id of a finished run that a killed batch has not merged yet. */
enum { SIM_RUN_UNMERGED = -1 };
/* found: run_ids (int64_t) of the tasks (sim_task), from sim_batch_find. Change those that are 0 to
 * SIM_RUN_UNMERGED if the run waits beside the results file, where the next batch will take it. */
void sim_finished_find(const char *results, const GArray *tasks, GArray *found);

/* Path of a run's own results file, for use on a shared file system until the run ends; g_free. */
char *sim_finished_own_path(const char *results);
/* Remove what killed processes of this machine have left beside the results file: locks, and files
 * of sim_finished_own_path, after merging their complete runs. */
void sim_finished_clean(sim_record *record);
