/* Call tests: the part of the quick suite that needs no network. Each calls the protocol library's
 * public functions with seeded random inputs, and makes a fingerprint of the results. They reach
 * what a simulation rarely or never does: exact ties, unusual messages, and the daemons' calls.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/regress/set.h"

/* The name of a call test; NULL past the last one. Static storage. */
const char *sim_calls_name_at(size_t i);
/* Is there a call test of this name? */
bool sim_calls_has(const char *name);
/* Can call tests run the policy of this label? They run those of the protocol library. */
bool sim_calls_suit(const char *label);

/* Run the cases of those items (sim_regress_item) that are call tests, and add their fingerprints
 * to each item's `now`. Adds their number to *runs. Returns an exit code; errors are printed. */
int sim_calls_run(const GPtrArray *items, size_t *runs);
