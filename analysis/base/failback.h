/* A VRRP failback has outages of its own, which the statistics pool with those of the failure.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

/* If these runs have outages at a failback, returns a sentence that says so, without a full stop.
 * Otherwise NULL. */
const char *analysis_failback_note(analysis_results *results, const char *ids);
