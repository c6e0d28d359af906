/* Notices interfaces that show the same packets, which would be counted twice.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/check/probes.h"

/* Adds doubts to the counted series, whose directions must be known. It leaves none of them out. */
void sim_mirrors_check(const sim_throughputs *all, const sim_probes *probes);
