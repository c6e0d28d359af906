/* The loss of the one run that a display shows, beside the mean of its replications. Even the most
 * typical replication can rank policies differently from their means.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

/* "3.4 % lost (mean of 3 runs: 5.8 %)", after the warm-up. NULL if the run has no loss ratio.
 * *replications, if given, is the number of runs in the mean. Do not free the text. */
const char *analysis_run_loss_words(analysis_results *results, int64_t run_id, int *replications);
