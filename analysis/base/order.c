/* See order.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/order.h"

#include <math.h>

#include "analysis/base/outage_mix.h"

/* A measured outage is too short by about the gap between packets, so the side with sparser traffic
 * seems to recover faster. The gaps are estimates themselves, hence the margin. */
static double sparseness_bias_s(const analysis_metric_row *row, const analysis_measured *lower,
                                const analysis_measured *higher)
{
    static const double MARGIN = 2;
    const bool is_duration = row->name && analysis_is_outage_duration(row->name) &&
                             !g_str_has_suffix(row->name, "_gap");
    if (!is_duration || !(lower->outage_gap_s > higher->outage_gap_s))
        return 0;
    return fmin(lower->outage_gap_s, MARGIN * (lower->outage_gap_s - higher->outage_gap_s));
}

analysis_order analysis_order_of(const analysis_metric_row *row, const analysis_measured *lower,
                                 const analysis_measured *higher, double difference)
{
    const double size = fabs(difference);
    if (size < fmax(lower->accuracy.unresolved_below_s, higher->accuracy.unresolved_below_s))
        return ANALYSIS_ORDER_UNRESOLVED;
    if (size < fmax(fmax(lower->accuracy.coarse_s, lower->accuracy.downward_bias_s),
                    sparseness_bias_s(row, lower, higher)))
        return ANALYSIS_ORDER_COARSE;
    if (lower->accuracy.censored || analysis_is_unknown(&lower->accuracy))
        return ANALYSIS_ORDER_CENSORED;
    return size < higher->accuracy.overshoot_s ? ANALYSIS_ORDER_ESTIMATED : ANALYSIS_ORDER_KNOWN;
}
