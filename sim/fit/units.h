/* Units of measured values, as monitoring tools and people write them.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/units/measured.h"

/* The size of the unit that a column's title names, as in "Madrid (Gbit/s)" or "duration_s", or 0.
 * *rest, unless it is NULL, gets the title without the unit; g_free. */
double sim_unit_in_title(const char *title, sim_dimension dimension, char **rest);
