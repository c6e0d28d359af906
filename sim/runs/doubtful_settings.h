/* Notes on settings that are valid, but probably do not give the experiment that was meant.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/runs/inputs.h"

/* Adds the notes and warnings to the configuration. Does nothing if that is invalid. */
void sim_doubtful_settings_note(const sim_inputs *inputs, sim_config *config);
