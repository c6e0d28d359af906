/* Units of measured values, as monitoring tools and people write them.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

typedef enum sim_dimension {
    SIM_DIMENSION_TIME,         /* in seconds */
    SIM_DIMENSION_VOLUME,       /* in bytes */
    SIM_DIMENSION_RATE,         /* in bit/s */
    SIM_DIMENSIONS
} sim_dimension;

/* The size of a unit, such as 1e6 for "Mb/s". It is 0 for a unit of another dimension, an unknown
 * one, and one that may mean bits or bytes, such as "mb/s". */
double sim_unit_size(const char *unit, sim_dimension dimension);
/* The size of the unit that a column's title names, as in "Madrid (Gbit/s)" or "duration_s", or 0.
 * *rest, unless it is NULL, gets the title without the unit; g_free. */
double sim_unit_in_title(const char *title, sim_dimension dimension, char **rest);
