/* Describes stored runs of policy programs, whose inputs may have changed since. Runs belong
 * together only if they are of one series (table run_program).
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

#define ANALYSIS_STORED_RUNS_CAVEAT "Later changes to the program's inputs are not reflected"

/* "2026-03-01 14:05:09 UTC" for a series, an invocation or run.started_at; g_free. */
char *analysis_invocation_time(const char *name);

#define ANALYSIS_ALL_RUNS "SELECT run_id FROM run"
