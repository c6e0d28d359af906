/* Reads from the table `request` what the selection of runs (choice.h) needs to know.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* How a run relates to its scenario as that was last requested. */
typedef enum analysis_run_standing {
    ANALYSIS_SUPERSEDED,        /* it was requested only with other values in the scenario */
    ANALYSIS_UNKNOWN_SOURCE,    /* the values with which it was requested are not recorded */
    ANALYSIS_CURRENT_UNSWEPT,   /* any sweep to which it belongs is superseded */
    ANALYSIS_CURRENT
} analysis_run_standing;

analysis_run_standing analysis_run_standing_of(analysis_results *results, int64_t run_id);

/* The last request that has runs of several policies among `ids` ("1, 2, 5"), or 0. */
int64_t analysis_last_comparison(analysis_results *results, const char *ids);
bool analysis_is_requested(analysis_results *results, int64_t request_id, int64_t run_id);
