/* Overload and node counts of agents, for the notes of a run.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/measure/measure.h"

/* The highest offered load over 10 s of any overloaded agent after the warm-up; 0 if no agent was
 * overloaded. */
double model_measure_worst_overload(const model_measure *m);
/* The metric mn_mean of an agent; 0 if the agent was never up after the warm-up. */
double model_measure_mean_nodes(const model_measure *m, uint32_t agent);
