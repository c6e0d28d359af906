/* Lists the columns whose cells could be the names of series.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/source.h"

/* Only the beginning of a large file is examined. */
enum { SIM_MOST_CANDIDATES = 8, SIM_MOST_EXAMINED_ROWS = 200000 };

typedef enum sim_name_kind { SIM_NAME_TEXT, SIM_NAME_NUMBER, SIM_NAME_NONE } sim_name_kind;

typedef struct sim_name_candidate {
    int column;                 /* It is -1 for the labels alone. */
    sim_name_kind kind;
} sim_name_candidate;

/* Can this cell identify a series, such as a gateway or a site? Text and whole numbers can, unless
 * the column's title suggests that it holds traffic. */
sim_name_kind sim_kind_of_name(const sim_column *column, const char *cell);
/* Fills in at most SIM_MOST_CANDIDATES, and returns their number. The first is that of the labels
 * alone, and the others are columns that are read as series so far. */
guint sim_name_candidates(const sim_source *source, sim_name_candidate *candidates);
