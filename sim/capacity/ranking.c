/* See ranking.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/ranking.h"

#include <math.h>
#include <string.h>

#include "sim/capacity/values.h"

/* The utilisation of the tightest resource: an agent, a link or the session limits. */
static double tightest_load(const capacity_try *t)
{
    return fmax(capacity_mean(t, CAPACITY_HIGHEST_LOAD), capacity_mean(t, CAPACITY_SESSION_LOAD));
}

static bool is_limited_by_agents(const capacity_try *t)
{
    return tightest_load(t) <= capacity_mean(t, "busiest_load");
}

/* Small differences in the required metrics are noise, such as that of handover losses. The load on
 * the tightest resource then shows better which failure costs more. If that is the agents, the load
 * of all of them counts for a planned outage, and that of the busiest after a crash. Beyond the
 * limit, the answer quotes the result as the worst one, so every difference counts. */
static bool costs_more(const capacity_try *a, const capacity_try *b)
{
    static const double NOISE = 0.2;        /* as a share of the limit */
    if (a->alone.holds != b->alone.holds)
        return b->alone.holds;
    if (a->alone.holds && !a->caveat != !b->caveat)
        return a->caveat;
    const double noise = fmax(a->alone.miss, b->alone.miss) > 1 ? 0 : NOISE;
    if (fabs(a->alone.miss - b->alone.miss) > noise)
        return a->alone.miss > b->alone.miss;
    if (!a->recovery && fabs(a->network->load - b->network->load) > 1e-9 &&
        is_limited_by_agents(a) && is_limited_by_agents(b))
        return a->network->load > b->network->load;
    return tightest_load(a) > tightest_load(b);
}

capacity_try *capacity_costliest(const capacity_policy *p, guint index)
{
    capacity_try *worst = NULL;
    ANALYSIS_EACH(capacity_try, t, p->tries)
        if (t->index == index && (!worst || costs_more(t, worst)))
            worst = t;
    return worst;
}

capacity_try *capacity_find(const capacity_policy *p, guint index)
{
    capacity_try *t = capacity_costliest(p, index);
    return t && !t->failure->partial && !(t->is_refutation && t->alone.holds) ? t : NULL;
}

const capacity_try *capacity_busiest(const capacity_policy *p, guint index)
{
    const capacity_try *busiest = capacity_costliest(p, index);
    ANALYSIS_EACH(const capacity_try, t, p->tries)
        if (t->index == index &&
            capacity_mean(t, "busiest_load") > capacity_mean(busiest, "busiest_load"))
            busiest = t;
    return busiest;
}

const capacity_try *capacity_fullest(const capacity_policy *p, guint index)
{
    const capacity_try *fullest = capacity_costliest(p, index);
    ANALYSIS_EACH(const capacity_try, t, p->tries)
        if (t->index == index && tightest_load(t) > tightest_load(fullest))
            fullest = t;
    return fullest;
}

guint capacity_n_failures(const capacity_policy *p, guint index)
{
    const capacity_try *t = capacity_costliest(p, index);
    return t ? t->n_failures : 0;
}

bool capacity_omits_failures(const capacity_policy *p, guint index)
{
    guint tried = 0;
    ANALYSIS_EACH(const capacity_try, t, p->tries)
        tried += t->index == index;
    return tried < capacity_n_failures(p, index);
}

GPtrArray *capacity_tried(const capacity_policy *p)
{
    GPtrArray *tried = g_ptr_array_new();
    ANALYSIS_EACH(capacity_try, t, p->tries)
        if (t == capacity_find(p, t->index))
            g_ptr_array_add(tried, t);
    return tried;
}

capacity_try *capacity_nearest(const capacity_policy *p)
{
    g_autoptr(GPtrArray) tried = capacity_tried(p);
    capacity_try *nearest = NULL;
    ANALYSIS_EACH(capacity_try, t, tried)
        if (!nearest || t->stated.miss < nearest->stated.miss)
            nearest = t;
    return nearest;
}

/* If all values are satisfactory, the end with less headroom is the limit. */
capacity_try *capacity_limit(const capacity_question *q, const capacity_policy *p)
{
    const capacity_range *r = p->relaxed.found ? &p->relaxed : &p->stated;
    if (!r->found)
        return capacity_nearest(p);
    capacity_try *first = capacity_find(p, r->first), *last = capacity_find(p, r->last);
    if (!first || !last)
        return first ? first : last;
    const bool is_last_fuller = last->network->load > first->network->load ||
                                last->network->binding_load > first->network->binding_load;
    return r->first == 0 && (r->last + 1 < q->values->len || is_last_fuller) ? last : first;
}

const capacity_try *capacity_deciding(const capacity_question *q, const capacity_policy *p)
{
    const capacity_range *r = &p->stated;
    const capacity_try *beyond = !r->found ? NULL
        : capacity_find(p, r->first > 0 ? r->first - 1 : r->last + 1);
    return beyond ? beyond : capacity_limit(q, p);
}

const char *capacity_worst_failure(const capacity_question *q, const capacity_policy *p)
{
    const capacity_try *t = capacity_deciding(q, p), *limit = capacity_limit(q, p);
    if (capacity_n_failures(p, t->index) < 2)
        t = limit;
    return capacity_n_failures(p, t->index) > 1 ? t->failure->name : NULL;
}

/* An end that was not tried follows from the other one. So does the far end of an open range. */
bool capacity_is_firm_answer(const capacity_policy *p, const capacity_range *r)
{
    if (!r->found)
        return capacity_nearest(p)->stated.is_significant;
    const capacity_try *first = capacity_find(p, r->first), *last = capacity_find(p, r->last);
    const bool has_low = r->first > 0 || p->easier > 0;
    const bool has_high = capacity_find(p, r->last + 1) != NULL;
    const bool first_counts = first && (has_low || !has_high);
    const bool last_counts = last && (has_high || !has_low);
    return (!first_counts || capacity_is_firm(capacity_current(p, first), first)) &&
           (!last_counts || capacity_is_firm(capacity_current(p, last), last));
}

const capacity_try *capacity_rough_twin(const capacity_answer *a, guint i, const capacity_try *t)
{
    if (!a->rough)
        return t;
    ANALYSIS_EACH(const capacity_try, u, capacity_search_at(a->rough, i)->tries)
        if (u->index == t->index && strcmp(u->failure->name, t->failure->name) == 0 &&
            u->alone.holds == t->alone.holds)
            return u;
    return t;
}

capacity_try *capacity_first_crash(const capacity_answer *a, guint i)
{
    const capacity_policy *crash = capacity_crash_search(a, i);
    if (!crash)
        return NULL;
    const guint index = capacity_limit(a->question, capacity_search_at(a, i))->index;
    capacity_try *t = capacity_find(crash, index);
    return t || !a->crash->rough ? t : capacity_find(capacity_search_at(a->crash->rough, i), index);
}
