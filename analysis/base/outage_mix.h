/* Notices mean outages that are low because of additional short outages. A policy whose drain
 * interrupts more nodes briefly has a lower mean, although it recovers no faster (Simpson's
 * paradox), and so has one whose failover interrupts the nodes of other agents.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

/* Is this metric a statistic of the durations of outages by failures, such as their mean? */
bool analysis_is_outage_duration(const char *metric);

/* If the mean outages of two sets of runs differ mainly for a reason other than the speed of
 * recovery, returns a static clause that names the reason and can follow "since". Otherwise returns
 * NULL. ids and other_ids are lists such as "1, 2". */
const char *analysis_outage_mix_reason(analysis_results *results, const char *ids,
                                       const char *other_ids);
/* The same, but NULL if analysis_outage_totals_note gives the facts about these runs. It remains
 * for several failures of one kind, and for short outages of additional nodes. */
const char *analysis_unstated_mix_reason(analysis_results *results, const char *ids,
                                         const char *other_ids);
/* Like analysis_outage_mix_reason, but for the median or the 99th percentile of the outages. These
 * may differ merely because different failures caused the outages, even if the means do not.
 * Returns NULL for any other metric. */
const char *analysis_percentile_mix_reason(analysis_results *results, const char *ids,
                                           const char *other_ids, const char *metric);
