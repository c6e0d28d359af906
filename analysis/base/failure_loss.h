/* The part of the loss that belongs to failures, which a mean over a long run hides.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

/* Returns the share of the lost packets whose node was in an outage; NAN if it is unknown. */
double analysis_outage_loss_share(analysis_results *results, const analysis_runs *runs);

/* Returns the loss ratio in the seconds after the warm-up in which some agent has failed or drains,
 * averaged over the runs. It is NAN if no run recorded such a second. */
double analysis_loss_during_failures(analysis_results *results, const analysis_runs *runs);
