/* Finds the unit of a series, and reads its cells in that unit.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/notation.h"
#include "sim/fit/read/series.h"

/* Prepares a new series from its name and role. column_title is the part of the name in which a
 * unit is looked for first. */
void sim_series_choose_unit(sim_throughput *series, const char *column_title,
                            const sim_notation *notation);
/* Reads a cell as bit/s or bytes, or as a plain number if the series has no unit at all.
 * row_unit: the cell of a column of units, or "". SIM_CELL_NO_UNIT and SIM_CELL_ODD_UNIT mean that
 * the cell may hold traffic, but the user must say how much. */
sim_cell_state sim_series_read_cell(sim_throughput *series, sim_notation *notation,
                                    const char *cell, const char *row_unit, double *value);
