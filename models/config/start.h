/* How a run reaches the steady state: with `steady-start` of [mobile-nodes], or by its warm-up.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/config/config.h"

/* Is `steady-start` on, and possible in this scenario? */
bool model_start_is_steady(const model_settings *settings);
/* With a steady start, sessions that arrive before this time are placed like the first ones. */
int64_t model_start_placed_until_ns(const model_settings *settings);
/* Says why the start of the run may bias its results; NULL if it does not. Static storage. The text
 * has no numbers, so that a sweep prints it once. */
const char *model_start_note(const model_settings *settings);
