/* Legends. Each entry is placed on its own, because gnuplot's layout of a key guesses the width of
 * text and cannot wrap it. See plot_layout.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/plot/plot_draw.h"

/* In pixels. CHARACTER and TEXT_GAP are upper bounds, because gnuplot scales them by its
 * estimate of a character's width, which depends on the format. */
enum { CHARACTER = 11, TEXT_GAP = 12, COLUMN_GAP = 4, ROW_GAP = 2, ROOM_BELOW = 6 };

/* The labels for the further lines of a wrapped entry get gnuplot tags from this number on. */
enum { FIRST_TAG = 1500 };

/* Place an entry whose sample ends at x, and return its height. tag: the next free one. */
static int place_key_entry(analysis_plot *p, const char *label, int x, int length, int *tag)
{
    g_autoptr(GPtrArray) lines = analysis_plot_wrap(p, label, ANALYSIS_NORMAL_FONT, length);
    for (guint i = 0; i < lines->len; i++) {
        g_autofree char *text = analysis_plot_quote(lines->pdata[i]);
        g_autofree char *place = g_strdup_printf("at screen %d. / W, screen 1 - %d. / H", x,
                                                 p->top + ANALYSIS_LINE * (2 * (int)i + 1) / 2);
        if (i == 0)
            g_ptr_array_add(p->titles, g_strdup_printf("title %s %s noenhanced", text, place));
        else        /* The text of a title begins one character after its place. */
            g_string_append_printf(p->texts, "set label %d %s noenhanced %s left offset 1,0\n",
                                   (*tag)++, text, place);
    }
    return ANALYSIS_LINE * (int)lines->len + ROW_GAP;
}

/* samplen: the length of a sample in characters. Only dashes need a long one. */
static void place_legend(analysis_plot *p, char *const *labels, int n, int samplen)
{
    const int sample = CHARACTER * (samplen + 1);
    const int room = p->width - ANALYSIS_MARGIN;
    int longest = 0, tag = FIRST_TAG;
    for (int i = 0; i < n; i++)
        longest = MAX(longest, analysis_plot_text_width(p, labels[i], ANALYSIS_NORMAL_FONT));
    const int column = MIN(sample + TEXT_GAP + longest + COLUMN_GAP, room);
    const int columns = CLAMP(room / column, 1, MAX(n, 1));
    const int left = MIN(p->left, p->width - columns * column);
    /* gnuplot's own patterns 4 and 5 differ only beyond the length of a sample. */
    analysis_plot_add(p, "set dashtype 4 (10, 5, 3, 5); set dashtype 5 (22, 5)");
    analysis_plot_add(p, "set key at screen %d. / W, screen 1 - %d. / H top left horizontal "
                         "maxcols %d Left reverse samplen %d", left, p->top, columns, samplen);
    for (int first = 0; first < n; first += columns) {
        int height = 0;
        for (int i = first; i < MIN(first + columns, n); i++) {
            const int own = place_key_entry(p, labels[i], left + (i - first) * column + sample,
                                            column - sample - TEXT_GAP - COLUMN_GAP, &tag);
            height = MAX(height, own);
        }
        p->top += height;
    }
    p->top += ROOM_BELOW;
}

void analysis_plot_legend(analysis_plot *p, char *const *labels, int n)
{
    place_legend(p, labels, n, 3);
}

const char *analysis_plot_title(const analysis_plot *p, guint i)
{
    g_assert(i < p->titles->len);
    return p->titles->pdata[i];
}

void analysis_plot_legend_panel(analysis_plot *p, char *const *labels, const char *const *styles,
                                int n)
{
    place_legend(p, labels, n, 1);
    analysis_plot_panel(p, 1, p->width - 1, 0, p->top);
    p->panel_pixels = 0;        /* a legend does not stretch */
    analysis_plot_add(p, "unset border; unset xtics; unset ytics");
    g_string_append(p->script, "plot [0:1] [0:1] ");
    for (int i = 0; i < n; i++)
        g_string_append_printf(p->script, "2 with %s %s%s", styles[i],
                               analysis_plot_title(p, (guint)i), i + 1 < n ? ", \\\n     " : "\n");
    analysis_plot_add(p, "unset key; set border 3");
    analysis_plot_add(p, ANALYSIS_PLOT_TICS);
}
