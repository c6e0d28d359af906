/* Selects the runs that a reader shows, by the experiments that requested them. The rules are those
 * of docs/reference/experiments.md.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/selection/select_by_settings.h"
#include "analysis/selection/selection_label.h"

/* The runs that the options ask for, which also become results->selection. If their experiments are
 * unknown or no experiment fits, these are the runs of analysis_select_by_settings, and there is no
 * selection. NULL with *error. Do not call this again once there is a selection. */
analysis_selected_runs *analysis_select(analysis_results *results,
                                        const analysis_select_options *options, GError **error);
/* The runs (int64_t) of results->selection, or else those that analysis_select would choose; or
 * NULL. It selects nothing. */
GArray *analysis_default_runs(analysis_results *results, const analysis_select_options *options);
/* The keys of the values of --where, or NULL if `where` is. g_strfreev. */
char **analysis_where_keys(const char *const *where);
