/* Lays out the table that shows what was made of each column and series.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/texts.h"

/* Returns the table (g_free). If there are many rows, similar ones are summarised. */
char *sim_column_table(const sim_fit_texts *texts);
