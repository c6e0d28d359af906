/* How the load of a traffic group changes over time.
 *
 * Traffic sources without `pairs` (traffic.h) do not know the schedule. They see a clock that runs
 * slower while the share is below 100 %. So the gaps between packets grow, and a Poisson process
 * remains one.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/engine/config.h"

typedef struct model_schedule model_schedule;

/* clock_start_ns: time of day at which the run starts, for schedules by the clock, which repeat
 * every day. Free with g_free. */
model_schedule *model_schedule_new(const sim_schedule *given, int64_t clock_start_ns,
                                   int64_t end_ns);
/* The share at a time of the run, 1 for 100 %. */
double model_schedule_share(const model_schedule *schedule, int64_t run_ns);
/* The lowest and the highest share between two times of the run. */
void model_schedule_range(const model_schedule *schedule, int64_t from_ns, int64_t to_ns,
                          double *least, double *most);
/* The first time at which the share differs by `by` from that at from_ns; at most to_ns. */
int64_t model_schedule_changed_ns(const model_schedule *schedule, int64_t from_ns, int64_t to_ns,
                                  double by);
/* The source's clock at a time of the run: the integral of the share. */
int64_t model_schedule_source_ns(const model_schedule *schedule, int64_t run_ns);
/* The time of the run at which the source's clock shows source_ns, or SIM_NEVER. */
int64_t model_schedule_run_ns(const model_schedule *schedule, int64_t source_ns);
