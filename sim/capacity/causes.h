/* Finds out why the nearest value loses too many packets, if no value is satisfactory.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* Sets the policy's `losses`, and judges by them. recorded, run_id: a run of the nearest value with
 * [record] node-history. False with *error. */
bool capacity_explain(capacity_policy *policy, analysis_results *recorded, int64_t run_id,
                      GError **error);
/* Share of the packets sent that was lost on this occasion. */
double capacity_lost_on(const capacity_losses *losses, analysis_occasion occasion);
/* The reason with most losses. All losses in the queues of agents count together. */
analysis_reason capacity_main_reason(const capacity_losses *losses);
