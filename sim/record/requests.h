/* Writes the table `request`: the runs that each command asked for, whether it made or reused them.
 * Errors are those of record.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <stdbool.h>

#include "sim/record/record.h"

typedef struct sim_row_request {
    int64_t run_id;
    int64_t request_id, position;       /* sim_record_request ignores these */
    const char *command, *scenario, *source_sha256;
} sim_row_request;

/* Append rows (sim_row_request) to the request *id. If *id is 0, this begins a request and sets
 * *id; one that only repeats the last request is not stored twice. False with *error. */
bool sim_record_request(sim_record *record, const GArray *rows, int64_t *id, GError **error);

/* Repeat the first request for this run, so that it becomes the last one. False with *error. */
bool sim_record_request_again(sim_record *record, int64_t run_id, GError **error);
