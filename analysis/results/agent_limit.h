/* Reads the limits that an agent had in a run. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* An agent's own value of a limit, such as `max-bindings`, else that of its site, else the common
 * one; 0 if it has no limit. site_key is the name of the key in [site NAME]. */
double analysis_agent_limit(analysis_results *results, int64_t run_id, int64_t agent,
                            const char *key, const char *site_key);

/* Does any of these runs ("1, 2") have several VRRP groups? `max-bindings` then applies to each
 * group, and the bindings of an agent that is master of several may exceed it. */
bool analysis_limits_each_group(analysis_results *results, const char *ids);
