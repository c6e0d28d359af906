/* Says when the count of reassignments includes some that no balancing policy decided.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

/* Returns the notes for the runs "1, 2". A drain reassigns nodes under every policy, and so does a
 * failover under haha. Neither is a cost of balancing. */
GPtrArray *analysis_forced_moves_notes(analysis_results *results, const char *ids);
