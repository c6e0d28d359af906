/* Says why no value satisfies the requirements of `mip6sim plan`.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* Set the policy's `rest`, and judge by it. recorded, run_id: a run of the nearest value with
 * [record] node-history. False with *error. */
bool capacity_explain(capacity_policy *policy, analysis_results *results,
                      analysis_results *recorded, int64_t run_id, GError **error);
/* Share of the packets sent that was lost on this occasion. */
double capacity_lost_on(const capacity_rest *rest, analysis_occasion occasion);
/* Append a sentence or two (char *; owned by the array) for each noteworthy cause of loss. */
void capacity_loss_lines(const capacity_rest *rest, GPtrArray *lines);
/* What limits the nearest value, such as "handovers"; NULL if that is unknown. Free with g_free. */
char *capacity_bottleneck(const capacity_policy *policy, analysis_results *results);
