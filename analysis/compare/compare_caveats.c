/* Turns the notes of a comparison into the caveats of a typeset table, whose reader cannot follow
 * advice. Every sentence is kept unless it is known to be advice, so that a new note cannot be
 * missing. See compare_private.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include <string.h>

#include "analysis/base/advice.h"
#include "analysis/compare/compare_private.h"

bool analysis_note_is_of_selection(const char *note)
{
    return g_regex_match_simple("^(excluded: runs? [0-9]|run [0-9]+ )", note, G_REGEX_RAW, 0);
}

/* The first letter is skipped, since notes begin in lower case. */
static bool repeats_any(const char *statement, const GPtrArray *told)
{
    ANALYSIS_EACH(const char, earlier, told)
        if (strstr(statement, earlier + 1))
            return true;
    return false;
}

char *analysis_compare_caveats(const analysis_comparison *c)
{
    g_autoptr(GPtrArray) told = analysis_statements_of(c->unreliable->str);
    g_ptr_array_add(told, g_strdup("the results are unreliable: "));    /* the caption has all */
    if (c->fluid)
        g_ptr_array_add(told, g_strdup(c->fluid));
    if (c->sample)
        g_ptr_array_add(told, g_strdup(c->sample));
    GString *out = g_string_new(NULL);
    ANALYSIS_EACH(const char, note, c->notes) {
        g_autoptr(GPtrArray) statements = analysis_statements_of(note);
        ANALYSIS_EACH(const char, statement, statements)
            if (!analysis_note_is_of_selection(note) && !repeats_any(statement, told))
                analysis_append_note(out, statement);
    }
    return g_string_free(out, FALSE);
}
