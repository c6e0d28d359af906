/* Notices Simpson's paradox in the outages of runs with several failures. A policy whose drain
 * interrupts more nodes briefly has a lower mean outage, although it recovers no faster.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

/* Is this metric a statistic of the durations of outages by failures, such as their mean? */
bool analysis_is_outage_duration(const char *metric);

/* Do two sets of runs ("1, 2") differ in their mean outage mainly because their outages come from
 * the failures in different shares, and not because the same failure lasts longer? */
bool analysis_outage_mix_decides(analysis_results *results, const char *ids, const char *other_ids);
