/* See bounds.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/bounds.h"

#include "sim/capacity/health.h"

typedef struct bound_query {
    const capacity_setup *setup;
    guint policy;
    const capacity_policy *search;
} bound_query;

/* A value that cannot be configured counts as possible, so that the search reports the error. */
static int is_possible_value(void *user, guint index)
{
    const bound_query *q = user;
    g_autoptr(GPtrArray) errors = sim_errors_new();
    g_autoptr(GPtrArray) tries =
        capacity_tries_new(q->setup, q->policy, q->search, index, NULL, errors);
    for (guint i = 0; tries && i < tries->len; i++)
        if (capacity_is_ruled_out(q->search, ((const capacity_try *)tries->pdata[i])->network))
            return 0;
    return 1;
}

capacity_range capacity_possible_values(const capacity_setup *setup, guint policy,
                                   const capacity_policy *search)
{
    bound_query query = {setup, policy, search};
    const guint n = setup->question->values->len;
    capacity_range possible;
    capacity_range_search(n, (capacity_range_hints){0}, is_possible_value, &query, &possible);
    return possible.found ? possible : (capacity_range){.found = true, .last = n - 1};
}
