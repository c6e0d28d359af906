/* Writes a fitted scenario. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/fit.h"

/* The approximations that the scenario turns on. The caller chooses them, since that depends on
 * what the policy supports. */
typedef struct sim_fit_approximations {
    bool fluid_mode, steady_start;
    int64_t scale;              /* Above 1, a run simulates one session in so many. */
} sim_fit_approximations;

/* Returns the scenario, with the report and the warnings in its first comment. path: where it will
 * be saved, for the commands in that comment. g_free. */
char *sim_fitted_scenario(const sim_fit_result *fit, const sim_fit_request *request,
                          const char *path, sim_fit_approximations approximations);
/* Returns the command with which the user can go on. g_free. */
char *sim_fitted_next_command(const sim_fit_result *fit, const char *path);
/* Are there so many sessions that runs should simulate only a sample of them? */
bool sim_fitted_is_large(const sim_fit_result *fit);
