/* See sample.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/sample.h"

#include <math.h>
#include <stdio.h>

#include "models/config/config_nodes.h"
#include "models/config/config_scale.h"
#include "sim/capacity/answer.h"
#include "sim/capacity/bounds.h"

/* ---- the size of a sample -------------------------------------------------------------------- */

/* Kish's effective sample size: few sessions that carry much of the traffic lower it. */
static double effective_sessions(const capacity_network *n)
{
    double sum = 0;
    ANALYSIS_EACH_IN(const capacity_traffic, t, n->traffic)
        if (t->bps > 0 && t->nodes > 0)
            sum += t->bps / n->traffic_bps * t->bps / n->traffic_bps / t->nodes;
    return sum * n->nodes > 1 ? 1 / sum : n->nodes;
}

/* What matters is how many sessions fill an agent, so spare agents add little to the sample. A
 * sample that would take long, because of many agents or short sessions, starts smaller: the
 * confirmation shows if that was too small. An overloaded network loses its excess with any sample.
 */
static double sessions_wanted(const model_settings *s, const capacity_network *n)
{
    static const double PER_FULL_AGENT = 1000, FEWEST_PER_FULL_AGENT = 250, PER_AGENT = 50;
    static const double QUICK = 4000;       /* long sessions that take about half a second */
    const double agents = MAX(n->in_service, 1);
    const double load = fmin(fmax(n->load, n->binding_load), 1);
    const double in_smallest = isfinite(n->capacity_bps) && n->smallest_bps > 0
        ? n->capacity_bps / n->smallest_bps : agents;
    const double turnover = (double)model_nodes_count(s->config) / fmax(n->nodes, 1);
    const double usual = fmin(PER_FULL_AGENT * fmax(load * agents, 1), 2 * QUICK / (1 + turnover));
    const double wanted = fmax(usual, FEWEST_PER_FULL_AGENT * load * in_smallest);
    return fmax(n->mean_load > 1 ? wanted / CAPACITY_ENLARGEMENT : wanted, PER_AGENT * agents);
}

/* A multiple of CAPACITY_ENLARGEMENT, or 1. */
static int64_t automatic_scale(const model_settings *s, const capacity_network *n)
{
    g_autofree char *obstacle = model_scale_obstacle(s);
    const double scale = fmin(effective_sessions(n) / sessions_wanted(s, n),
                              model_scale_largest(s, NULL));
    return obstacle ? 1 : MAX((int64_t)(scale / CAPACITY_ENLARGEMENT) * CAPACITY_ENLARGEMENT, 1);
}

int64_t capacity_scale_for(const sim_config *config, guint enlarged)
{
    g_autoptr(capacity_network) network = capacity_network_new(config);
    if (!network)
        return 0;
    model_settings *s = model_settings_new(config, NULL);
    const int64_t own = s->mobile_nodes->scale, automatic = automatic_scale(s, network);
    model_settings_free(s);
    /* A scenario's own sample serves for the search or, if it is large enough, to confirm. */
    const int64_t scale = own == 1 ? automatic
                        : own * CAPACITY_ENLARGEMENT <= automatic ? own * CAPACITY_ENLARGEMENT
                                                                  : own;
    return MAX(scale / enlarged, 1);
}

/* ---- the confirmation ------------------------------------------------------------------------ */

/* Might all sessions give another verdict on this value? If the error has halved from the smaller
 * sample to this one, what remains of it is the difference between them (Richardson
 * extrapolation). */
static bool verdict_may_change(const capacity_policy *p, const capacity_try *t,
                               const capacity_try *before)
{
    if (t->network->scale == 1 || (!t->asked.holds && capacity_is_ruled_out(p, t->network)))
        return false;
    if (!before || before->asked.holds != t->asked.holds)
        return true;
    const double extrapolated = 2 * t->asked.miss - before->asked.miss;
    return t->asked.miss > 1 ? extrapolated < 1 : extrapolated > 1;
}

/* The try that leaves the policy's answer in doubt, or NULL. */
static const capacity_try *unsettled_try(const capacity_question *q, const capacity_policy *p,
                                         const capacity_policy *before)
{
    const capacity_range *r = &p->asked;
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

/* "3 or more with one in 400 sessions". Free with g_free. */
static char *answer_of_sample(const capacity_question *q, const capacity_policy *p)
{
    g_autofree char *values = capacity_short(q, p);
    const capacity_try *t = p->asked.found ? capacity_limit(q, p) : capacity_nearest(p);
    return t->network->scale == 1
        ? g_strdup_printf("%s with all sessions", values)
        : g_strdup_printf("%s with one in %" G_GINT64_FORMAT, values, t->network->scale);
}

/* Both answers have their tries. Afterwards `p` has none, and `before` has those of `p`. */
static void begin_larger_sample(capacity_policy *p, capacity_policy *before)
{
    GPtrArray *tries = before->tries;
    before->tries = p->tries;
    before->asked = p->asked;
    p->tries = tries;
    g_ptr_array_set_size(p->tries, 0);
    capacity_forget_rest(p);
    p->asked = p->eased = (capacity_range){0};
    p->enlarged *= CAPACITY_ENLARGEMENT;
}

static bool enlarge_sample(const capacity_question *q, capacity_policy *p, capacity_policy *before)
{
    static const double MOST_SIMULATED = 150000;    /* a run then takes about half a minute */
    const capacity_try *t = unsettled_try(q, p, before);
    if (!t && !p->samples)
        return false;
    g_autofree char *earlier = p->samples ? g_steal_pointer(&p->samples)
                                          : answer_of_sample(q, before);
    g_autofree char *latest = answer_of_sample(q, p);
    p->samples = g_strconcat(earlier, "; ", latest, NULL);
    p->is_unsettled = t && t->network->nodes / (double)t->network->scale * CAPACITY_ENLARGEMENT >
                           MOST_SIMULATED;
    if (!t || p->is_unsettled)
        return false;
    fprintf(stderr, "plan: %s: the verdict on %s may depend on the size of the sample, so a larger "
            "one follows\n", p->name, t->value);
    begin_larger_sample(p, before);
    return true;
}

bool capacity_enlarge_samples(capacity_answer *a)
{
    bool any = false;
    for (guint i = 0; i < capacity_n_searches(a); i++) {
        capacity_policy *p = capacity_search_at(a, i);
        if (p->is_final)
            continue;
        p->is_final = !enlarge_sample(a->question, p, capacity_search_at(a->rough, i));
        any = any || !p->is_final;
        ANALYSIS_EACH(capacity_try, t, p->tries)
            t->is_unsettled = p->is_unsettled;
    }
    return any;
}
