/* Says in words why no value satisfies the requirements.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* What limits the nearest value, such as "handovers"; NULL if that is unknown. Free with g_free. */
char *capacity_bottleneck(const capacity_policy *policy);
/* Appends a sentence or two (char *; owned by the array) for each noteworthy cause of loss. */
void capacity_loss_lines(const capacity_losses *losses, GPtrArray *lines);
