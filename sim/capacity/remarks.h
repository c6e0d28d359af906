/* The sentences that follow an answer: what a crash does, and why values fail. `years` has a
 * capacity_answer for each year. Lists hold char *, which are freed with the array.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* The remarks on a policy. With growth, each kind of remark is made for one year only. */
GPtrArray *capacity_remarks(const GPtrArray *years, guint policy);

/* Why the runs of a try may look better than the network is, or NULL. Interned. */
const char *capacity_caveat_text(const capacity_try *t);
/* How the network of a try fails to work, or NULL. Interned. */
const char *capacity_fault_text(const capacity_try *t);
/* The footnote of the table of the values tried, or NULL. Free with g_free. */
char *capacity_table_remark(const GPtrArray *years);
