/* See tries.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/tries.h"

/* ---- policies ------------------------------------------------------------------------------- */

void capacity_forget_losses(capacity_policy *policy)
{
    if (!policy->losses)
        return;
    g_clear_pointer(&policy->losses->requirements, g_ptr_array_unref);
    g_free(policy->losses->site);
    g_clear_pointer(&policy->losses, g_free);
}

static void free_policy(gpointer p)
{
    capacity_policy *policy = p;
    g_free(policy->name);
    g_ptr_array_unref(policy->requirements);
    g_ptr_array_unref(policy->tries);
    capacity_forget_losses(policy);
    g_array_unref(policy->samples);
    g_free(policy);
}

capacity_answer *capacity_answer_new(const capacity_question *question)
{
    capacity_answer *a = g_new0(capacity_answer, 1);
    a->question = question;
    a->policies = g_ptr_array_new_with_free_func(free_policy);
    a->sites = g_ptr_array_new_with_free_func(free_policy);
    return a;
}

void capacity_answer_free(capacity_answer *a)
{
    if (!a)
        return;
    g_ptr_array_unref(a->policies);
    g_ptr_array_unref(a->sites);
    capacity_answer_free(a->rough);
    capacity_answer_free(a->crash);
    g_free(a);
}

guint capacity_n_searches(const capacity_answer *a)
{
    return a->policies->len + a->sites->len;
}

capacity_policy *capacity_search_at(const capacity_answer *a, guint i)
{
    return i < a->policies->len ? a->policies->pdata[i] : a->sites->pdata[i - a->policies->len];
}

guint capacity_policy_index(const capacity_answer *a, guint i)
{
    return i < a->policies->len ? i : (i - a->policies->len) * a->policies->len / a->sites->len;
}

const capacity_policy *capacity_crash_search(const capacity_answer *a, guint i)
{
    const capacity_policy *p = a->crash ? capacity_search_at(a->crash, i) : NULL;
    return p && p->tries->len > 0 ? p : NULL;
}

const capacity_policy *capacity_decisive_search(const capacity_answer *a, guint i)
{
    const capacity_policy *crash = capacity_crash_search(a, i);
    return crash ? crash : capacity_search_at(a, i);
}

bool capacity_has_answer(const capacity_answer *a)
{
    ANALYSIS_EACH(const capacity_policy, p, a->policies)
        if (p->stated.found)
            return true;
    return false;
}

void capacity_begin(capacity_answer *a, const char *name, const char *dead_site)
{
    capacity_policy *p = g_new0(capacity_policy, 1);
    p->name = g_strdup(name);
    p->dead_site = dead_site;
    p->sizes_buffers = capacity_varies(a->question, NULL, "queue-limit queue-limit-bytes "
                                       "agent-queue-limit agent-queue-limit-bytes");
    p->tries = g_ptr_array_new_with_free_func((GDestroyNotify)capacity_try_free);
    p->samples = g_array_new(FALSE, FALSE, sizeof(capacity_sampled));
    p->requirements = g_ptr_array_new();
    ANALYSIS_EACH(analysis_requirement, r, a->question->requirements)
        if (!r->policy || analysis_is_policy(name, r->policy))
            g_ptr_array_add(p->requirements, r);
    g_ptr_array_add(dead_site ? a->sites : a->policies, p);
}

bool capacity_is_relaxed(const capacity_policy *p)
{
    return p->losses && p->losses->requirements;
}

const capacity_verdict *capacity_current(const capacity_policy *p, const capacity_try *t)
{
    return capacity_is_relaxed(p) ? &t->relaxed : &t->stated;
}

capacity_range *capacity_current_range(capacity_policy *p)
{
    return capacity_is_relaxed(p) ? &p->relaxed : &p->stated;
}

/* ---- tries ---------------------------------------------------------------------------------- */

/* A sample that is too small is no doubt, since the search enlarges it. */
const analysis_note *capacity_doubt(const capacity_try *t)
{
    static const char *const ids[] = {
        "fluid-unsupported", "fluid-overload", "fluid-mixed", "fluid-warm-up",
        "sample-unsupported", "sample-signalling", "sample-pace", "sample-delay",
        "steady-start-ignored", "steady-start-unsupported", "steady-start-overload",
        "steady-start-pace", "round-robin-in-phase"};
    const analysis_note *note = NULL;
    for (size_t i = 0; t->notes && !note && i < G_N_ELEMENTS(ids); i++)
        note = analysis_notes_find(t->notes, ids[i]);
    return note;
}

bool capacity_is_firm(const capacity_verdict *v, const capacity_try *t)
{
    return v->is_significant && !(v->holds && t->caveat) && !t->is_unsettled &&
           !capacity_doubt(t);
}

bool capacity_fails_only_in_outage(const capacity_try *t)
{
    return t->recovery && t->recovery->is_restored && !t->alone.holds;
}

capacity_try *capacity_try_new(const capacity_question *q, guint index,
                               const capacity_failure *failure)
{
    capacity_try *t = g_new0(capacity_try, 1);
    t->index = index;
    t->value = capacity_value(q, index);
    t->failure = capacity_failure_copy(failure);
    t->overrides = sim_overrides_new();
    t->run_ids = g_array_new(FALSE, FALSE, sizeof(int64_t));
    t->values = g_hash_table_new_full(g_str_hash, g_str_equal, g_free,
                                      (GDestroyNotify)g_array_unref);
    return t;
}

void capacity_try_free(capacity_try *t)
{
    if (!t)
        return;
    capacity_failure_free(t->failure);
    capacity_network_free(t->network);
    sim_plan_free(t->plan);
    g_array_unref(t->overrides);
    g_array_unref(t->run_ids);
    g_hash_table_unref(t->values);
    g_slist_free(t->unbounded);
    g_free(t->recovery);
    g_clear_pointer(&t->notes, g_ptr_array_unref);
    g_free(t);
}

void capacity_add(capacity_policy *p, capacity_try *t)
{
    guint at = 0;
    while (at < p->tries->len && ((capacity_try *)p->tries->pdata[at])->index <= t->index)
        at++;
    g_ptr_array_insert(p->tries, (gint)at, t);
}

void capacity_forget(capacity_policy *p, guint index)
{
    for (guint i = p->tries->len; i-- > 0;)
        if (((const capacity_try *)p->tries->pdata[i])->index == index)
            g_ptr_array_remove_index(p->tries, i);
}
