/* The one check of whether a network works, whatever was required of it.
 *
 * A network that loses or rejects much of its traffic has little load and delay, so it would meet
 * most requirements. Heavy loss, lasting overload of an agent or a link, and rejected sessions
 * therefore disqualify a value, unless the user's own limit on loss or on refusals allows for them.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* The limits that apply if the user sets none. */
#define CAPACITY_MOST_LOSS ANALYSIS_FAR_MORE
#define CAPACITY_MOST_TURNED_AWAY 0.001     /* share of sessions, or of traffic beyond capacity */
#define CAPACITY_MOST_OVERLOADED_S 60

/* Further values of a run, like those of values.h. */
#define CAPACITY_LASTING_LOAD "lasting load"    /* the highest mean load of an agent or a link */
#define CAPACITY_BLOCKED "blocked"              /* share of the sessions that were turned away */

/* The mean of a value over the runs must not exceed the limit. */
typedef struct capacity_check {
    capacity_fault fault;
    const char *value;          /* a name for values.h; interned */
    double limit;
} capacity_check;

/* Adds n runs to a try, and reads what they show about its network. */
void capacity_add_runs(const capacity_policy *policy, analysis_results *results, capacity_try *t,
                       const int64_t *run_ids, guint n);
/* The checks (capacity_check) that apply to a try. Free the array. */
GArray *capacity_health_checks(const capacity_policy *policy, const capacity_try *t);
/* Is the offered load so high that this network must fail a requirement or a check? */
bool capacity_is_ruled_out(const capacity_policy *policy, const capacity_network *network);
