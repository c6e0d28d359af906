/* Reads and prints a number with its unit, where a double is exact enough.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/units/unit.h"

/* Reads a text such as "10 Mbps", with a unit of any dimension in any spelling that a scenario
 * accepts. *number is as written, and *unit is NULL for a plain number. Returns false for other
 * texts. */
bool sim_quantity_read(const char *text, double *number, const sim_unit **unit);

/* Prints a rate with four significant digits. The text is kept until the program ends. */
const char *sim_rate_text(double bps);
