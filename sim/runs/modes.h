/* Runs one scenario both in fluid mode and packet-level, if need be at lower rates. `compare
 * --check-fluid` and `plan --step` use this.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/runs/batch.h"

#define SIM_PACKET_LEVEL "0 s"

/* Does any [traffic] section have a `step`? */
bool sim_is_fluid(const sim_config *config);

/* Appends overrides that divide all rates and buffers by `scale`, and set `step` in each [traffic]
 * section that can have one. step: NULL keeps the scenario's. option: what errors blame. */
void sim_mode_overrides(const sim_config *config, const char *step, int64_t scale,
                        const char *option, GArray *overrides);

/* Policies of a scenario, to be run in both modes. */
typedef struct sim_both_modes {
    const sim_inputs *inputs;
    const char *file;
    const GPtrArray *plans;     /* sim_plan: one for each policy of `inputs` */
    int jobs;
    /* Set by sim_both_modes_fit. */
    int64_t scale, replications;
} sim_both_modes;

/* Chooses the smallest scale, and then the most replications, that take about so much processor
 * time. Returns an exit code; errors are printed. */
int sim_both_modes_fit(sim_both_modes *both, double seconds);
/* Makes the runs of one mode; `step` is as above. Returns an exit code; errors are printed. */
int sim_both_modes_run(const sim_both_modes *both, const char *step, const char *out);
