/* Parses the options of `new --from` into a request for the fitter.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/request.h"

/* The options as they were typed; each is NULL if it is absent. */
typedef struct sim_fit_options {
    char **files, **columns, **units;
    char *hour, *time_zone, *dates, *decimal, *series, *outliers, *repeats;
} sim_fit_options;

/* Is any option given that means nothing without --from? */
bool sim_fit_options_given(const sim_fit_options *options);
/* Returns a request that borrows from the options, or NULL after an error, which is printed. The
 * name of a shipped example among the files is replaced by its path. */
sim_fit_request *sim_fit_options_parse(sim_fit_options *options);
void sim_fit_request_free(sim_fit_request *request);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(sim_fit_request, sim_fit_request_free)
