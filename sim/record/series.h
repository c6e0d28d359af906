/* Finds series of runs in a results file (table run_program; see sim/runs/invocation.h), and notes
 * which series an unfinished command is making. Errors are those of record.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

#include "sim/record/record.h"

/* The newest series that has a complete run of this policy and code version with one of these
 * configuration hashes, which are separated by spaces. g_free; NULL if there is none, or with
 * *error. */
char *sim_series_newest(sim_record *record, const char *policy, const char *code_version,
                        const char *hashes, GError **error);

/* `job` is any text that identifies a command's work. The table unfinished_job exists only while it
 * has rows. */

/* The series of a job that has begun but not ended. g_free; NULL if there is none, or with
 * *error. */
char *sim_series_unfinished(sim_record *record, const char *job, GError **error);
/* False with *error. */
bool sim_series_begin_job(sim_record *record, const char *job, const char *series, GError **error);
bool sim_series_end_job(sim_record *record, const char *job, GError **error);
