/* Records which runs a command has asked for. All its batches for one results file form one
 * request.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/record/record.h"
#include "sim/runs/batch.h"

/* run_ids (int64_t) has an element for each task, which is 0 if the task has no run. False with
 * *error. */
bool sim_requested_store(sim_record *record, const char *command, const sim_task *tasks,
                         const GArray *run_ids, GError **error);
/* Call this when the command ends. */
void sim_requested_end(void);
