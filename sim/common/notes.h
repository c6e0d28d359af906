/* Stores the simulator's notes, and prints notes on standard error.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/notes/notes.h"
#include "sim/engine/note.h"
#include "sim/engine/sink.h"

/* Adds a note of the simulator to a list, as analysis_notes_add does. */
analysis_note *sim_note_merge(const sim_note *note, const char *policy, GPtrArray *list);
/* Writes a run's sim_note list to table run_note, and their texts to table note. */
void sim_notes_store(const GArray *notes, sim_sink *sink);

/* Prints a list of analysis_note on standard error, as analysis_notes_print does. The command's
 * later lists then omit these notes. */
void sim_cli_tell_notes(const GPtrArray *notes, bool details);
/* Prints one note in the same way, whatever its severity. */
void sim_cli_tell_note(const char *id, const char *subject, double value);
