/* Prints lists of notes. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/notes/notes.h"

/* Returns the messages that a display shows: the invalid notes, then three warnings and a count of
 * the others. With `details`, it has all warnings and then the diagnoses, as JSON arrays do. The
 * caller owns the array, but not its strings. */
GPtrArray *analysis_notes_messages(const GPtrArray *notes, bool details);

/* Appends those messages for standard output. They are wrapped only for a terminal, since scripts
 * search them. If both outputs go to one place, an announced note is left out unless it is
 * invalid. */
void analysis_notes_print(const GPtrArray *notes, bool details, GString *out);
/* Does the same for standard error, but repeats no announced note, and announces the others. */
void analysis_notes_announce(const GPtrArray *notes, bool details, GString *out);
/* Call this when a command ends, because one process may run several. */
void analysis_notes_forget_announced(void);

/* Appends the findings of the invalid notes to a caption, as sentences. With `warnings`, those of
 * the first three warnings follow. */
void analysis_notes_caption(const GPtrArray *notes, bool warnings, GString *caption);
