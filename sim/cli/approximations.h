/* `mip6sim list approximations`: prints the table of models/config/support.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

/* Appends the table as text, or as the elements of a JSON array. */
void sim_list_approximations(GString *out, bool json);
