/* The call tests (calls.h). Each function makes the calls of one episode.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/regress/episode.h"

void sim_calls_to_policy(sim_episode *e);
void sim_calls_to_agent(sim_episode *e);
void sim_calls_to_node(sim_episode *e);
