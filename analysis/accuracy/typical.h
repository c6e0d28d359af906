/* The replication that figures, `watch` and `explain` show: the one that is closest to the mean
 * loss of each policy, relative to that policy's spread. All policies show the same replication, so
 * they have the same traffic and movement.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

typedef struct analysis_typical {
    int64_t run_id, replication;
    guint of;                   /* number of replications to choose from */
    bool is_closest;            /* false if all replications are equally close */
} analysis_typical;

/* Returns run_ids and the comparable runs of other policies, as "1, 2, 5". With these as peers, a
 * command about one policy chooses the replication that the figures of all policies show.
 * g_free. */
char *analysis_typical_peers(analysis_results *results, const GArray *run_ids);
/* Selects the points of a sweep whose losses decide which replication is typical: only the point of
 * the given run, or all points. */
typedef enum analysis_typical_scope {
    ANALYSIS_OF_OWN_POINT, ANALYSIS_OF_ALL_POINTS
} analysis_typical_scope;

/* Returns the typical replication among those with the configuration of run_id. `peers` lists the
 * identifiers of all compared runs, including run_id. */
analysis_typical analysis_typical_of(analysis_results *results, const char *peers, int64_t run_id,
                                     analysis_typical_scope scope);
/* "the closest of 20 to the policies' mean loss", or "one of 20" if all are tied. */
const char *analysis_typical_words(const analysis_typical *typical);
