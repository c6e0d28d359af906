/* Overload of agents, for the notes of a run. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/measure/measure.h"

/* The highest offered load over 10 s of any overloaded agent after the warm-up; 0 if no agent was
 * overloaded. */
double model_measure_worst_overload(const model_measure *m);
