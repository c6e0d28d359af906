/* Notes as the simulator makes them. Their texts and severities are in the catalogue,
 * analysis/notes/, so that rewording one does not change the code version.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>

typedef struct sim_note {
    const char *id;             /* a section of the catalogue */
    const char *subject;        /* what the note is about, such as a key or an agent; or NULL */
    double value;               /* in s, bit/s, B, or a share of 1; larger is worse; or NAN */
    const char *detail;         /* a second name, which does not tell notes apart; or NULL */
} sim_note;

/* Returns an empty list of sim_note. */
GArray *sim_notes_new(void);
/* These append a note. Its strings are copied, and kept until the program ends. */
void sim_notes_add(GArray *notes, const char *id, const char *subject, double value);
void sim_notes_add_detailed(GArray *notes, const char *id, const char *subject, double value,
                            const char *detail);
