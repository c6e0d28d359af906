/* Selects the notes which say that something other than the policy's rule has shaped the results.
 * Every table of means must repeat them. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

/* A condition on table `note`: the note says that many packets of the run bypassed the agents. */
#define ANALYSIS_IS_BYPASS "text GLOB 'delays are those of tunnelled*'"
/* Another condition on table `note`. A sample has this note, but no counts of rejections. */
#define ANALYSIS_IS_REJECTION "text GLOB 'agents refused sessions at max-bindings*'"

/* A condition on table `note`. These are the notes of models/hazard_notes.c, and that of
 * models/world.c about nodes that a reassignment leaves without an agent. */
#define ANALYSIS_IS_HAZARD                                                                  \
    "(text GLOB 'reassignments were ordered*' OR text GLOB 'home agent discovery stalled*'" \
    " OR text GLOB 'the start may bias*' OR text GLOB 'the results are unreliable*'"        \
    " OR text GLOB 'the backhaul of site*' OR text GLOB 'reassigned nodes lose their*'"     \
    " OR " ANALYSIS_IS_BYPASS " OR text GLOB 'the oracle is no ideal*'"                     \
    " OR " ANALYSIS_IS_REJECTION                                                            \
    " OR text GLOB 'max-bindings limits each VRRP group*'"                                  \
    " OR text GLOB 'heartbeats do not report*' OR text GLOB 'a drain took over*'"           \
    " OR text GLOB 'an agent declared a working peer*' OR text GLOB 'a hung agent *'"       \
    " OR text GLOB 'full queues dropped registration*'"                                     \
    " OR text GLOB 'switch messages went to*' OR text GLOB 'nodes refresh their bindings*'" \
    " OR text GLOB 'most lost packets*' OR text GLOB 'the queue of a master*'"              \
    " OR text GLOB 'the policy takes capacities*' OR text GLOB 'packet gaps are rounded*')"

/* SQL: table `note` for the runs %s, with the rowid as `at`, and with one wording for each hazard.
 * The first sentence of a hazard is its finding. The advice after it may depend on the policy or on
 * the point of a sweep, and the same finding would then be listed several times. The longest text
 * is kept, or the last in sort order among equally long ones, which selects the longest warm-up.
 * If the wordings differ, a second remedy after "; or " is removed, since it suits only some
 * policies. */
#define ANALYSIS_UNIFIED_NOTES                                                                  \
    "(SELECT run_id, at, iif(varies, substr(longest, 1, instr(longest || '; or ', '; or ') - 1)," \
    "  text) AS text FROM (SELECT run_id, rowid AS at, text,"                                   \
    "  min(text) OVER same <> max(text) OVER same AS varies,"                                   \
    "  first_value(text) OVER (same ORDER BY length(text) DESC, text DESC) AS longest"          \
    "  FROM note WHERE run_id IN (%s) WINDOW same AS (PARTITION BY"                             \
    "  iif(" ANALYSIS_IS_HAZARD ", substr(text, 1, instr(text || '. ', '. ') - 1), text))))"

enum { ANALYSIS_MOST_NAMED_POINTS = 3 };    /* of a sweep, in a note on some of its runs */

/* The hazards of these runs ("1, 2"). Each begins with the runs that have it: "under fair, " if all
 * runs of that policy do, or else "in 3 of 20 runs under fair, ". If these are only a few points
 * of a sweep, it names them too. The notes of analysis_bottleneck_notes follow. */
GPtrArray *analysis_hazard_notes(analysis_results *results, const char *ids);
