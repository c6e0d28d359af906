/* See grid.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/grid.h"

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

static void add_heading_word(const grid_column *column, const char *word)
{
    GPtrArray *lines = column->lines;
    const char *last = lines->len > 0 ? lines->pdata[lines->len - 1] : NULL;
    if (!last || text_width(last) + 1 + text_width(word) > column->width) {
        g_ptr_array_add(lines, g_strdup(word));
        return;
    }
    char *longer = g_strconcat(last, " ", word, NULL);
    g_ptr_array_remove_index(lines, lines->len - 1);
    g_ptr_array_add(lines, longer);
}

void analysis_grid_add(analysis_grid *grid, const char *heading, const char *const *cells)
{
    grid_column column = {g_ptr_array_new_with_free_func(g_free), LEAST_WIDTH};
    g_auto(GStrv) words = g_strsplit(heading, " ", -1);
    for (char **word = words; *word; word++)
        column.width = MAX(column.width, text_width(*word));
    for (guint i = 0; i < grid->n_rows; i++)
        column.width = MAX(column.width, text_width(cells[i]));
    for (char **word = words; *word; word++)
        add_heading_word(&column, *word);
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
