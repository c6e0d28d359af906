/* `mip6sim watch`: an HTML page that shows how load moves between agents. It contains tables as
 * JSON, and scripts (watch*.js) that draw them.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

enum { ANALYSIS_WATCH_MOST_NODES = 20000 };
#define ANALYSIS_WATCH_FEWER \
    ": simulate a tenth of them, for example, with a tenth of the capacities and buffers"

typedef struct analysis_watch_options {
    const char *title;
    const char *note;           /* remark to show on the page, or NULL */
    const char *const *commands;        /* `mip6sim explain FILE --run 2`, one for each run */
    const char *const *losses;          /* analysis_run_loss_words of each run */
} analysis_watch_options;

/* Has the run recorded what the page needs? */
bool analysis_watchable(analysis_results *results, int64_t run_id);
/* Can a page show as many nodes as the run has? False with *error. */
bool analysis_watch_fits(analysis_results *results, int64_t run_id, GError **error);

/* The page for these runs, side by side. Free with g_free. NULL with *error, for example without
 * gnuplot, which draws the static picture. */
char *analysis_watch(analysis_results *results, const GArray *run_ids,
                     const analysis_watch_options *options, GError **error);

/* Append the data of a run as JSON. */
void analysis_watch_run(analysis_results *results, int64_t run_id, GString *out);
