/* Decides which series make up the demand, after all files have been read.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/series.h"

/* Fills all->counted, and gives each other series the reason why it is left out. What the values
 * cannot decide becomes a doubt. False with *error if nothing is left, or a unit is missing. */
bool sim_series_check(sim_throughputs *all, GError **error);
