/* Which recorded keys can affect a run. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/defaults.h"

/* False for the keys of [policy] that static DHAAD records, but does not use in this run. */
static inline bool analysis_run_uses_key(analysis_results *results, int64_t run_id, const char *key)
{
    const analysis_defaults known = analysis_known_defaults();
    return !known.is_used || known.is_used(results, run_id, key);
}
