/* The periods in which an agent was overloaded, as the run measured them (table `overload`).
 *
 * An agent is overloaded in a second if its offered load over the preceding 10 s exceeds its
 * capacity. Displays read these periods or the metrics overloaded_seconds and overloaded_share.
 * They never decide about overload from samples, whose windows would differ.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* The time over which load is averaged. */
enum { ANALYSIS_WINDOW_S = 10 };

typedef struct analysis_overload {
    double from_s, to_s;
    double peak_load;           /* the highest load in the period; 1 is the capacity */
} analysis_overload;

/* Returns the analysis_overload periods of an agent in time order, or NULL for a run of an earlier
 * release, which did not record them. Free the array with g_array_unref. */
GArray *analysis_overloads(analysis_results *results, int64_t run_id, int64_t agent_id);
/* The seconds between from_s and to_s that lie in one of the periods. */
double analysis_overloaded_s(const GArray *periods, double from_s, double to_s);
/* Can overload explain a full queue between from_s and to_s? A period lags behind the traffic that
 * causes it by up to one window, and a queue stays full for a while after it. */
bool analysis_overload_is_near(const GArray *periods, double from_s, double to_s);
