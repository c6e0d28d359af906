/* Replaces stored texts by others that mean the same. Errors are those of record.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <stdbool.h>

#include "sim/record/record.h"

/* A file with the contents that a run has read for this key. */
typedef struct sim_run_input {
    int64_t run_id;
    const char *key, *path;
    bool is_swept;              /* the path is a point of the command's sweep */
} sim_run_input;

/* Gives these paths to all runs that have read the same contents for the same key. Of several
 * files with the same contents, the first counts. The points of sweeps stay distinct. False with
 * *error. */
bool sim_record_replace_paths(sim_record *record, const GArray *inputs, GError **error);
/* Replaces a source_sha256 of the table `request`. False with *error. */
bool sim_record_replace_source(sim_record *record, const char *from, const char *to,
                               GError **error);
