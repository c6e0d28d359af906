/* The two phases of a graceful shutdown. A run records when the drain begins, but not when it ends.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/samples.h"

/* The time up to which the samples show that an absent agent still served nodes. Except in a drain,
 * that is the start of the absence. */
double analysis_drained_s(const analysis_agent_samples *agent, const analysis_absence *away);
