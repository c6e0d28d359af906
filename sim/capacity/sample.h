/* Decides whether the sample of sessions that gave an answer was large enough.
 *
 * The load of a sample varies more than that of all sessions, by the square root of the scale. So
 * the search is followed by a confirmation, in which a sample four times as large halves that
 * error. If the two differ by enough to matter, the sample grows again.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* Call after the confirmation of an answer. If that of a policy is unsettled and a larger sample is
 * affordable, it becomes the rough answer, and the policy begins again. Returns whether one did. */
bool capacity_enlarge_samples(capacity_answer *answer);
