/* An override of a key of a [traffic] section that the scenario lacks creates that section, and so
 * adds traffic. Without a rate it would add the default load, which nobody means.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/scenario/scenario.h"

/* Has an override added [traffic NAME] to the scenario's other traffic? name: "" for [traffic]. */
bool sim_traffic_is_added(const sim_config *config, const char *name);
/* Adds a note for each added section. Returns false with an error appended if one has no rate. */
bool sim_added_traffic_check(sim_config *config, GPtrArray *errors);
