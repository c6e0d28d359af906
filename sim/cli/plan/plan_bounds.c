/* See plan_bounds.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/cli/plan/plan_bounds.h"

#include <string.h>

bool sim_plan_is_ruled_out(const sim_plan_policy *p, const sim_plan_network *n)
{
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements) {
        const bool limits_load = r->op[0] == '<' && (strcmp(r->metric, "mean_load") == 0 ||
                                                     strcmp(r->metric, "peak_load") == 0);
        if ((limits_load && n->mean_load > r->value) ||
            (sim_plan_limits_loss(r) && n->excess > r->value))
            return true;
    }
    return false;
}

typedef struct bound_query {
    const sim_plan_setup *setup;
    guint policy;
    const sim_plan_policy *search;
} bound_query;

/* A value that cannot be configured counts as possible, so that the search reports the error. */
static int is_possible_value(void *user, guint index)
{
    const bound_query *q = user;
    g_autoptr(GPtrArray) errors = sim_errors_new();
    g_autoptr(GPtrArray) tries = sim_plan_tries_new(q->setup, q->policy, q->search->dead_site,
                                                    index, NULL, errors);
    for (guint i = 0; tries && i < tries->len; i++)
        if (sim_plan_is_ruled_out(q->search, ((const sim_plan_try *)tries->pdata[i])->network))
            return 0;
    return 1;
}

sim_range sim_plan_possible_values(const sim_plan_setup *setup, guint policy,
                                   const sim_plan_policy *search)
{
    bound_query query = {setup, policy, search};
    const guint n = setup->question->values->len;
    sim_range possible;
    sim_range_search(n, (sim_range_hints){0}, is_possible_value, &query, &possible);
    return possible.found ? possible : (sim_range){.found = true, .last = n - 1};
}
