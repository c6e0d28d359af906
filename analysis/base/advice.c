/* See advice.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/advice.h"

#include "analysis/base/each.h"
#include "analysis/base/format.h"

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

GPtrArray *analysis_statements_of(const char *text)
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
    g_autoptr(GPtrArray) statements = analysis_statements_of(sentences);
    ANALYSIS_EACH(const char, statement, statements)
        analysis_append_note(out, statement);
    return g_string_free(out, FALSE);
}
