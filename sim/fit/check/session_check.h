/* Checks measured sessions by their values: repeated rows, counters at 2^32, and gaps.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/check/session_hour.h"
#include "sim/fit/read/texts.h"

/* Keeps only the last of the rows that describe one session. Returns how many were dropped. */
int64_t sim_sessions_drop_copies(sim_measured_sessions *sessions, sim_fit_texts *texts);
/* Drops the sessions whose counters are false. Returns how many there were. */
int64_t sim_sessions_drop_false(sim_measured_sessions *sessions, sim_outliers outliers,
                                sim_fit_texts *texts);
/* Warns of what may have falsified the busy hour. */
void sim_sessions_check_hour(const sim_measured_sessions *sessions, const sim_session_hour *hour,
                             const sim_fit_request *request, const sim_file_clock *clock,
                             sim_fit_texts *texts);
