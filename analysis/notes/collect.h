/* Collects the notes of runs in a results file. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/notes/notes.h"
#include "analysis/results/results.h"

/* Returns the notes that these runs have recorded, followed by those that checks.c derives from
 * their results. `ids` is a list such as "1, 2", or a query for one. */
GPtrArray *analysis_notes_collect(analysis_results *results, const char *ids);
/* Adds a note for each policy program among these runs. It applies only to runs of an earlier
 * command, which the results file cannot tell from new ones. */
void analysis_notes_add_stored(analysis_results *results, const char *ids, GPtrArray *notes);

/* Has one of these runs recorded the note with this identifier? */
bool analysis_has_recorded_note(analysis_results *results, const char *ids, const char *id);
