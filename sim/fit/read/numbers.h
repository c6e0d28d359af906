/* Reads numbers with decimal commas, thousands separators and units.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/notation.h"

bool sim_cell_is_empty(const char *cell);
/* Reads a number as it is written. *unit points to the rest of the cell, which may be "". */
sim_cell_state sim_cell_number(sim_notation *notation, const char *cell, double *value,
                               const char **unit);
/* Reads a number and converts it to the base unit. The cell's own unit comes first, then `unit`
 * (that of the column's title, or 0), then the unit that the user has stated. */
sim_cell_state sim_cell_quantity(sim_notation *notation, const char *cell, sim_dimension dimension,
                                 double unit, double *value);
