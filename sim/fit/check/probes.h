/* Compares series with each other, at up to 256 times that are spread over the measurements.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/series.h"

typedef struct sim_probes sim_probes;

/* Probes the series that have samples, which must outlive the result. */
sim_probes *sim_probes_new(const sim_throughputs *all);
void sim_probes_free(sim_probes *probes);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(sim_probes, sim_probes_free)

/* Returns the sum of the parts as a multiple of the whole, over the times at which all of them
 * have samples. Without such a time, it compares their overall means. */
double sim_probes_ratio(const sim_probes *probes, const sim_throughput *whole,
                        const GPtrArray *parts);
/* Returns the mean difference between the whole and `factor` times the sum of the parts, as a share
 * of the whole. The worst tenth of the times is disregarded. */
double sim_probes_mismatch(const sim_probes *probes, const sim_throughput *whole,
                           const GPtrArray *parts, double factor);
/* Is that mismatch between two series below the tolerance? */
bool sim_probes_agree(const sim_probes *probes, const sim_throughput *series,
                      sim_throughput *other, double tolerance);
/* Returns the correlation of a series with the sum of others; NAN if there are too few times. */
double sim_probes_correlation(const sim_probes *probes, const sim_throughput *series,
                              const GPtrArray *others);
/* Do two series that vary have the same values at many times? A requested and a granted rate do,
 * whereas two sites have noise of their own. */
bool sim_probes_are_alike(const sim_probes *probes, const sim_throughput *series,
                          sim_throughput *other);
/* Returns the smallest mismatch between the whole and a multiple of one part. If all sites follow
 * the same daily curve, one may equal the sum of others by chance, but a real sum fits much better
 * than this. */
double sim_probes_best_single(const sim_probes *probes, const sim_throughput *whole,
                              const GPtrArray *parts);
/* Is the whole the sum of some of the candidates, in a way that cannot be a coincidence? */
bool sim_probes_prove_sum(const sim_probes *probes, const sim_throughput *whole,
                          const GPtrArray *candidates);
