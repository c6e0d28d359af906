/* See overload.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/load/overload.h"

#include <math.h>

GArray *analysis_overloads(analysis_results *r, int64_t run_id, int64_t agent_id)
{
    if (!analysis_any(r, "SELECT 1 FROM metric WHERE run_id = %" G_GINT64_FORMAT
                         " AND name = 'overloaded_share'", run_id))
        return NULL;
    GArray *periods = g_array_new(FALSE, FALSE, sizeof(analysis_overload));
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id,
        "SELECT began_ns / 1e9, ended_ns / 1e9, peak_load FROM overload WHERE run_id = ?1"
        " AND node_id = %" G_GINT64_FORMAT " ORDER BY began_ns", agent_id);
    while (analysis_row(r, s)) {
        const analysis_overload period = {sqlite3_column_double(s, 0), sqlite3_column_double(s, 1),
                                          sqlite3_column_double(s, 2)};
        g_array_append_val(periods, period);
    }
    return periods;
}

/* The index of the first period that ends after t_s, by binary search. */
static guint first_period_after(const GArray *periods, double t_s)
{
    guint low = 0, high = periods->len;
    while (low < high) {
        const guint middle = low + (high - low) / 2;
        if (g_array_index(periods, analysis_overload, middle).to_s <= t_s)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

double analysis_overloaded_s(const GArray *periods, double from_s, double to_s)
{
    double seconds = 0;
    for (guint i = first_period_after(periods, from_s); i < periods->len; i++) {
        const analysis_overload *period = &g_array_index(periods, analysis_overload, i);
        if (period->from_s >= to_s)
            break;
        seconds += fmin(period->to_s, to_s) - fmax(period->from_s, from_s);
    }
    return seconds;
}

bool analysis_overload_is_near(const GArray *periods, double from_s, double to_s)
{
    return analysis_overloaded_s(periods, from_s - ANALYSIS_WINDOW_S, to_s + ANALYSIS_WINDOW_S) > 0;
}
