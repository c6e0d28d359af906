/* Other ways in which people write units and numbers, and those that are ambiguous.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/units/unit.h"

/* Returns the unit for its symbol or another spelling, such as Gbit/s for "Gbps", or NULL. */
const sim_unit *sim_spelling_unit(sim_dimension dimension, const char *text);
/* Says what is ambiguous about a unit that is not known, or returns NULL. */
const char *sim_spelling_unit_doubt(sim_dimension dimension, const char *text);
/* Says what is ambiguous about a text with a comma between digits (g_free), or returns NULL. */
char *sim_spelling_comma_doubt(const char *text);
/* Replaces characters that editors and web pages insert, such as no-break spaces. g_free. */
char *sim_spelling_plain(const char *text);
