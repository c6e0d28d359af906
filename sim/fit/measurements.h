/* Reads and checks all files of a request, and reports which rows and columns were used.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/hour.h"
#include "sim/fit/read/series.h"
#include "sim/fit/read/sessions.h"
#include "sim/fit/read/texts.h"

typedef struct sim_measurements {
    sim_measured_sessions *sessions;    /* NULL if no file has this shape */
    sim_throughputs *series;            /* likewise */
    sim_file_clock sessions_clock, series_clock;
} sim_measurements;

/* Returns NULL with *error. */
sim_measurements *sim_measurements_read(const sim_fit_request *request, sim_fit_texts *texts,
                                        GError **error);
void sim_measurements_free(sim_measurements *data);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(sim_measurements, sim_measurements_free)
