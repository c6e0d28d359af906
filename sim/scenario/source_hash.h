/* Hashes what a scenario's files state, so that an edit can be told from an option such as --set.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/scenario/merge.h"

/* The value of sim_scenario_source_hashes, in the arena of the layers. The merger must have the
 * statements of all files, and none of overrides. */
sim_source_hashes sim_statements_hash(const sim_merger *m);
