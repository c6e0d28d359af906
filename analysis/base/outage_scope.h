/* Outages that count for a failure, although a reader would not expect them in a failover time.
 * Each function returns a note without its final full stop, or NULL if these runs ("1, 2") have no
 * such outages. Do not free the note. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

/* Outages at a VRRP failback, when the recovered agent takes its groups back. */
const char *analysis_failback_note(analysis_results *results, const char *ids);
/* Outages that began in the warm-up, whose losses no metric counts. */
const char *analysis_early_outages_note(analysis_results *results, const char *ids);
/* Outages of sessions that had not registered yet, if they make up over a tenth of the outage time
 * of some policy. */
const char *analysis_new_sessions_note(analysis_results *results, const char *ids);
