/* See interval.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/stats/interval.h"

#include <glib.h>
#include <gsl/gsl_rng.h>
#include <gsl/gsl_sort.h>

/* Inverting the sign-flip permutation test gives the quantiles of the means of random subsets.
 *   J. A. Hartigan: Using subsample values as typical values. JASA 64(328), 1969. */
static analysis_interval subset_interval(const double *x, size_t n, double level)
{
    enum { SUBSETS = 9999 };
    g_autofree double *means = g_new(double, SUBSETS);
    gsl_rng *rng = gsl_rng_alloc(gsl_rng_mt19937);
    gsl_rng_set(rng, 1);
    for (size_t k = 0; k < SUBSETS;) {
        double sum = 0, size = 0;
        for (size_t i = 0; i < n; i++) {
            double chosen = (double)gsl_rng_uniform_int(rng, 2);
            sum += chosen * x[i];
            size += chosen;
        }
        if (size > 0)
            means[k++] = sum / size;
    }
    gsl_rng_free(rng);
    gsl_sort(means, 1, SUBSETS);
    size_t tail = (size_t)((1 - level) / 2 * SUBSETS);
    return (analysis_interval){true, means[tail], means[SUBSETS - 1 - tail]};
}

analysis_interval analysis_test_interval(const analysis_paired *pair, const double *differences,
                                         double level)
{
    if (!pair->interval.known)
        return pair->interval;
    return pair->method == ANALYSIS_FLIP ? subset_interval(differences, pair->n, level)
                                         : analysis_t_interval(differences, pair->n, level);
}
