/* Decides which series are the directions of one gateway.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/series.h"

/* Sets `directions`, `gateway` and `words` of each series. A word such as "in" or "tx" counts as a
 * direction only if the other titles agree, since it may also be the name of a place. */
void sim_directions_find(const GPtrArray *series);
/* Doubts each of these series that is a direction whose opposite is missing. */
void sim_directions_check(const GPtrArray *series);
