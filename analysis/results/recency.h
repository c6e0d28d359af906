/* Orders runs by when they were last requested (table `request`).
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

/* SQL: a number for a row of `run` that is larger for a newer run. Runs without a request are the
 * newest, in order of run_id: their command is still running, was killed, or records none. */
#define ANALYSIS_RECENCY \
    "ifnull((SELECT max((request_id << 32) + position) FROM request q" \
    " WHERE q.run_id = run.run_id), (1 << 62) + run.run_id)"

/* SQL: the last request of a known command for a row of `run`, or 0. */
#define ANALYSIS_LAST_REQUEST \
    "(SELECT ifnull(max(request_id), 0) FROM request q WHERE q.run_id = run.run_id" \
    " AND command NOT NULL)"
