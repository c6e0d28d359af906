/* Copies runs from one results file to another, and finds out which runs a file has. Errors are
 * those of record.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

#include "sim/record/record.h"

/* Hash of the configuration, code version, seed, replication, policy, series and scenario name, as
 * text; g_free. The name counts because readers keep the runs of different scenarios apart. */
char *sim_run_identity(const sim_run_start *start);

/* Get the complete runs of a file: identity (owned) -> run_id (int64_t *, owned). If several have
 * the same identity, the last one counts. NULL with *error. */
GHashTable *sim_record_complete_runs(sim_record *record, GError **error);

/* Like sim_record_complete_runs, for a shard: a results file that is closed and not written to.
 * Empty if the file is damaged or no results file; NULL: it cannot be read. */
GHashTable *sim_shard_runs(const char *path);

/* The run_id of the next run; 0 with *error. */
int64_t sim_record_next_id(sim_record *record, GError **error);

/* Was `shard` merged already? Then `record` has one of its runs, with the same start time. */
bool sim_record_has_shard(sim_record *record, const char *shard);

typedef struct sim_merge {
    int64_t from;       /* run_id in the shard */
    int64_t to;         /* run_id in the results file; before merging, the wanted one or 0 */
    const struct sim_row_request *request;      /* see sim_record_request_new_run */
} sim_merge;

/* Append runs of a shard in one transaction: all or none. They must have ended, and no run may be
 * in progress in `record`. `from` must ascend; `to` must be given for all runs or for none, and
 * becomes the run_id of each. False with *error. */
bool sim_record_merge(sim_record *record, const char *shard, sim_merge *runs, size_t n,
                      GError **error);

/* point: key, value, ..., NULL. Existing values are kept. */
bool sim_record_add_point(sim_record *record, int64_t run_id, const char *const *point,
                          GError **error);
