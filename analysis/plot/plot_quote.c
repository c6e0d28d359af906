/* Strings for gnuplot. See plot_draw.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include <string.h>

#include "analysis/plot/plot_draw.h"

#define ZERO_WIDTH_SPACE "\u200b"

/* Returns the literal from which gnuplot reads exactly these bytes. Single quotes are the more
 * legible form, but gnuplot misreads the doubled apostrophes that they need in some places, such as
 * at the start of a string. Between double quotes, any byte can be written in octal. */
static char *gnuplot_literal(const char *bytes)
{
    const bool is_utf8 = g_utf8_validate(bytes, -1, NULL);
    bool is_plain = is_utf8;
    for (const char *c = bytes; *c; c++)
        is_plain = is_plain && *c != '\'' && !g_ascii_iscntrl(*c);
    if (is_plain)
        return g_strconcat("'", bytes, "'", NULL);
    GString *out = g_string_new("\"");
    bool is_octal = false;
    for (const char *c = bytes; *c; c++) {
        /* gnuplot would read a digit after an octal escape as part of it. */
        is_octal = strchr("\"\\`", *c) || g_ascii_iscntrl(*c) || (!is_utf8 && (guchar)*c > 127) ||
                   (is_octal && g_ascii_isdigit(*c));
        g_string_append_printf(out, is_octal ? "\\%03o" : "%c", (guchar)*c);
    }
    return g_string_free(g_string_append_c(out, '"'), FALSE);
}

char *analysis_plot_one_line(const char *text)
{
    char *valid = g_utf8_make_valid(text ? text : "", -1);
    for (char *c = valid; *c; c++)
        if (g_ascii_iscntrl(*c))
            *c = ' ';
    return valid;
}

/* Even without enhanced text, an SVG takes &#x41; for a letter, as gnuplot 6 does \U+0041. An
 * invisible character breaks these sequences up. */
char *analysis_plot_quote(const char *text)
{
    g_autofree char *line = analysis_plot_one_line(text);
    g_autoptr(GString) shown = g_string_new(line);
    g_string_replace(shown, "&#", "&" ZERO_WIDTH_SPACE "#", 0);
    g_string_replace(shown, "\\U+", "\\" ZERO_WIDTH_SPACE "U+", 0);
    return gnuplot_literal(shown->str);
}

char *analysis_plot_quote_tic(const char *text)
{
    g_autoptr(GString) format = g_string_new(text);
    g_string_replace(format, "%", "%%", 0);
    return analysis_plot_quote(format->str);
}

/* gnuplot takes a name that begins with <, | or $ for a command or a datablock. */
char *analysis_plot_file(const char *name)
{
    g_autofree char *path = g_strconcat("./", name, NULL);
    return gnuplot_literal(path);
}
