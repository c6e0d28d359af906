/* The attacks that the [threat] sections of a run describe.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* The columns of an attack. LIAR is the agent that reports a false load, or NULL for other kinds of
 * attack, and ADMITS is the share of its load that it reports, such as "50 %". TO_S is infinite if
 * the attack lasts to the end of the run. TARGET and NAME_OF are the agents that these keys name,
 * or NULL. */
enum {
    ANALYSIS_ATTACK_SECTION, ANALYSIS_ATTACK_KIND, ANALYSIS_ATTACK_LIAR, ANALYSIS_ATTACK_ADMITS,
    ANALYSIS_ATTACK_FROM_S, ANALYSIS_ATTACK_TO_S, ANALYSIS_ATTACK_TARGET, ANALYSIS_ATTACK_NAME_OF
};

/* Returns a query for the attacks that are active at some time between from_s and to_s, in the
 * order of their starts. The caller finalizes it. */
sqlite3_stmt *analysis_query_attacks(analysis_results *results, int64_t run_id, double from_s,
                                     double to_s);
/* Returns true if the current row is an agent that reports all of its load. Studies use such a
 * section as the control without an attack. */
bool analysis_attack_is_honest(sqlite3_stmt *attack);
/* Returns the kind and the target of the current row: "binding-flood attack (aimed at ha1)". Do not
 * free the text. */
const char *analysis_attack_name(sqlite3_stmt *attack);
