/* See scale_label.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/results/scale_label.h"

#include "analysis/base/format.h"

/* function: "min" or "max". A key that was not given has the value `default`, which counts as 0. */
static int64_t extreme_scale(analysis_results *r, const char *function, const char *ids)
{
    const double scale = analysis_number(r, "SELECT %s(CAST(value AS INTEGER)) FROM run_param"
                                         " WHERE run_id IN (%s) AND key = 'mobile-nodes.scale'",
                                         function, ids);
    return MAX((int64_t)scale, 1);
}

int64_t analysis_scale_of(analysis_results *r, const char *ids)
{
    return extreme_scale(r, "max", ids);
}

bool analysis_withholds_node_counts(analysis_results *r, const char *ids)
{
    return analysis_any(r, ANALYSIS_RUNS_WITHOUT_NODE_COUNTS " AND run_id IN (%s)", ids);
}

const char *analysis_scale_label(analysis_results *r, const char *ids)
{
    const int64_t most = analysis_scale_of(r, ids);
    if (most == 1)
        return NULL;
    return analysis_print("a sample of %sone in %" G_GINT64_FORMAT " sessions: metrics that do not "
                          "scale are withheld",
                          extreme_scale(r, "min", ids) < most ? "at least " : "", most);
}
