/* What a baseline records about the inputs of its runs, so that `regress` can tell a change of the
 * scenario, the policy's settings or a file from a change of the code.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/regress/baseline.h"
#include "sim/runs/batch.h"

/* Set `settings` and the hashes of the inputs. False with *error if a file cannot be read. */
bool sim_provenance_note(const sim_plan *plan, analysis_baseline_policy *to, GError **error);
