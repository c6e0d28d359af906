/* Reads the failures of agents, from [failure NAME] and [home-agent NAME], into one list.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/config/config.h"

/* The error for a failure, an attack or a start that would never happen. */
#define MODEL_TOO_LATE \
    "must be before the end of the run: choose an earlier time, or raise `duration` in [scenario]"

/* NULL with *error. at, key: where the scenario names the agent. */
model_agent_settings *model_settings_agent(const model_settings *settings, const sim_section *at,
                                           const char *key, const char *name, GError **error);

/* How long a leaving agent notifies its nodes (PROTOCOL 10); 0 if it does not. */
int64_t model_settings_drain_ns(const model_settings *settings, const model_agent_settings *agent);

/* Fill `failures` of the settings. Agents and sites must be known. False with *error. */
bool model_settings_read_failures(model_settings *settings, GError **error);
