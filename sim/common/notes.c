/* See notes.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/common/notes.h"

#include <stdio.h>

#include "analysis/notes/print.h"
#include "sim/common/say.h"

analysis_note *sim_note_merge(const sim_note *note, const char *policy, GPtrArray *list)
{
    analysis_note *merged = analysis_notes_add(list, note->id, note->subject, note->value, policy);
    if (!merged->detail)
        merged->detail = note->detail;
    return merged;
}

void sim_notes_store(const GArray *notes, sim_sink *sink)
{
    ANALYSIS_EACH_IN(const sim_note, note, notes) {
        const sim_row_run_note row = {note->id, note->subject, note->value, note->detail};
        sim_put(sink, run_note, &row);
        g_autoptr(GPtrArray) list = analysis_notes_new();
        sim_put(sink, note, &(sim_row_note){analysis_note_text(sim_note_merge(note, NULL, list))});
    }
}

void sim_cli_tell_notes(const GPtrArray *notes, bool details)
{
    g_autoptr(GString) lines = g_string_new(NULL);
    analysis_notes_announce(notes, details, lines);
    g_autofree char *clean = sim_cli_clean(lines->str, "\n");
    fputs(clean, stderr);
}

void sim_cli_tell_note(const char *id, const char *subject, double value)
{
    g_autoptr(GPtrArray) notes = analysis_notes_new();
    analysis_notes_add(notes, id, subject, value, NULL);
    sim_cli_tell_notes(notes, true);
}
