/* Decides whether two measured means show which of the true means is lower. Verdicts on policies
 * and changes between the points of a sweep share these rules.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/omitted.h"

typedef struct analysis_measured {
    analysis_accuracy accuracy;
    double outage_gap_s;        /* the mean of failure_outage_gap in the same runs; or NAN */
} analysis_measured;

typedef enum analysis_order {
    ANALYSIS_ORDER_KNOWN,
    ANALYSIS_ORDER_UNRESOLVED,  /* fluid mode does not resolve the difference */
    ANALYSIS_ORDER_COARSE,      /* the gaps between packets may account for the difference */
    ANALYSIS_ORDER_ESTIMATED,   /* the higher mean may overshoot by the whole difference */
    ANALYSIS_ORDER_CENSORED     /* the lower mean is censored or unknown, and may be the higher */
} analysis_order;

/* `lower` has the lower mean of the metric. The sign of `difference` does not matter. */
analysis_order analysis_order_of(const analysis_metric_row *row, const analysis_measured *lower,
                                 const analysis_measured *higher, double difference);
