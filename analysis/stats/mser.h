/* Finds the end of a series' initial transient by MSER-5 (White, Cobb and Spratt 2000).
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <stdbool.h>
#include <stddef.h>

typedef struct analysis_mser {
    bool steady;        /* false: too few values, or the best cut is in the middle */
    size_t cut;         /* number of values to leave out; 0 if not steady */
} analysis_mser;

/* Choose the cut in the first half after which the standard error of the mean is smallest. Needs 50
 * values. */
analysis_mser analysis_mser_5(const double *x, size_t n);
