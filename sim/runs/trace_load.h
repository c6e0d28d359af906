/* The warning trace-lowers-load. The keys `load` and `rate` are divided among all nodes of a trace,
 * even if few of them are present at once. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/config/demand.h"

/* Warns if the trace of this scenario lowers its traffic. */
void sim_trace_load_tell(const model_settings *settings, const model_demands *demands);
/* Warns once for the plans (sim_plan) of a sweep or a search. If they differ in `load` or `rate`,
 * the advice has a node-rate for each value. */
void sim_trace_load_tell_plans(const GPtrArray *plans);
