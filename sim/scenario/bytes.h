/* Reads the bytes of a scenario, from a file or a pipe.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

/* The contents of a file, or NULL with an error appended. A command reads its scenario once for
 * each configuration, so the contents of a stream are kept until the process ends. */
GString *sim_scenario_bytes(const char *file, GPtrArray *errors);

/* Is this a pipe, a device or an open descriptor, which another process could not read again? */
bool sim_scenario_is_stream(const char *file);

/* The directory to which the paths in a file are relative; g_free. For a descriptor, such as
 * /dev/stdin, it is the current one. */
char *sim_scenario_base_folder(const char *file);
