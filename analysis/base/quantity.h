/* Reads values of scenario keys.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <stdbool.h>

/* Parse a value of a scenario file, such as "10 Mbit/s". *unit: the unit to which *value was
 * converted, "" if there is none. False if the text is no number with a known unit. */
bool analysis_quantity(const char *text, double *value, const char **unit);
