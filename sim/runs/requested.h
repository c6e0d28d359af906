/* Records which runs a command has asked for. All its batches for one results file form one
 * request, or one for each scenario (sim_batch.sets_of), which begins before their runs.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/record/requests.h"
#include "sim/runs/batch.h"

/* Call these when the command begins and ends. argv: the command's name and its arguments. */
void sim_requested_begin(char **argv);
void sim_requested_end(void);

/* Announce a batch of n tasks, of which `distinct` need a run of their own. */
void sim_requested_expect(const sim_batch *batch, const sim_task *tasks, size_t n, size_t distinct);
/* Store runs of that batch. run_ids (int64_t) has an element for each task, which is 0 if there is
 * nothing to store. False with *error. The caller settles the record. */
bool sim_requested_store(sim_record *record, const sim_batch *batch, const sim_task *tasks,
                         const GArray *run_ids, GError **error);
/* After that, the row for the run of tasks[i], without its run_id. */
sim_row_request sim_requested_row(const sim_batch *batch, const sim_task *tasks, size_t i);
/* The number of the command's experiment in this results file, or 0. */
int64_t sim_requested_number(const char *out);
/* Tell the user the number of the command's experiment, unless it is the first in its file. */
void sim_requested_tell(const char *out);
