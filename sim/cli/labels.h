/* The option --label of `plot` and `compare`. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>

/* `options` has the arguments POLICY=TEXT, or is NULL. Returns the name to show for each of the
 * policies, in their order (g_strfreev). Returns NULL after an error, which is printed. */
char **sim_labels_read(char *const *options, GPtrArray *policies);
