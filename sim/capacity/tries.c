/* See tries.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/tries.h"

#include <math.h>
#include <string.h>

#include "sim/cli/cli.h"

int capacity_results(const char *db, analysis_results **results)
{
    GError *error = NULL;
    *results = analysis_results_open(db, &error);
    return *results ? SIM_EXIT_DONE : sim_cli_failure("plan", error);
}

/* ---- policies ------------------------------------------------------------------------------- */

void capacity_forget_rest(capacity_policy *policy)
{
    if (!policy->rest)
        return;
    g_clear_pointer(&policy->rest->requirements, g_ptr_array_unref);
    g_free(policy->rest->site);
    g_clear_pointer(&policy->rest, g_free);
}

static void free_policy(gpointer p)
{
    capacity_policy *policy = p;
    g_free(policy->name);
    g_ptr_array_unref(policy->requirements);
    g_ptr_array_unref(policy->tries);
    capacity_forget_rest(policy);
    g_free(policy->samples);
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

bool capacity_limits_loss(const analysis_requirement *r)
{
    return strcmp(r->metric, "loss_ratio") == 0 && r->op[0] == '<';
}

/* class: "@sensors", or "" for all nodes. */
static void add_loss_guard(capacity_policy *p, const char *class)
{
    g_autofree char *text = g_strdup_printf("loss_ratio%s<=%g %%", class, 100 * ANALYSIS_FAR_MORE);
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements)
        if (strcmp(r->text, text) == 0)
            return;
    g_ptr_array_add(p->requirements, analysis_requirement_parse(text, NULL));
}

/* Lost packets load no agent and have no delay, so a network that loses many would meet any
 * requirement on those. A limit on loss that the user has stated replaces the guards. */
static void add_loss_guards(capacity_policy *p)
{
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements)
        if (r->op[0] == '<' && (g_str_has_prefix(r->metric, "loss_ratio") ||
                                strcmp(r->metric, "lost_packets") == 0))
            return;
    for (guint i = 0; i < p->n_stated; i++) {
        const char *metric = ((const analysis_requirement *)p->requirements->pdata[i])->metric;
        if (!analysis_metric_row_find(metric)->by_loss && !g_str_has_prefix(metric, "peak_load"))
            continue;
        add_loss_guard(p, "");
        if (strchr(metric, '@'))
            add_loss_guard(p, strchr(metric, '@'));
    }
}

static analysis_requirement *requirement_copy(const analysis_requirement *r)
{
    analysis_requirement *copy = g_memdup2(r, sizeof *r);
    copy->text = g_strdup(r->text);
    copy->policy = g_strdup(r->policy);
    copy->metric = g_strdup(r->metric);
    return copy;
}

void capacity_begin(capacity_answer *a, const char *name, const char *dead_site)
{
    capacity_policy *p = g_new0(capacity_policy, 1);
    p->name = g_strdup(name);
    p->dead_site = dead_site;
    p->sizes_buffers = strstr(a->question->key, "queue-limit") != NULL;
    p->tries = g_ptr_array_new_with_free_func((GDestroyNotify)capacity_try_free);
    p->requirements = g_ptr_array_new_with_free_func((GDestroyNotify)analysis_requirement_free);
    ANALYSIS_EACH(const analysis_requirement, r, a->question->requirements)
        if (!r->policy || analysis_is_policy(name, r->policy))
            g_ptr_array_add(p->requirements, requirement_copy(r));
    p->n_stated = p->requirements->len;
    add_loss_guards(p);
    g_ptr_array_add(dead_site ? a->sites : a->policies, p);
}

bool capacity_is_eased(const capacity_policy *p)
{
    return p->rest && p->rest->requirements;
}

const capacity_verdict *capacity_current(const capacity_policy *p, const capacity_try *t)
{
    return capacity_is_eased(p) ? &t->eased : &t->asked;
}

capacity_range *capacity_current_range(capacity_policy *p)
{
    return capacity_is_eased(p) ? &p->eased : &p->asked;
}

/* ---- tries ---------------------------------------------------------------------------------- */

const sim_override *capacity_varied(const capacity_question *q, guint index)
{
    return &g_array_index(q->values, sim_override, index);
}

const char *capacity_value(const capacity_question *q, guint index)
{
    return capacity_varied(q, index)->value;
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
    g_clear_pointer(&t->values, g_hash_table_unref);
    g_free(t->caveat);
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

/* Small differences in the required metrics are noise, such as that of handover losses. The load on
 * the remaining agents then shows better which failure costs more. */
static bool costs_more(const capacity_try *a, const capacity_try *b)
{
    static const double NOISE = 0.2;        /* as a share of the limit, or of a larger mean */
    if (a->alone.holds != b->alone.holds)
        return b->alone.holds;
    if (a->alone.holds && !a->caveat != !b->caveat)
        return a->caveat;
    if (fabs(a->alone.miss - b->alone.miss) > NOISE * fmax(fmin(a->alone.miss, b->alone.miss), 1))
        return a->alone.miss > b->alone.miss;
    if (fabs(a->network->load - b->network->load) > 1e-9)
        return a->network->load > b->network->load;
    return a->busiest > b->busiest;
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

guint capacity_n_failures(const capacity_policy *p, guint index)
{
    const capacity_try *t = capacity_costliest(p, index);
    return t ? t->n_failures : 0;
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
        if (!nearest || t->asked.miss < nearest->asked.miss)
            nearest = t;
    return nearest;
}

capacity_try *capacity_limit(const capacity_question *q, const capacity_policy *p)
{
    const capacity_range *r = p->eased.found ? &p->eased : &p->asked;
    bool largest = r->first == 0 && r->last + 1 < q->values->len;
    return r->found ? capacity_find(p, largest ? r->last : r->first) : capacity_nearest(p);
}
