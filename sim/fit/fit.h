/* `mip6sim new --from`: a scenario that is fitted to measurements.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

/* The values of the options; NULL or 0 where an option is not given. */
typedef struct sim_fit_request {
    char **files, **columns, **units;
    char *hour, *time_zone, *dates, *decimal, *series;
    const char *policy;
    double agents, sessions, capacity_bps, duration_s;
} sim_fit_request;

/* The texts that a fit produces. */
typedef struct sim_fit_texts {
    GString *scenario;
    GString *report;            /* what was understood, a line for each fact */
    GPtrArray *warnings;        /* char *, owned */
    char *next;                 /* a command to go on with; owned */
    gsize scale_at;             /* where `scale` belongs in the scenario; 0: it needs none */
} sim_fit_texts;

sim_fit_texts *sim_fit_texts_new(void);
void sim_fit_texts_free(sim_fit_texts *texts);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(sim_fit_texts, sim_fit_texts_free)

/* path: of the scenario, for the commands in its comments. */
bool sim_fit(const sim_fit_request *request, const char *path, sim_fit_texts *texts,
             GError **error);
/* Makes the scenario simulate one session in `scale`. */
void sim_fit_set_scale(sim_fit_texts *texts, int64_t scale);

/* ---- for the parts of the fit --------------------------------------------------------------- */

/* Adds a fact to the report. label may be "". */
void sim_fit_report(sim_fit_texts *texts, const char *label, const char *format, ...)
    G_GNUC_PRINTF(3, 4);
void sim_fit_warn(sim_fit_texts *texts, const char *format, ...) G_GNUC_PRINTF(2, 3);
/* Sets *error to a message about the options or about all files. Returns false. */
bool sim_fit_fail(GError **error, const char *format, ...) G_GNUC_PRINTF(2, 3);
/* Values with three or four digits, as a scenario writes them. Do not free the texts. */
const char *sim_fit_rate_text(double bps);
const char *sim_fit_time_text(double seconds);
