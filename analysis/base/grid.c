/* See grid.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/grid.h"

#include <string.h>

#include "analysis/base/format.h"

enum { GAP = 2, LEAST_WIDTH = 8 };

typedef struct grid_column {
    GPtrArray *lines;           /* the lines of the heading, followed by the cells */
    int width;                  /* without the gap before the column */
} grid_column;

struct analysis_grid {
    const char *const *labels;
    guint n_rows;
    int label_width;
    GArray *columns;            /* grid_column */
};

static int text_width(const char *text)
{
    return (int)g_utf8_strlen(text, -1);
}

static void grid_column_clear(gpointer column)
{
    g_ptr_array_unref(((grid_column *)column)->lines);
}

analysis_grid *analysis_grid_new(const char *const *labels, guint n)
{
    analysis_grid *grid = g_new(analysis_grid, 1);
    *grid = (analysis_grid){labels, n, 0, g_array_new(FALSE, FALSE, sizeof(grid_column))};
    g_array_set_clear_func(grid->columns, grid_column_clear);
    for (guint i = 0; i < n; i++)
        grid->label_width = MAX(grid->label_width, text_width(labels[i]));
    return grid;
}

void analysis_grid_free(analysis_grid *grid)
{
    g_array_unref(grid->columns);
    g_free(grid);
}

/* The end of the word at `text`. The dot in the name of a key ends a word too. */
static const char *heading_word_end(const char *text)
{
    text += strspn(text, " ");
    text += strcspn(text, " .");
    return *text == '.' ? text + 1 : text;
}

GPtrArray *analysis_heading_lines(const char *heading, int *width)
{
    for (const char *word = heading; *word; word = heading_word_end(word)) {
        word += strspn(word, " ");
        *width = MAX(*width, (int)g_utf8_strlen(word, heading_word_end(word) - word));
    }
    GPtrArray *lines = g_ptr_array_new_with_free_func(g_free);
    for (const char *line = heading; *line;) {
        const char *end = heading_word_end(line);
        while (*end && g_utf8_strlen(line, heading_word_end(end) - line) <= *width)
            end = heading_word_end(end);
        g_ptr_array_add(lines, g_strndup(line, (gsize)(end - line)));
        line = end + strspn(end, " ");
    }
    return lines;
}

void analysis_grid_add(analysis_grid *grid, const char *heading, const char *const *cells)
{
    grid_column column = {.width = LEAST_WIDTH};
    for (guint i = 0; i < grid->n_rows; i++)
        column.width = MAX(column.width, text_width(cells[i]));
    column.lines = analysis_heading_lines(heading, &column.width);
    for (guint i = 0; i < grid->n_rows; i++)
        g_ptr_array_add(column.lines, g_strdup(cells[i]));
    g_array_append_val(grid->columns, column);
}

/* Lines are counted from the bottom, so that short headings end just above their cells. */
static void put_grid_block(const analysis_grid *grid, const grid_column *columns, guint n,
                           GString *out)
{
    guint height = 0;
    for (guint k = 0; k < n; k++)
        height = MAX(height, columns[k].lines->len);
    for (guint left = height; left > 0; left--) {
        const char *label = left <= grid->n_rows ? grid->labels[grid->n_rows - left] : "";
        g_string_append_printf(out, "%s%*s", label, grid->label_width - text_width(label), "");
        for (guint k = 0; k < n; k++) {
            const GPtrArray *lines = columns[k].lines;
            analysis_format_right(out, left <= lines->len ? lines->pdata[lines->len - left] : "",
                                  GAP + columns[k].width);
        }
        while (g_str_has_suffix(out->str, " "))
            g_string_truncate(out, out->len - 1);
        g_string_append_c(out, '\n');
    }
}

void analysis_grid_print(const analysis_grid *grid, GString *out)
{
    const grid_column *columns = (const grid_column *)(const void *)grid->columns->data;
    for (guint from = 0, to; from < grid->columns->len; from = to) {
        int width = grid->label_width;
        for (to = from; to < grid->columns->len; to++) {
            width += GAP + columns[to].width;
            if (to > from && width > ANALYSIS_WIDTH)
                break;
        }
        g_string_append(out, from > 0 ? "\n" : "");
        put_grid_block(grid, columns + from, to - from, out);
    }
}
