/* A results file may know a trace under another path, and a scenario under the hash of release
 * 1.2.0. Readers compare these texts, so each command first brings them up to date.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/record/record.h"
#include "sim/runs/batch.h"

/* run_ids: the run (int64_t) of each task, or 0. False with *error. */
bool sim_aliases_replace(sim_record *record, const sim_task *tasks, const GArray *run_ids,
                         GError **error);
