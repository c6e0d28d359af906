/* Text tables. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"
#include "analysis/stats/stats.h"

typedef struct sim_text_table sim_text_table;

/* The first `left` columns are aligned to the left, the others to the right. */
sim_text_table *sim_text_table_new(guint left);
void sim_text_table_free(sim_text_table *table);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(sim_text_table, sim_text_table_free)

/* Append a cell to the last row, and take ownership of the text. The first row has the headings. */
void sim_text_table_add(sim_text_table *table, char *text);
void sim_text_table_next_row(sim_text_table *table);
/* Append a row that has only this text, which spans all columns. Takes ownership of the text. */
void sim_text_table_add_title(sim_text_table *table, char *text);
/* If standard output is a terminal, use its width, and spread long headings over several lines so
 * that more columns fit. Call it after all rows. */
void sim_text_table_fit_terminal(sim_text_table *table);

/* If the columns do not fit the width, print several blocks, each with the left columns. */
void sim_text_table_print(const sim_text_table *table, GString *out);

/* Append the number of runs and the mean of each metric (NULL at the end), or their headings. */
void sim_point_headings(sim_text_table *table, const char *const *metrics);
void sim_point_cells(sim_text_table *table, analysis_results *results, const GArray *run_ids,
                     const char *const *metrics);
