/* Notes on settings that are valid, but probably do not give the experiment that was meant.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/runs/inputs.h"

/* Adds the notes and warnings to the configuration. Does nothing if that is invalid. */
void sim_doubtful_settings_note(const sim_inputs *inputs, sim_config *config);
/* The settings of `rate` that amount to each section's `load`, as "`traffic.rate=2 Mbit/s`", or a
 * description in words if the configuration is NULL or invalid. Do not free the text. */
const char *sim_rates_of_loads(const sim_config *config);
