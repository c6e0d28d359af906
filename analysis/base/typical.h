/* The replication that figures, `watch` and `explain` show: the one in which loss, overload and
 * delay are closest to their means, summed over all policies. A replication that reverses the
 * order of two policies' mean loss comes last. All policies show the same replication, so they
 * have the same traffic and movement.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

typedef struct analysis_typical {
    int64_t run_id, replication;
    guint of;                   /* number of replications to choose from */
    bool is_extreme;            /* a policy's best or worst in loss, overload, delay or queue */
} analysis_typical;

/* The runs that take part in the choice, as "1, 2, 5": run_ids, and the comparable runs of other
 * policies, so that selecting policies does not change the replication. g_free. */
char *analysis_typical_peers(analysis_results *results, const GArray *run_ids);
/* The typical one among the replications of run_id, which is one of `peers`. */
analysis_typical analysis_typical_of(analysis_results *results, const char *peers, int64_t run_id);
/* "the most typical of 20 in ranking, loss, overload and delay"; if extreme, "one of 20". */
const char *analysis_typical_words(const analysis_typical *typical);
