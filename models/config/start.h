/* How a run reaches the steady state: with `steady-start` of [mobile-nodes], or by its warm-up.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/config/config.h"

/* Stands for the length of sessions that never end, where a finite one is needed. */
#define MODEL_PERMANENT_NS (1800 * SIM_SECOND_NS)

/* Is `steady-start` on, and possible in this scenario? */
bool model_start_is_steady(const model_settings *settings);
/* The mean time that a change of an agent's load takes to show in its load reports. */
int64_t model_start_report_lag_ns(const model_settings *settings);
/* When all first nodes have started, and load reports show 95 % of their traffic. */
int64_t model_start_reported_ns(const model_settings *settings);
/* With a steady start, sessions that arrive before this time are placed like the first ones. */
int64_t model_start_placed_until_ns(const model_settings *settings);
/* Do the first nodes register so much faster than agents report their load that the agents stay
 * unbalanced beyond the warm-up? Never with `steady-start`. */
bool model_start_is_rushed(const model_settings *settings);
