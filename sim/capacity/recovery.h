/* Reads from the runs of a crash how long the network took to recover.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* If nodes were still without service when the measured period of this try began: the time for
 * recovery that its runs need instead. Otherwise 0. */
int64_t capacity_longer_recovery_ns(const capacity_try *t);

/* Sets holds_again_s and watched_s of a try from these runs ("1, 2, 3"), which are its own or a
 * longer one of the same configuration. */
void capacity_watch_recovery(const capacity_policy *policy, analysis_results *results,
                             const char *run_ids, capacity_try *t);
/* The duration of a run that might show when the requirements hold again; 0 if there is no need for
 * one, or if it would not tell. */
int64_t capacity_follow_up_ns(const capacity_try *t);
