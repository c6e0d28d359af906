/* A text table of narrow columns with wrapped headings. Columns that do not fit the width continue
 * in a further block. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>

typedef struct analysis_grid analysis_grid;

/* `labels` names the n rows, and must outlive the grid. */
analysis_grid *analysis_grid_new(const char *const *labels, guint n);
void analysis_grid_free(analysis_grid *grid);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(analysis_grid, analysis_grid_free)

/* Adds a column with a cell for each row. The texts are copied. */
void analysis_grid_add(analysis_grid *grid, const char *heading, const char *const *cells);
void analysis_grid_print(const analysis_grid *grid, GString *out);

/* Wraps the heading of a column. *width grows if a word is longer. */
GPtrArray *analysis_heading_lines(const char *heading, int *width);
