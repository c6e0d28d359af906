/* Reads rows of sessions, such as those of RADIUS accounting.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/sessions.h"
#include "sim/fit/read/source.h"

/* Adds the rows of a file. Each column is left with the role in which it was used, and each column
 * of bytes with the sum of its values. */
bool sim_measured_sessions_read(sim_measured_sessions *sessions, sim_source *source,
                                GError **error);
