/* Judges tries by the results of their runs: by the requirements, and by the checks of health.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* Judges all values that were tried, because new runs of one can decide the verdicts on its
 * neighbours. Each try must have runs. */
void capacity_judge(const capacity_policy *policy);

/* Might this crash have been lucky so far? If a policy herds, the timing of the load reports
 * decides whether one agent gets all displaced sessions. A few similar runs then prove little. */
bool capacity_may_be_lucky(const capacity_try *t);

/* Does the mean over the try's runs exist, and fail this requirement? */
bool capacity_fails(const analysis_requirement *r, const capacity_try *t);
/* Do the runs of the try show that the requirement holds on average? */
bool capacity_meets(const analysis_requirement *r, const capacity_try *t);
/* The first requirement that the try fails or has no value for, or NULL. */
const analysis_requirement *capacity_first_unmet(const capacity_policy *policy,
                                                 const capacity_try *t);
/* Do the runs of this try lose too many packets? */
bool capacity_loses(const capacity_policy *policy, const capacity_try *t);
/* Do they meet all stated requirements except those on the overall loss? */
bool capacity_only_loses(const capacity_policy *policy, const capacity_try *t);
