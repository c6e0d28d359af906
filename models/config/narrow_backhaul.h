/* A note for networks in which balancing does harm: policies see the agents' loads, but not the
 * link that leads to a site. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/config/config.h"
#include "sim/engine/note.h"

/* Appends a sim_note for each site whose backhaul is slower than its agents together, if
 * the policy may send it nodes of other sites although their own agents are not overloaded. */
void model_backhaul_notes(const model_settings *settings, GArray *notes);
