/* Selection rule 34. If a scenario has policy variants, an experiment records how the files define
 * each profile and variant of its policies, even those that it does not run. Readers then see which
 * older runs an edit has outdated. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/runs/batch.h"

/* The definitions (sim_row_experiment_variant) for the policies of these tasks. */
GArray *sim_definitions_of(const sim_task *tasks, size_t n);

/* A key's value as the tables experiment_policy and experiment_variant have it: the path of a file
 * gives way to the SHA-256 of its contents. Interned. */
const char *sim_comparable_value(const char *value);
