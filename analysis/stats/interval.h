/* The confidence interval that belongs to a test. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/stats/stats.h"

/* The mean differences that the test of `pair` does not reject. Unlike pair->interval, it excludes
 * 0 if the test is significant, however skewed the pair->n differences are. It is known if
 * pair->interval is. */
analysis_interval analysis_test_interval(const analysis_paired *pair, const double *differences,
                                         double level);
