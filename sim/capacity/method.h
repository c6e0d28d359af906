/* Chooses how `mip6sim plan` simulates a network: in which mode, and with all sessions or a sample.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/setup.h"

/* What the command line asks for. */
typedef struct capacity_wishes {
    const char *step;           /* of --step; may be NULL */
    bool no_sample;
    double most_growth;         /* nodes of any year, at most, as a multiple of the scenario's */
} capacity_wishes;

/* Prints notes on the choice. The setup has no method yet. If the scenario is invalid, the method
 * changes nothing, and reading the scenario reports the errors. */
capacity_method *capacity_method_new(const capacity_setup *setup, const capacity_wishes *wishes);
void capacity_method_free(capacity_method *method);
