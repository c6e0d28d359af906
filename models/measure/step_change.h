/* Finds the step change from which settling_time counts.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/config/config.h"

/* When the load changes after the warm-up: a [traffic NAME] group starts, a flash crowd comes or an
 * agent joins. SIM_NEVER if there is no such step, or if there are several. */
int64_t model_step_change_ns(const model_settings *s);
