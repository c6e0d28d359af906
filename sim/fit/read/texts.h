/* Collects what a fit tells the user: a table of the columns, a report and warnings.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

/* What was made of one column or series. The strings are kept until the program ends. */
typedef struct sim_fit_row {
    const char *title, *role, *unit;
    double bps;                 /* its mean in the busy hour; NAN if it has none */
} sim_fit_row;

typedef struct sim_fit_texts {
    GArray *rows;               /* sim_fit_row; their titles may be private */
    GString *report;            /* Each finding has a line. Private titles, which may identify
                                 * users, are replaced; see sim_fit_private. */
    GPtrArray *warnings;        /* char * */
    GPtrArray *public_warnings; /* the same without private titles, for the scenario */
} sim_fit_texts;

sim_fit_texts *sim_fit_texts_new(void);
void sim_fit_texts_free(sim_fit_texts *texts);

/* Adds a fact to the report. label may be "". */
void sim_fit_report(sim_fit_texts *texts, const char *label, const char *format, ...)
    G_GNUC_PRINTF(3, 4);
void sim_fit_warn(sim_fit_texts *texts, const char *format, ...) G_GNUC_PRINTF(2, 3);
/* Sets *error to a message about the request or about all files. Returns false. */
bool sim_fit_fail(GError **error, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* The texts that the functions below return are kept until the program ends. */

/* Returns a phrase for a warning that reads `text` on the terminal, and `substitute` in the
 * scenario, which people pass on to others. */
const char *sim_fit_private(const char *text, const char *substitute);
/* Returns a title in valid UTF-8, without control characters, and cut to so many characters. */
const char *sim_fit_title_text(const char *title, int most);
/* These print values with three or four digits, in a form that a scenario accepts. */
const char *sim_fit_rate_text(double bps);
const char *sim_fit_time_text(double seconds);
