/* See spread.h.
 *
 * The load of an anchor is a sum of session rates, so its fluctuation depends on the size of the
 * sessions that carry the traffic, and not on how small the others are. The fit therefore looks at
 * the rates weighted by traffic. It compares them with the finite set of quantiles that a run uses,
 * whose largest rate is then close to the largest measured one.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/check/spread.h"

#include <math.h>

#include "models/traffic/traffic.h"

void sim_rate_histogram_add(sim_rate_histogram *histogram, double bps, double weight)
{
    int bin = bps < 1 ? 0 : (int)fmin(1 + log2(bps) * SIM_RATE_BINS_PER_OCTAVE, SIM_RATE_BINS - 1);
    histogram->sessions[bin] += weight;
    histogram->bps[bin] += weight * bps;
    histogram->all_sessions += weight;
    histogram->all_bps += weight * bps;
    histogram->highest_bps = fmax(histogram->highest_bps, bps);
}

double sim_heaviest_tenth(const sim_rate_histogram *histogram)
{
    double left = histogram->all_sessions / 10, bps = 0;
    for (int bin = SIM_RATE_BINS - 1; bin >= 0 && left > 0; bin--) {
        if (histogram->sessions[bin] > 0)
            bps += histogram->bps[bin] * fmin(left / histogram->sessions[bin], 1);
        left -= histogram->sessions[bin];
    }
    return bps / histogram->all_bps;
}

double sim_share_above(const sim_rate_histogram *histogram, double bps)
{
    double above = 0;
    for (int bin = 0; bin < SIM_RATE_BINS; bin++)
        above += fmax(histogram->bps[bin] - histogram->sessions[bin] * bps, 0);
    return above > 0 ? above / histogram->all_bps : 0;
}

/* These are the quantiles of model_rates_lognormal. Below the heaviest ones, one quantile stands
 * for several. */
void sim_spread_rates(sim_spread spread, double n, double mean_bps, sim_rate_histogram *rates)
{
    const int64_t active = (int64_t)fmax(round(n * spread.active_percent / 100), 1);
    double sum = 0;
    *rates = (sim_rate_histogram){0};
    for (int is_summed = 0; is_summed <= 1; is_summed++)
        for (int64_t i = 0, several; i < active; i += several) {
            several = MIN(1 + i / 16, active - i);
            double rank = ((double)i + (double)several / 2) / (double)active;
            double rate = exp(-spread.sigma * model_normal_quantile(rank));
            if (is_summed)
                sim_rate_histogram_add(rates, rate / sum * mean_bps * n, (double)several);
            else
                sum += rate * (double)several;
        }
    sim_rate_histogram_add(rates, 0, fmax(n - (double)active, 0));
}

/* The power mean of the session rates, weighted by traffic. Rates count as `most_bps` at most. */
static double typical_rate(const sim_rate_histogram *histogram, double power, double most_bps)
{
    double sum = 0;
    for (int bin = 0; bin < SIM_RATE_BINS; bin++)
        if (histogram->bps[bin] > 0)
            sum += histogram->bps[bin] *
                   pow(fmin(histogram->bps[bin] / histogram->sessions[bin], most_bps), power);
    return pow(sum / histogram->all_bps, 1 / power);
}

double sim_load_variation(const sim_rate_histogram *histogram, double n)
{
    const double mean_bps = histogram->all_bps / histogram->all_sessions;
    return sqrt(typical_rate(histogram, 1, INFINITY) / mean_bps / n);
}

/* Finds the sigma that gives the measured variance of the load. Returns by what factor, as a
 * logarithm, the skewness of the load then exceeds the measured one. */
static double match_load_variance(const sim_rate_histogram *measured, double n, sim_spread *spread)
{
    const double mean_bps = measured->all_bps / measured->all_sessions;
    /* A short session far above the capacity of an anchor loses its bytes, whatever its rate. */
    const double most_bps = fmax(measured->all_bps / 8, 20 * mean_bps);
    const double wanted = typical_rate(measured, 1, most_bps);
    double low = 0, high = 4;
    sim_rate_histogram rates;
    for (int i = 0; i < 12; i++) {
        spread->sigma = (low + high) / 2;
        sim_spread_rates(*spread, n, mean_bps, &rates);
        *(typical_rate(&rates, 1, most_bps) < wanted ? &low : &high) = spread->sigma;
    }
    return 2 * log(typical_rate(&rates, 2, most_bps) / typical_rate(measured, 2, most_bps));
}

/* If most sessions are nearly idle, a log-normal distribution with the measured variance has a few
 * rates far above the measured ones. Idle sessions are added until that excess is gone. */
sim_spread sim_spread_fit(const sim_rate_histogram *histogram, double n)
{
    sim_spread spread = {.active_percent = 100};
    double excess = match_load_variance(histogram, n, &spread);
    const bool needs_idle = excess > log(1.25);
    while (needs_idle && excess > 0 && spread.active_percent > 1 && spread.sigma > 0.05 &&
           n * spread.active_percent / 100 > 20) {
        spread.active_percent -= spread.active_percent > 20 ? 5 : 1;
        excess = match_load_variance(histogram, n, &spread);
    }
    spread.sigma = spread.sigma < 0.05 ? 0 : round(spread.sigma * 100) / 100;
    return spread;
}
