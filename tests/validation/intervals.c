/* Validation of the intervals that `compare` gives a policy's mean. A pool of many runs stands for
 * the truth: samples drawn from it must have intervals that contain the mean of the whole pool.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <gsl/gsl_rng.h>

#include "analysis/stats/stats.h"
#include "tests/validation/validation.h"

enum { SAMPLES = 2000, RUNS = 20, FEW = 8 };

#define FIGURE(metric) \
    "SELECT run_id, value FROM metric WHERE node_id IS NULL AND name = '" metric "' ORDER BY run_id"

/* The metrics with the most skewed values, under the policy for which Student's interval of few
 * runs is worst. That interval is the negative control, so a case needs a heavy tail. */
static const validation_case cases[] = {
    {.name = "interval: delay, hybrid:safe", .scenario = "intervals-safe",
     .figure = FIGURE("delay_mean")},
    {.name = "interval: loss, hybrid:safe", .scenario = "intervals-safe",
     .figure = FIGURE("loss_ratio")},
};

const validation_case *validation_intervals(size_t *n)
{
    *n = G_N_ELEMENTS(cases);
    return cases;
}

static analysis_interval students(const analysis_sample *s, double level)
{
    double half = analysis_t_half(s, level);
    return (analysis_interval){true, s->mean - half, s->mean + half};
}

double validation_coverage(const GArray *pool, bool few, double level)
{
    const double *all = (const double *)(const void *)pool->data;
    double truth = analysis_sample_of(all, pool->len).mean, drawn[RUNS];
    size_t n = few ? FEW : RUNS, held = 0;
    gsl_rng *rng = gsl_rng_alloc(gsl_rng_taus2);
    for (int k = 0; k < SAMPLES; k++) {
        for (size_t i = 0; i < n; i++)
            drawn[i] = all[gsl_rng_uniform_int(rng, pool->len)];
        analysis_sample s = analysis_sample_of(drawn, n);
        analysis_interval i = few ? students(&s, level) : analysis_mean_interval(&s, level);
        held += i.known && i.low <= truth && truth <= i.high;
    }
    gsl_rng_free(rng);
    return (double)held / SAMPLES;
}
