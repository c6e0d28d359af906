/* Lays out a LaTeX table with a column for each policy. See latex_private.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <string.h>

#include "analysis/compare/latex_private.h"

/* Estimated widths in characters, without the labels, which take about 24. They are the room in a
 * column of 3.5 in, and across a page of the class `article` in \footnotesize and \scriptsize. */
enum { COLUMN_ROOM = 36, PAGE_ROOM = 60, SMALL_PAGE_ROOM = 74 };

/* The estimated width of the columns of the baseline and of policies from..to-1. */
static size_t columns_width(const analysis_comparison *c, guint from, guint to)
{
    enum { VALUE = 6, INTERVAL = 15, GAP = 3 };
    size_t value = c->pairs->len >= analysis_fewest_runs(c->level) ? INTERVAL : VALUE, width = 0;
    for (guint p = 0; p < to; p = next_shown_policy(p, from))
        width += MAX(strlen(analysis_policy_label(c, p)), value) + GAP;
    return width;
}

bool analysis_latex_splits_policies(const analysis_comparison *c)
{
    return c->n_policies > 2 && columns_width(c, 1, c->n_policies) > SMALL_PAGE_ROOM;
}

static void put_latex_tabular(const latex_table *t, GString *out)
{
    const analysis_comparison *c = t->c;
    g_string_append(out, "  \\begin{tabular}{l");
    for (guint p = 0; p < t->to; p = next_shown_policy(p, t->from))
        g_string_append_c(out, 'r');
    g_string_append_printf(out, "}\n    \\toprule\n    %.1s", t->corner);
    out->str[out->len - 1] = g_ascii_toupper(out->str[out->len - 1]);
    analysis_latex_text(out, t->corner + (*t->corner != '\0'));
    for (guint p = 0; p < t->to; p = next_shown_policy(p, t->from)) {
        g_string_append(out, " & ");
        analysis_latex_text(out, analysis_policy_label(c, p));
    }
    g_string_append(out, " \\\\\n    \\midrule\n");
    ANALYSIS_EACH(const latex_row, row, t->rows) {
        g_string_append_printf(out, "    %s%s", row->is_indented ? "\\quad " : "", row->label->str);
        for (guint p = 0; p < MIN(t->to, row->cells->len); p = next_shown_policy(p, t->from))
            g_string_append_printf(out, " & %s", g_array_index(row->cells, latex_cell, p).text);
        g_string_append(out, " \\\\\n");
    }
    g_string_append(out, "    \\bottomrule\n  \\end{tabular}\n");
}

static void put_latex_float(const latex_table *t, guint part, GString *out)
{
    const size_t width = columns_width(t->c, t->from, t->to);
    const latex_float form = {part, .is_wide = width > COLUMN_ROOM, .is_tight = width > PAGE_ROOM};
    g_autoptr(GString) tabular = g_string_new(NULL);
    put_latex_tabular(t, tabular);
    analysis_latex_float(t, form, tabular->str, out);
}

/* The end of the float that begins with row `first`. Indented rows stay with the row above them,
 * unless they fill a float by themselves. */
static guint end_of_float(latex_row *const *rows, guint n, guint first)
{
    enum { MOST_ROWS = 22 };    /* what fits a page */
    if (n - first <= MOST_ROWS)
        return n;
    guint end = first + MOST_ROWS;
    while (end > first && rows[end]->is_indented)
        end--;
    return end > first ? end : first + MOST_ROWS;
}

/* Write the rows as one float, or as several if the policies do not fit across a page. */
static void put_latex_columns(const latex_table *t, const GPtrArray *rows, guint *part,
                              GString *out)
{
    latex_table piece = *t;
    piece.rows = rows;
    piece.to = 1;
    do {
        piece.from = piece.to;
        piece.to = MIN(piece.from + 1, t->c->n_policies);
        while (piece.to < t->c->n_policies &&
               columns_width(t->c, piece.from, piece.to + 1) <= SMALL_PAGE_ROOM)
            piece.to++;
        put_latex_float(&piece, (*part)++, out);
    } while (piece.to < t->c->n_policies);
}

/* LaTeX cuts off a float that is longer than the page, so a long table becomes several. */
void analysis_latex_columns(const latex_table *t, GString *out)
{
    latex_row *const *rows = (latex_row *const *)t->rows->pdata;
    const guint n = t->rows->len;
    guint next = 0, part = 0, heading = 0;
    do {
        g_autoptr(GPtrArray) own = g_ptr_array_new();
        if (next > 0 && rows[next]->is_indented)
            g_ptr_array_add(own, rows[heading]);
        for (const guint end = end_of_float(rows, n, next); next < end; next++) {
            heading = rows[next]->is_indented ? heading : next;
            g_ptr_array_add(own, rows[next]);
        }
        put_latex_columns(t, own, &part, out);
    } while (next < n);
}
