/* Shared by the files that write LaTeX tables. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/compare/compare_private.h"

#define BETTER "$\\bullet$"
#define WORSE "$\\circ$"
#define DIFFERENT "$\\neq$"
#define WITHHELD "$\\dagger$"
#define UNDECIDED "$^{?}$"
#define FULL "$^{\\mathrm{F}}$"
#define BOUND "$\\geq$"

/* What a cell has that the caption must explain. */
typedef enum latex_mark {
    HAS_INTERVAL = 1 << 0, HAS_UNDECIDED = 1 << 1, HAS_BOUND = 1 << 2, HAS_FULL = 1 << 3,
    HAS_GAPS = 1 << 4, HAS_NO_VALUE = 1 << 5, HAS_WITHHELD = 1 << 6, HAS_DIFFERENT = 1 << 7
} latex_mark;

typedef struct latex_cell {
    const char *text;           /* interned */
    unsigned marks;             /* latex_mark */
} latex_cell;

typedef struct latex_row {
    GString *label;
    const char *heading;        /* the label in full, for a transposed table; interned */
    bool is_indented;           /* it belongs to the row above */
    GArray *cells;              /* latex_cell by policy; empty in a heading */
} latex_row;

/* What a table shows: one comparison, or those of a sweep. */
typedef struct latex_table {
    const analysis_comparison *c;   /* the first comparison */
    const char *pairs;              /* their number: "20" */
    const char *by;                 /* ", by offered load", or "" */
    const char *corner;             /* heading of the first column */
    const GPtrArray *rows;          /* latex_row */
    GPtrArray *reasons;             /* why the cells with WITHHELD have no verdict */
    const GPtrArray *untested;      /* the words of the metrics that have a row but no test */
    guint from, to;                 /* a float has the baseline and policies from..to-1 */
} latex_table;

/* A float shows the baseline, which is policy 0, and then the policies that begin at `from`. */
static inline guint next_shown_policy(guint policy, guint from)
{
    return policy == 0 ? from : policy + 1;
}

/* ---- latex_text.c --------------------------------------------------------------------------- */

/* Append text with LaTeX's special characters escaped. Words in backquotes become \texttt, and
 * Greek letters become mathematical symbols. */
void analysis_latex_text(GString *out, const char *text);

/* ---- latex_float.c -------------------------------------------------------------------------- */

/* The comments that precede the first float of a table: its origin and its notes. */
void analysis_latex_comments(const latex_table *t, GString *out);
/* Appends the sentence of the caption on a policy's analysis_hidden_settings, if it has any. */
void analysis_latex_settings(const analysis_comparison *c, guint policy, GString *out);

/* How a float is set on the page. */
typedef struct latex_float {
    guint part;                 /* counts the floats of a table from 0 */
    bool is_wide;               /* it goes across both columns of a page */
    bool is_tight;              /* it has a smaller font, and narrower gaps between columns */
} latex_float;

/* Writes a float with caption and label around `tabulars`, which is LaTeX. A float may be quoted
 * by itself, so each has the whole caption. */
void analysis_latex_float(const latex_table *t, latex_float form, const char *tabulars,
                          GString *out);

/* ---- layouts -------------------------------------------------------------------------------- */

/* Writes the table with a column for each policy. */
void analysis_latex_columns(const latex_table *t, GString *out);
/* Writes it with a row for each policy. The table must be that of a single comparison. */
void analysis_latex_transposed(const latex_table *t, GString *out);
