/* See select.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/select.h"

#include <string.h>

#include "sim/capacity/ranking.h"
#include "sim/capacity/scale.h"
#include "sim/capacity/values.h"

/* An end of the values is far from the limit if it has less than this share of the load there. */
static const double FAR_LOAD = 0.75;

const capacity_try *capacity_sampled_before(const capacity_policy *rough, guint index)
{
    const capacity_try *worst = rough ? capacity_find(rough, index) : NULL;
    return worst && worst->network->scale > 1 ? worst : NULL;
}

/* If all values are enough, the first one is confirmed, and a far last one keeps its sample. */
guint capacity_enlargement_for(const capacity_question *q, const capacity_policy *p,
                               const capacity_policy *rough, guint index)
{
    const capacity_try *first = capacity_sampled_before(rough, 0);
    const capacity_try *last = capacity_sampled_before(rough, index);
    const bool is_far = index + 1 == q->values->len && first && last && first->alone.holds &&
                        last->alone.holds && last->network->load < FAR_LOAD * first->network->load;
    return is_far ? p->enlarged / CAPACITY_ENLARGEMENT : p->enlarged;
}

guint capacity_accepting_runs(const capacity_policy *rough, const capacity_try *t)
{
    for (guint i = 0; rough && i < rough->tries->len; i++) {
        const capacity_try *u = rough->tries->pdata[i];
        if (u->index == t->index && strcmp(u->failure->name, t->failure->name) == 0)
            return u->alone.holds ? u->run_ids->len : 0;
    }
    return 0;
}

static void keep_one_try(GPtrArray *tries, guint i)
{
    capacity_try *t = g_ptr_array_steal_index(tries, i);
    g_ptr_array_set_size(tries, 0);
    g_ptr_array_add(tries, t);
}

/* The far end only shows on which side of the limit the satisfactory values lie. One failure is
 * enough for that. Should the limit be there after all, the confirmation tries the others. */
static void select_at_far_end(const capacity_policy *p, GPtrArray *tries)
{
    const capacity_try *near = capacity_find(p, p->possible.first);
    const capacity_try *heaviest = tries->pdata[0];
    guint at = 0;
    for (guint i = 1; i < tries->len; i++) {
        const capacity_try *t = tries->pdata[i];
        if (t->network->load > heaviest->network->load) {
            heaviest = t;
            at = i;
        }
    }
    if (p->possible.first > 0 && heaviest->index == p->possible.last && near &&
        heaviest->network->scale > 1 && heaviest->network->load < FAR_LOAD * near->network->load)
        keep_one_try(tries, at);
}

/* One failure is enough to confirm that a value fails. */
static void select_refutation(const capacity_try *before, GPtrArray *tries)
{
    for (guint i = 0; i < tries->len && tries->len > 1; i++) {
        capacity_try *t = tries->pdata[i];
        t->is_refutation = strcmp(t->failure->name, before->failure->name) == 0;
        if (t->is_refutation)
            keep_one_try(tries, i);
    }
}

/* A smaller sample overstates overload. If the value has withstood a failure there, and a costlier
 * one is tried, that failure needs no confirmation. Where sessions go after a crash varies between
 * runs, so a crash must have left room as well. */
static bool is_withstood(const capacity_policy *rough, const capacity_try *worst,
                         const capacity_try *t)
{
    static const double WITH_ROOM = 0.9;
    ANALYSIS_EACH(const capacity_try, u, rough->tries)
        if (u->index == t->index && strcmp(u->failure->name, t->failure->name) == 0)
            return u != worst && u->alone.holds && u->network->load <= worst->network->load &&
                   !(u->recovery && capacity_largest(u, CAPACITY_HIGHEST_LOAD) > WITH_ROOM);
    return false;
}

void capacity_select_failures(const capacity_policy *p, const capacity_policy *rough,
                              GPtrArray *tries)
{
    const capacity_try *first = tries->pdata[0];
    const capacity_try *before = capacity_sampled_before(rough, first->index);
    if (first->failure->partial)
        return;
    if (!rough && !first->recovery)
        select_at_far_end(p, tries);
    else if (before && !before->alone.holds && !capacity_costliest(p, first->index))
        select_refutation(before, tries);
    for (guint i = tries->len; before && i-- > 0 && tries->len > 1;)
        if (is_withstood(rough, before, tries->pdata[i]))
            g_ptr_array_remove_index(tries, i);
}
