/* Outages that count for a failure, although a reader would not expect them in a failover time.
 * Each function returns a note without its final full stop, or NULL if these runs ("1, 2") have no
 * such outages. Do not free the note. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

/* SQL for a WITH clause: table `failbacks` has the failures of the runs %s that a VRRP failback
 * followed. An outage that begins after failback_ns belongs to the failback. That time is 1 s
 * before the event `group-given-up`, which is recorded only when the interim master receives the
 * recovered agent's advertisement. */
#define ANALYSIS_FAILBACKS \
    "failbacks AS MATERIALIZED (SELECT run_id, failure, max(ended_ns, (SELECT min(t_ns) - 1e9" \
    "  FROM event e WHERE e.run_id = f.run_id AND mn_id IS NULL AND e.kind = 'group-given-up'" \
    "  AND t_ns >= f.ended_ns)) AS failback_ns FROM failure f WHERE run_id IN (SELECT run_id" \
    "  FROM metric WHERE run_id IN (%s) AND name = 'takeovers' AND value > 0))"

/* Outages at a VRRP failback, when the recovered agent takes its groups back. */
const char *analysis_failback_note(analysis_results *results, const char *ids);
/* Outages that began in the warm-up, whose losses no metric counts. */
const char *analysis_early_outages_note(analysis_results *results, const char *ids);
/* Outages of sessions that had not registered yet, if they make up over a tenth of the outage time
 * of some policy. */
const char *analysis_new_sessions_note(analysis_results *results, const char *ids);
/* Outages of downloads and uploads, which last until the sender retransmits. With probe traffic,
 * outages are not measured on them. */
const char *analysis_backoff_note(analysis_results *results, const char *ids);
