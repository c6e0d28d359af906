/* The part of the loss that belongs to failures, which a mean over a long run hides.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* SQL: the packets that were sent in a row of failure_traffic. */
#define ANALYSIS_SENT_IN_SECOND "delivered_packets + lost_packets + in_flight_packets"

/* Releases that timed outages by lost packets measured them only at nodes with probe traffic, if
 * there was any. Did that leave out nodes in these runs? */
bool analysis_outages_are_of_probes(analysis_results *results, const char *run_ids);

/* Returns the share of the lost packets whose node was in an outage. It is NAN if outages were not
 * measured on all nodes, as in a sample of the sessions. */
double analysis_outage_loss_share(analysis_results *results, const analysis_runs *runs);

/* The mean and the highest of the runs' peaks. Both are NAN if no run has one. */
typedef struct analysis_peak_loss {
    double mean, worst;
} analysis_peak_loss;

/* A run's peak is its highest loss ratio over 10 s, of the windows after the warm-up in which some
 * agent has failed or drains. */
analysis_peak_loss analysis_peak_failure_loss(analysis_results *results, const analysis_runs *runs);
