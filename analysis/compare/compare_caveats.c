/* Turns the notes of a comparison into the caveats of a typeset table, whose reader cannot follow
 * advice. Every sentence is kept unless it is known to be advice, so that a new note cannot be
 * missing. See compare_private.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include <string.h>

#include "analysis/compare/compare_private.h"

bool analysis_note_is_of_selection(const char *note)
{
    return g_regex_match_simple("^(excluded: runs? [0-9]|run [0-9]+ )", note, G_REGEX_RAW, 0);
}

/* Returns what a sentence states, without the parts that address the user. g_free.
 *
 * Advice is a clause that opens with an imperative, with the purpose or condition of one ("To ...",
 * "If ..."), or with a command or table to consult. It begins a sentence, or follows a colon or a
 * semicolon, and it lasts to the end of the sentence. A note itself begins in lower case, and
 * always with its finding. A bracket such as "(name = hybrid of [policy])" only tells the user
 * which key to edit. */
static char *finding_of(const char *sentence)
{
    static const char for_user[] =
        "(?:^(?![a-z])|[:;] )(?i:to|for|if|unless|set|run|use|see|try|give|raise|lower|lengthen"
        "|change|compare|repeat|remove|spread|divide|correct|table|`mip6sim|`compare) .*"
        "| \\([^()]* of \\[[^()]*\\]\\)";
    g_auto(GStrv) parts = g_regex_split_simple(for_user, sentence,
                                               G_REGEX_RAW | G_REGEX_DOTALL, 0);
    return g_strjoinv("", parts);
}

/* The findings in the sentences of a text, each without its full stop. */
static GPtrArray *statements_of(const char *text)
{
    GPtrArray *statements = g_ptr_array_new_with_free_func(g_free);
    g_auto(GStrv) sentences = g_regex_split_simple("\\.(?: (?=[A-Z`])|$)", text, G_REGEX_RAW, 0);
    for (char **s = sentences; *s; s++) {
        g_autofree char *finding = finding_of(*s);
        if (*finding)
            g_ptr_array_add(statements, g_steal_pointer(&finding));
    }
    return statements;
}

char *analysis_without_advice(const char *sentences)
{
    GString *out = g_string_new(NULL);
    g_autoptr(GPtrArray) statements = statements_of(sentences);
    ANALYSIS_EACH(const char, statement, statements)
        analysis_append_note(out, statement);
    return g_string_free(out, FALSE);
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
    g_autoptr(GPtrArray) told = statements_of(c->unreliable->str);
    g_ptr_array_add(told, g_strdup("the results are unreliable: "));    /* the caption has all */
    if (c->fluid)
        g_ptr_array_add(told, g_strdup(c->fluid));
    if (c->sample)
        g_ptr_array_add(told, g_strdup(c->sample));
    GString *out = g_string_new(NULL);
    ANALYSIS_EACH(const char, note, c->notes) {
        g_autoptr(GPtrArray) statements = statements_of(note);
        ANALYSIS_EACH(const char, statement, statements)
            if (!analysis_note_is_of_selection(note) && !repeats_any(statement, told))
                analysis_append_note(out, statement);
    }
    return g_string_free(out, FALSE);
}
