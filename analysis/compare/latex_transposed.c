/* Lays out a LaTeX table with a row for each policy, so each latex_row is printed as a column.
 * See latex_private.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <string.h>

#include "analysis/compare/latex_private.h"

/* Widths are in em of \footnotesize. */
enum {
    PAGE_EM = 40,           /* the text of the class `article` */
    PAGE_COLUMN_EM = 29,    /* a column of 3.5 in, as in IEEEtran */
    CAPTION_EM = 30,        /* what a line of the caption holds in its larger font */
    MOST_LABEL_EM = 18,     /* a longer label of a policy is wrapped */
    GAP_EM = 1              /* between two columns */
};

/* Heights are in lines of a tabular. */
enum {
    PAGE_LINES = 32,        /* a page of `article`, less a caption without settings */
    HEADING_LINES = 3
};

/* ---- sizes ---------------------------------------------------------------------------------- */

/* Estimates the width of a label or cell in Computer Modern, which is wider than Times. */
static double latex_width_em(const char *latex)
{
    static const double wide = 0.8, usual = 0.5, narrow = 0.33;
    double width = 0;
    for (const char *c = latex; *c; c++) {
        if (*c == '\\') {                           /* a symbol, or an escaped character */
            c += MAX(strspn(c + 1, G_CSET_a_2_z G_CSET_A_2_Z), 1);
            width += wide;
        } else if (g_str_has_prefix(c, "_{")) {     /* It stands below a superscript. */
            c += strcspn(c, "}") - 1;
            width += narrow;
        } else if (g_ascii_isupper(*c) || strchr("mw+=<>", *c)) {
            width += wide;
        } else if (strchr(" .,:-fijl", *c)) {
            width += narrow;
        } else if (!strchr("${}^", *c)) {
            width += usual;
        }
    }
    return width;
}

/* The width of a \parbox for this text: `wanted`, or more if one of its words needs that. */
static double parbox_width_em(const char *latex, double wanted)
{
    static const double margin = 1.1;       /* for the error of the estimate */
    double width = wanted;
    g_auto(GStrv) words = g_strsplit(latex, " ", -1);
    for (char **word = words; *word; word++)
        width = fmax(width, margin * latex_width_em(*word));
    return width;
}

/* The first cell of a policy's row. */
typedef struct policy_cell {
    const char *text;           /* interned */
    double width_em;
    guint lines;
} policy_cell;

static policy_cell policy_cell_of(const analysis_comparison *c, guint policy)
{
    const char *label = analysis_policy_label(c, policy);
    /* The \\ of the row above would take [ or * for its argument. */
    g_autoptr(GString) text = g_string_new(*label == '[' || *label == '*' ? "{}" : "");
    analysis_latex_text(text, label);
    const double natural = latex_width_em(text->str);
    if (natural <= MOST_LABEL_EM)
        return (policy_cell){g_intern_string(text->str), natural, 1};
    const double width = parbox_width_em(text->str, MOST_LABEL_EM);
    /* Lines break only between words, which may cost one more. */
    const guint lines = (guint)ceil(natural / width) + 1;
    return (policy_cell){analysis_print("\\parbox[t]{%.1fem}{\\raggedright %s\\strut}", width,
                                        text->str), width, lines};
}

/* The heading is wrapped, so that the cells usually decide. */
static double metric_width_em(const latex_row *metric)
{
    double width = parbox_width_em(metric->heading,
                                   latex_width_em(metric->heading) / HEADING_LINES);
    ANALYSIS_EACH_IN(const latex_cell, cell, metric->cells)
        width = fmax(width, latex_width_em(cell->text));
    return width;
}

/* The lines that a policy's settings add to the caption. */
static double caption_lines_of(const analysis_comparison *c, guint policy)
{
    g_autoptr(GString) sentence = g_string_new(NULL);
    analysis_latex_settings(c, policy, sentence);
    return latex_width_em(sentence->str) / CAPTION_EM;
}

/* How many tabulars fit in a float with the baseline and policies from..to-1? It may be 0. */
static guint tabulars_per_float(const analysis_comparison *c, guint from, guint to)
{
    double room = PAGE_LINES, tabular = HEADING_LINES;
    for (guint p = 0; p < to; p = next_shown_policy(p, from)) {
        room -= caption_lines_of(c, p);
        tabular += policy_cell_of(c, p).lines;
    }
    return (guint)fmax(room / tabular, 0);
}

/* ---- tabulars ------------------------------------------------------------------------------- */

/* Metrics that stand side by side. */
typedef struct metric_group {
    GPtrArray *metrics;         /* latex_row, borrowed */
    double width_em;            /* of their tabular, with the policies' labels */
} metric_group;

static void clear_metric_group(gpointer group)
{
    g_ptr_array_unref(((metric_group *)group)->metrics);
}

static metric_group *add_metric_group(GArray *groups, double labels_em)
{
    const metric_group group = {g_ptr_array_new(), labels_em + GAP_EM};
    g_array_append_val(groups, group);
    return &g_array_index(groups, metric_group, groups->len - 1);
}

/* Divides the metrics into groups that fit across a page. Returns at least one metric_group. */
static GArray *metric_groups_of(const latex_table *t)
{
    double labels_em = 0;
    for (guint p = 0; p < t->c->n_policies; p++)
        labels_em = fmax(labels_em, policy_cell_of(t->c, p).width_em);
    GArray *groups = g_array_new(FALSE, FALSE, sizeof(metric_group));
    g_array_set_clear_func(groups, clear_metric_group);
    metric_group *last = add_metric_group(groups, labels_em);
    ANALYSIS_EACH(latex_row, metric, t->rows) {
        const double width = metric_width_em(metric) + GAP_EM;
        if (last->metrics->len > 0 && last->width_em + width > PAGE_EM)
            last = add_metric_group(groups, labels_em);
        g_ptr_array_add(last->metrics, metric);
        last->width_em += width;
    }
    return groups;
}

static void put_transposed_tabular(const latex_table *t, const GPtrArray *metrics, GString *out)
{
    g_string_append(out, "  \\begin{tabular}{l");
    for (guint i = 0; i < metrics->len; i++)
        g_string_append_c(out, 'r');
    g_string_append(out, "}\n    \\toprule\n   ");
    ANALYSIS_EACH(const latex_row, metric, metrics)
        g_string_append_printf(out, " & \\parbox[b]{%.1fem}{\\raggedleft\\strut %s}",
                               metric_width_em(metric), metric->heading);
    g_string_append(out, " \\\\\n    \\midrule\n");
    for (guint p = 0; p < t->to; p = next_shown_policy(p, t->from)) {
        g_string_append_printf(out, "    %s", policy_cell_of(t->c, p).text);
        ANALYSIS_EACH(const latex_row, metric, metrics)
            g_string_append_printf(out, " & %s", g_array_index(metric->cells, latex_cell, p).text);
        g_string_append(out, " \\\\\n");
    }
    g_string_append(out, "    \\bottomrule\n  \\end{tabular}\n");
}

/* ---- floats --------------------------------------------------------------------------------- */

/* Writes a float with a tabular for each of n groups, one below the other. */
static void put_transposed_float(const latex_table *t, const metric_group *groups, guint n,
                                 guint part, GString *out)
{
    latex_float form = {.part = part};
    g_autoptr(GPtrArray) shown = g_ptr_array_new();
    g_autoptr(GString) tabulars = g_string_new(NULL);
    for (guint i = 0; i < n; i++) {
        if (i > 0)
            g_string_append(tabulars, "  \\par\\medskip\n");
        put_transposed_tabular(t, groups[i].metrics, tabulars);
        g_ptr_array_extend(shown, groups[i].metrics, NULL, NULL);
        form.is_wide |= groups[i].width_em > PAGE_COLUMN_EM;
    }
    /* The caption explains only the marks of this float. */
    latex_table piece = *t;
    piece.rows = shown;
    analysis_latex_float(&piece, form, tabulars->str, out);
}

/* The end of the policies that share their floats with policy `from`. */
static guint end_of_policy_rows(const analysis_comparison *c, guint from)
{
    guint to = MIN(from + 1, c->n_policies);
    while (to < c->n_policies && tabulars_per_float(c, from, to + 1) > 0)
        to++;
    return to;
}

/* LaTeX cuts off a float that is longer than the page. So a float gets as many policies as fit, and
 * then as many groups of metrics. */
void analysis_latex_transposed(const latex_table *t, GString *out)
{
    g_autoptr(GArray) groups = metric_groups_of(t);
    guint part = 0;
    latex_table piece = *t;
    piece.to = 1;
    do {
        piece.from = piece.to;
        piece.to = end_of_policy_rows(t->c, piece.from);
        const guint most = MAX(tabulars_per_float(t->c, piece.from, piece.to), 1);
        for (guint first = 0; first < groups->len; first += most)
            put_transposed_float(&piece, &g_array_index(groups, metric_group, first),
                                 MIN(most, groups->len - first), part++, out);
    } while (piece.to < t->c->n_policies);
}
