/* The units of measurement files. Monitoring tools write some that a scenario refuses as ambiguous
 * (KB, MB/s), since a person who types them may mean something else.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/units/unit.h"

/* Returns the size of a unit of time, volume or rate in the base unit, such as 1e6 for "Mb/s". A
 * rate may refer to any time ("MB/h", "B/5min"), and a volume to its sample ("Mbit/sample").
 * The result is 0 for a unit of another dimension, an unknown one, and one that may mean bits or
 * bytes, such as "mb/s" in a title that was converted to lower case. */
double sim_measured_unit_size(const char *text, sim_dimension dimension);
/* Reads a unit that a user states for a file: those above, and all spellings that a scenario
 * accepts. Returns its size and sets *dimension, or returns 0. */
double sim_measured_unit_stated(const char *text, sim_dimension *dimension);
