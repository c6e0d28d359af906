/* Replaces the outdated runs of a table by current ones.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/selection/combine.h"
#include "analysis/selection/outdated.h"

/* Replaces `outdated`, the runs of one policy that a reader would show, if a single current version
 * of that policy has run at all their points. Returns true in that case. */
bool analysis_prefer_current(const analysis_edits *edits, const GPtrArray *outdated,
                             analysis_run_set *table);
