/* Chooses the size of the sample of sessions (`scale`) with which a large network is simulated.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>

#include "sim/engine/config.h"

/* Each confirmation simulates so many times the sessions of the search before it. */
enum { CAPACITY_ENLARGEMENT = 4 };

/* The most sessions that the planner simulates by its own choice. A run then takes about half a
 * minute. */
enum { CAPACITY_MOST_SIMULATED = 150000 };

/* The scale for this configuration, if its sample is `enlarged` times that of the first search. 0
 * if the configuration is invalid. */
int64_t capacity_scale_for(const sim_config *config, guint enlarged);
