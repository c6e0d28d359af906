/* Notices columns that may hold different quantities, such as requested and granted rates, rather
 * than the traffic of different places. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/check/probes.h"

/* Adds doubts to the counted series. It leaves none of them out. */
void sim_quantities_check(const sim_throughputs *all, const sim_probes *probes);
