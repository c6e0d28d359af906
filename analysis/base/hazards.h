/* Selects the notes which say that something other than the policy's rule has shaped the results.
 * Every table of means must repeat them. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

/* A condition on table `note`: the note says that many packets of the run bypassed the agents. */
#define ANALYSIS_IS_BYPASS "text GLOB 'delays are those of tunnelled*'"
/* Another condition on table `note`. A sample has this note, but no counts of rejections. */
#define ANALYSIS_IS_REJECTION "text GLOB 'agents refused sessions at max-bindings*'"

/* A condition on table `note`. These are the notes of models/hazards.c, and that of models/world.c
 * about nodes that a reassignment leaves without an agent. */
#define ANALYSIS_IS_HAZARD                                                                  \
    "(text GLOB 'reassignments were ordered*' OR text GLOB 'home agent discovery stalled*'" \
    " OR text GLOB 'the start may bias*' OR text GLOB 'the results are unreliable*'"        \
    " OR text GLOB 'the backhaul of site*' OR text GLOB 'reassigned nodes lose their*'"     \
    " OR " ANALYSIS_IS_BYPASS " OR text GLOB 'the oracle is no ideal*'"                     \
    " OR " ANALYSIS_IS_REJECTION                                                            \
    " OR text GLOB 'max-bindings limits each VRRP group*'"                                  \
    " OR text GLOB 'heartbeats do not report*' OR text GLOB 'a drain took over*'"           \
    " OR text GLOB 'an agent declared a working peer*'"                                     \
    " OR text GLOB 'a hung agent *'"                                                        \
    " OR text GLOB 'most lost packets*' OR text GLOB 'the queue of a master*'"              \
    " OR text GLOB 'the policy takes capacities*' OR text GLOB 'packet gaps are rounded*')"

enum { ANALYSIS_MOST_NAMED_POINTS = 3 };    /* of a sweep, in a note on some of its runs */

/* The hazards of these runs ("1, 2"). Each begins with the runs that have it: "under fair, " if all
 * runs of that policy do, or else "in 3 of 20 runs under fair, ". If these are only a few points
 * of a sweep, it names them too. */
GPtrArray *analysis_hazard_notes(analysis_results *results, const char *ids);
