/* What a VRRP failback costs. It is planned rather than caused by a failure, so outages omit it.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

/* If these runs lost packets at a failback that has no outages, returns a sentence that says so,
 * without a full stop. Otherwise NULL. */
const char *analysis_failback_note(analysis_results *results, const char *ids);
