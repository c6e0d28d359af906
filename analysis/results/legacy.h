/* Tells from the settings of a stored run whether an agent is a legacy agent.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* Does `legacy` or legacy-count make this agent a legacy agent? */
bool analysis_is_legacy_agent(analysis_results *r, int64_t run_id, const char *name);
