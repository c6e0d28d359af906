/* See sample.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/sample.h"

#include "sim/capacity/health.h"
#include "sim/capacity/ranking.h"
#include "sim/capacity/scale.h"

/* Might all sessions give another verdict on this value? If the error has halved from the smaller
 * sample to this one, what remains of it is the difference between them (Richardson
 * extrapolation). */
static bool verdict_may_change(const capacity_policy *p, const capacity_try *t,
                               const capacity_try *before)
{
    if (t->network->scale == 1 || (!t->stated.holds && capacity_is_ruled_out(p, t->network)))
        return false;
    if (!before || before->stated.holds != t->stated.holds)
        return true;
    const double extrapolated = 2 * t->stated.miss - before->stated.miss;
    return t->stated.miss > 1 ? extrapolated < 1 : extrapolated > 1;
}

/* The try that leaves the policy's answer in doubt, or NULL. */
static const capacity_try *unsettled_try(const capacity_question *q, const capacity_policy *p,
                                         const capacity_policy *before)
{
    const capacity_range *r = &p->stated;
    const guint last = q->values->len - 1, nearest = capacity_nearest(p)->index;
    const guint at_limits[] = {r->first, r->last, r->first - (r->first > 0),
                               r->last + (r->last < last)};
    for (size_t i = 0; i < G_N_ELEMENTS(at_limits); i++) {
        const capacity_try *t = capacity_find(p, r->found ? at_limits[i] : nearest);
        if (t && verdict_may_change(p, t, capacity_find(before, t->index)))
            return t;
    }
    return NULL;
}

static void remember_sample(const capacity_question *q, const capacity_policy *of,
                            GArray *samples)
{
    const capacity_try *t = of->stated.found ? capacity_limit(q, of) : capacity_nearest(of);
    const capacity_sampled sampled = {of->stated, t->network->scale};
    g_array_append_val(samples, sampled);
}

/* Both answers have their tries. Afterwards `p` has none, and `before` has those of `p`. */
static void begin_larger_sample(capacity_policy *p, capacity_policy *before)
{
    GPtrArray *tries = before->tries;
    before->tries = p->tries;
    before->stated = p->stated;
    p->tries = tries;
    g_ptr_array_set_size(p->tries, 0);
    capacity_forget_losses(p);
    p->stated = p->relaxed = (capacity_range){0};
    p->enlarged *= CAPACITY_ENLARGEMENT;
}

static bool enlarge_sample(const capacity_question *q, capacity_policy *p, capacity_policy *before)
{
    const capacity_try *t = unsettled_try(q, p, before);
    if (!t && p->samples->len == 0)
        return false;
    if (p->samples->len == 0)
        remember_sample(q, before, p->samples);
    remember_sample(q, p, p->samples);
    p->is_unsettled = t && t->network->nodes / (double)t->network->scale * CAPACITY_ENLARGEMENT >
                           CAPACITY_MOST_SIMULATED;
    if (!t || p->is_unsettled)
        return false;
    begin_larger_sample(p, before);
    return true;
}

bool capacity_enlarge_samples(capacity_answer *a)
{
    bool any = false;
    for (guint i = 0; i < capacity_n_searches(a); i++) {
        capacity_policy *p = capacity_search_at(a, i);
        if (p->is_final || p->tries->len == 0)
            continue;
        p->is_final = !enlarge_sample(a->question, p, capacity_search_at(a->rough, i));
        any = any || !p->is_final;
        ANALYSIS_EACH(capacity_try, t, p->tries)
            t->is_unsettled = p->is_unsettled;
    }
    return any;
}
