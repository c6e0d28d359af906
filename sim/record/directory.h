/* Follows a project that is moved or copied. Runs store absolute paths, and the table run_directory
 * says where the results file was at the time. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/record/record.h"

/* Write a run's row of run_directory, after its settings. Returns an SQLite code. */
int sim_record_add_directory(sim_record *record, int64_t run_id);
/* Write a run's rows of run_input. params: as in sim_run_start. Returns an SQLite code. */
int sim_record_add_inputs(sim_record *record, int64_t run_id, const char *const *params);

/* Is this the file that a row of run_input describes? sha256: may be NULL. */
bool sim_path_has_hash(const char *path, const char *sha256);

/* If the results file has moved, update the stored paths of the files that have moved with it.
 * Otherwise earlier and new runs would differ in these settings, and could not be compared.
 * Returns an SQLite code. */
int sim_record_follow_move(sim_record *record);

/* The path that lies relative to the directory `now` as `stored` does to `then`. All paths are
 * absolute. g_free. */
char *sim_path_after_move(const char *stored, const char *then, const char *now);
