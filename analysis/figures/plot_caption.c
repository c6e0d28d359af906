/* See plot_caption.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/figures/plot_caption.h"

#include "analysis/base/advice.h"

enum { CAPTION_INDENT = 12, CAPTION_LINE = 14, CAPTION_GAP = 5 };

/* Joins two texts, either of which may be empty. g_free. */
static char *both_texts(const char *first, const char *second)
{
    return g_strconcat(first, *first && *second ? " " : "", second, NULL);
}

/* The reader of a printed caption cannot follow advice, so it is left out there. g_free. */
static char *caption_warnings(const analysis_plot *p)
{
    g_autofree char *common = p->options->width_in > 0
        ? analysis_without_advice(p->subject->warnings) : g_strdup(p->subject->warnings);
    return both_texts(common, p->warnings->str);
}

char *analysis_plot_caption(const analysis_plot *p)
{
    g_autofree char *warnings = caption_warnings(p);
    g_autofree char *rest = both_texts(warnings, p->notes->str);
    return both_texts(p->subject->caption, rest);
}

/* Appends the labels of a paragraph whose top is `top` pixels below that of the picture. Returns
 * the top of the next paragraph. */
static int put_caption_paragraph(const analysis_plot *p, const char *text, const char *colour,
                                 int top, GPtrArray *labels)
{
    enum { FIRST_TAG = 900 };
    if (!*text)
        return top;
    g_autoptr(GPtrArray) lines = analysis_plot_wrap(p, text, ANALYSIS_SMALL_FONT,
                                                    p->width - 2 * CAPTION_INDENT);
    ANALYSIS_EACH(const char, line, lines) {
        g_autofree char *quoted = analysis_plot_quote(line);
        g_ptr_array_add(labels, g_strdup_printf(
            "set label %u %s at screen %d. / W, screen 1 - %d. / H left font SMALL tc rgb '%s' "
            "noenhanced\n", FIRST_TAG + labels->len, quoted, CAPTION_INDENT,
            top + CAPTION_LINE / 2, colour));
        top += CAPTION_LINE;
    }
    return top + CAPTION_GAP;
}

/* Warnings are a darker paragraph of their own, so that the description does not bury them. */
int analysis_plot_caption_labels(const analysis_plot *p, GPtrArray *labels)
{
    int top = p->height + p->bottom;
    if (p->options->width_in > 0)
        return top;
    g_autofree char *warnings = caption_warnings(p);
    g_autofree char *description = both_texts(p->subject->caption, p->notes->str);
    top = put_caption_paragraph(p, warnings, "#000000", top, labels);
    return put_caption_paragraph(p, description, "#555555", top, labels);
}
