/* Watches the rows of a file of sessions for signs that its columns were misunderstood.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/sessions.h"
#include "sim/fit/read/source.h"

typedef struct sim_session_signs sim_session_signs;

/* The source must outlive the result, and its columns must have their final roles. */
sim_session_signs *sim_session_signs_new(sim_source *source);
void sim_session_signs_free(sim_session_signs *signs);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(sim_session_signs, sim_session_signs_free)

void sim_session_signs_add(sim_session_signs *signs, const sim_row *row,
                           const sim_measured_session *session);
/* Sets the source's has_intervals, has_end_as_start and unused_bytes. */
void sim_session_signs_conclude(const sim_session_signs *signs);
