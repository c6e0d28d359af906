/* The measured distribution of session rates, and the log-normal distribution that is fitted to it.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

/* A bin is 4 % wide. The first one holds all rates below 1 bit/s. */
enum { SIM_RATE_BINS_PER_OCTAVE = 16, SIM_RATE_BINS = 44 * SIM_RATE_BINS_PER_OCTAVE };

/* Each session counts by the share of the busy hour for which it is present. */
typedef struct sim_rate_histogram {
    double sessions[SIM_RATE_BINS], bps[SIM_RATE_BINS];
    double all_sessions, all_bps, highest_bps;
} sim_rate_histogram;

typedef struct sim_spread {
    double sigma;               /* `rate-spread`; 0: equal rates */
    int active_percent;         /* `nodes`: the other sessions are idle */
} sim_spread;

void sim_rate_histogram_add(sim_rate_histogram *histogram, double bps, double weight);
/* The share of the traffic that belongs to the tenth of the sessions with the highest rates. */
double sim_heaviest_tenth(const sim_rate_histogram *histogram);
/* The share of the traffic by which single sessions exceed this rate. */
double sim_share_above(const sim_rate_histogram *histogram, double bps);
/* The coefficient of variation of the total rate of a Poisson number of sessions, with mean n. */
double sim_load_variation(const sim_rate_histogram *histogram, double n);
/* n: the number of sessions among which a run of the measured size would divide the traffic. */
sim_spread sim_spread_fit(const sim_rate_histogram *histogram, double n);
/* The rates that a run gives to n sessions. */
void sim_spread_rates(sim_spread spread, double n, double mean_bps, sim_rate_histogram *rates);
