/* The folder beside a results file in which runs are stored before they are merged.
 *
 * An incomplete shard is called NAME.part. When it is complete and closed, it becomes NAME.db, and
 * stays until its runs are in the results file. When a batch ends, it deletes other files, also
 * those of killed processes.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

#include "analysis/results/results.h"

typedef struct sim_shards {
    char *folder;               /* "OUT.shards" */
    int lock;                   /* file descriptor of the lock, which workers inherit; or -1 */
    char *owner;                /* path of the lock file on a shared file system; or NULL */
} sim_shards;

/* Make and lock the folder beside `out`, so that a results file has only one batch at a time. Waits
 * some seconds for workers of a killed batch. Returns false with *error (SIM_ERROR_CANNOT). */
bool sim_shards_open(sim_shards *shards, const char *out, GError **error);
/* Complete shards stay, because they hold finished runs. */
void sim_shards_close(sim_shards *shards);

/* A path for a new shard; g_free. */
char *sim_shards_new(const sim_shards *shards, const char *name);
/* Path of a shard while it is incomplete; g_free. */
char *sim_shard_half(const char *path);
/* Give a complete and closed shard its final name. */
bool sim_shard_finish(const char *path, GError **error);
/* Open a results file to show runs that this command has not made. Prints a note if finished runs
 * wait beside it. Call sim_results_tell_used once the runs are chosen. */
analysis_results *sim_results_open(const char *path, GError **error);
/* Print a note on the runs of policy programs (invocation.h) among those that the command uses.
 * run_ids (int64_t): NULL if it uses all runs. */
void sim_results_tell_used(analysis_results *results, const GArray *run_ids);
/* Remove a database with its log. */
void sim_shards_remove(const char *path);
