/* Finds the defaults of the keys of a recorded run. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* The value that the run would have recorded for "section.key" if its scenario had not set that
 * key. It may depend on the run's policy, profile or model, or be the value of another key. NULL if
 * it is unknown, as for the keys of a policy from a file. Free with g_free. */
char *sim_recorded_default(analysis_results *results, int64_t run_id, const char *path);
/* Implements analysis_run_uses_key. */
bool sim_recorded_key_is_used(analysis_results *results, int64_t run_id, const char *path);
