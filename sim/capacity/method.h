/* Chooses how the planner simulates a network: in which mode, and with all sessions or a sample. It
 * chooses only approximations that support the scenario (models/config/support.h).
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/setup.h"

/* What the user asks for. */
typedef struct capacity_wishes {
    const char *step;           /* for a search in fluid mode; may be NULL */
    bool no_sample;
    double most_growth;         /* nodes of any year, at most, as a multiple of the scenario's */
} capacity_wishes;

/* The setup has no method yet. If the scenario is invalid, the method changes nothing, and
 * reading the scenario reports the errors. */
capacity_method *capacity_method_new(const capacity_setup *setup, const capacity_wishes *wishes);
void capacity_method_free(capacity_method *method);
