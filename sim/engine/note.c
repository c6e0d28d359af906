/* See note.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/engine/note.h"

GArray *sim_notes_new(void)
{
    return g_array_new(FALSE, FALSE, sizeof(sim_note));
}

void sim_notes_add(GArray *notes, const char *id, const char *subject, double value)
{
    sim_notes_add_detailed(notes, id, subject, value, NULL);
}

void sim_notes_add_detailed(GArray *notes, const char *id, const char *subject, double value,
                            const char *detail)
{
    const sim_note note = {g_intern_string(id), g_intern_string(subject), value,
                           g_intern_string(detail)};
    g_array_append_val(notes, note);
}
