/* Decides from the tests which metrics have moved, and gives each policy its answer. See regress.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <string.h>

#include "analysis/regress/regress.h"
#include "analysis/stats/interval.h"

static GPtrArray *all_policies(const analysis_regress *r)
{
    GPtrArray *list = g_ptr_array_new();
    ANALYSIS_EACH(const analysis_regress_scenario, s, r->scenarios)
        for (guint k = 0; k < s->policies->len; k++)
            g_ptr_array_add(list, g_ptr_array_index(s->policies, k));
    return list;
}

/* p of a metric's test; NAN if the values of each pair are equal, which needs no test. */
static double p_of(const analysis_paired *d)
{
    return d->method == ANALYSIS_EQUAL ? NAN : d->p;
}

/* Seeds are the same on both sides, so even a difference of nanoseconds can be significant. */
static bool is_visible(const analysis_metric_row *row, const analysis_paired *d)
{
    static const double LEAST = 0.001;
    if (analysis_metric_better(row, d->a.mean, d->b.mean) != 0)
        return true;
    return fabs(d->difference.mean) > LEAST * fabs(d->a.mean) &&
           strcmp(analysis_value_text(row->unit, d->a.mean),
                  analysis_value_text(row->unit, d->b.mean)) != 0;
}

static bool measures_loss(const analysis_move *m)
{
    return strcmp(m->name, "loss_ratio") == 0;
}

static bool measures_unserved(const analysis_move *m)
{
    return measures_loss(m) || strcmp(m->name, "never_served_nodes") == 0;
}

/* Has the loss, or the number of nodes that were never served, more than doubled, and grown by more
 * than the metric's threshold? */
static bool is_large_harm(const analysis_move *m)
{
    return measures_unserved(m) && m->direction < 0 && m->pair.b.mean > 2 * m->pair.a.mean;
}

static void judge_move(analysis_move *m, double p_holm_with_zeros, double level)
{
    const bool differs =
        fmin(m->p_holm, m->p_holm_default) < 1 - level && is_visible(m->row, &m->pair);
    /* A trifling change in the length of outages must not hide a large one in their number. */
    const analysis_paired *all = &m->with_zeros;
    const bool tells_more = differs
        ? m->direction == 0 && analysis_metric_better(m->row, all->a.mean, all->b.mean) != 0
        : is_visible(m->row, all);
    m->only_with_zeros = all->n > m->pair.n && p_holm_with_zeros < 1 - level && tells_more;
    if (m->only_with_zeros) {
        m->p_holm = p_holm_with_zeros;
        m->withheld = NULL;
    }
    m->moved = differs || m->only_with_zeros;
    if (!differs)
        return;
    m->interval = analysis_test_interval(&m->pair, m->differences, level);
    m->verdict = m->withheld ? 0 : m->direction;
}

typedef enum test_family { ALL_TESTS, DEFAULT_TESTS, ALL_WITH_ZEROS } test_family;

/* The p values of analysis_move, corrected by Holm; g_free. */
static double *corrected_family(const GPtrArray *moves, test_family family)
{
    g_autofree double *p = g_new(double, moves->len + 1);
    for (guint i = 0; i < moves->len; i++) {
        const analysis_move *m = g_ptr_array_index(moves, i);
        const analysis_paired *test = family == ALL_WITH_ZEROS ? &m->with_zeros : &m->pair;
        p[i] = m->is_default || family != DEFAULT_TESTS ? p_of(test) : NAN;
    }
    double *adjusted = g_new(double, moves->len + 1);
    analysis_holm(p, moves->len, adjusted);
    return adjusted;
}

/* A family for Holm's correction has one policy's tests in all scenarios. So a policy's answers do
 * not depend on which other policies were tested. */
static void correct_policy(analysis_regress *r, const GPtrArray *policies, const char *label)
{
    g_autoptr(GPtrArray) moves = g_ptr_array_new();
    ANALYSIS_EACH(const analysis_regress_policy, p, policies)
        for (guint k = 0; strcmp(p->policy, label) == 0 && k < p->moves->len; k++)
            g_ptr_array_add(moves, g_ptr_array_index(p->moves, k));
    g_autofree double *among_all = corrected_family(moves, ALL_TESTS);
    g_autofree double *among_default = corrected_family(moves, DEFAULT_TESTS);
    g_autofree double *with_zeros = corrected_family(moves, ALL_WITH_ZEROS);
    for (guint i = 0; i < moves->len; i++) {
        analysis_move *m = g_ptr_array_index(moves, i);
        m->p_holm = among_all[i];
        m->p_holm_default = among_default[i];
        r->tests += isnan(m->p_holm) ? 0 : 1;
        judge_move(m, with_zeros[i], r->level);
    }
}

analysis_harm analysis_regress_harm(const analysis_regress_policy *p)
{
    analysis_harm harm = ANALYSIS_NO_HARM;
    ANALYSIS_EACH(const analysis_move, m, p->moves)
        if (m->verdict < 0)
            harm = MAX(harm, measures_unserved(m) ? ANALYSIS_SERVES_LESS : ANALYSIS_OTHER_HARM);
    return harm;
}

/* No gain stands beside a significantly higher loss, or more nodes never served. The service rule
 * of `compare` does not ensure that, because it tests lost and queued packets together. */
static void withhold_gains_beside_harm(const analysis_regress_policy *p)
{
    const char *reason = NULL;
    ANALYSIS_EACH(const analysis_move, m, p->moves)
        if (measures_unserved(m) && m->moved && m->direction < 0)
            reason = measures_loss(m) ? "the new code loses more packets"
                                      : "the new code serves fewer nodes";
    ANALYSIS_EACH(analysis_move, m, p->moves)
        if (reason && m->verdict > 0) {
            m->verdict = 0;
            m->withheld = reason;
        }
}

static analysis_answer policy_answer_of(const analysis_regress_policy *p)
{
    bool may_harm = false;
    ANALYSIS_EACH(const analysis_move, m, p->moves) {
        if (m->moved)
            return ANALYSIS_MOVED;
        may_harm |= m->may_harm;
    }
    if (may_harm || p->incomparable->len > 0)
        return ANALYSIS_NOT_JUDGED;
    if (p->differing + p->remeasured > 0 || p->ran_before)
        return ANALYSIS_CHANGED;
    if (p->skipped)
        return ANALYSIS_SKIPPED;
    return p->unmatched > 0 ? ANALYSIS_NO_BASELINE : ANALYSIS_IDENTICAL;
}

/* One brief overload can double a mean that is nearly zero. Such a rise is taken for chance if many
 * pairs give no evidence of it, even without Holm's correction, and if it would be small even if it
 * all fell in one run. A gain in one run does not offset a collapse in another. */
static bool is_chance_harm(const analysis_move *m, guint nodes, double level)
{
    enum { MANY_PAIRS = 20, MANY_NODES = 5 };
    const double limit = measures_loss(m) ? ANALYSIS_FAR_MORE : fmin(MANY_NODES, nodes / 10.0);
    double total = 0;
    for (size_t i = 0; i < m->pair.n; i++)
        total += m->differences[i];
    return m->pair.n >= MANY_PAIRS && m->pair.p >= 1 - level &&
           fmax(total, m->pair.difference.most) < limit;
}

static void mark_possible_harms(const analysis_regress_policy *p, double level)
{
    ANALYSIS_EACH(analysis_move, m, p->moves)
        if (!m->moved && is_large_harm(m)) {
            m->is_ignored_rise = is_chance_harm(m, p->nodes, level);
            m->may_harm = !m->is_ignored_rise;
        }
}

void analysis_regress_judge(analysis_regress *r)
{
    enum { FEW = 8 };
    g_autoptr(GPtrArray) policies = all_policies(r);
    guint fewest = G_MAXUINT;
    g_autoptr(GHashTable) corrected = g_hash_table_new(g_str_hash, g_str_equal);
    ANALYSIS_EACH(const analysis_regress_policy, p, policies)
        if (g_hash_table_add(corrected, (gpointer)p->policy))
            correct_policy(r, policies, p->policy);
    ANALYSIS_EACH(analysis_regress_policy, p, policies) {
        mark_possible_harms(p, r->level);
        withhold_gains_beside_harm(p);
        p->answer = policy_answer_of(p);
        if (p->answer == ANALYSIS_CHANGED)
            fewest = MIN(fewest, p->pairs);
    }
    if (fewest < FEW)
        g_ptr_array_add(r->notes, g_strdup_printf("with %u replication%s even a large difference "
            "can go undetected: `no metric moved` is weak evidence", fewest,
            fewest == 1 ? "" : "s"));
}

guint analysis_regress_count(const analysis_regress *r, analysis_answer answer)
{
    g_autoptr(GPtrArray) policies = all_policies(r);
    guint n = 0;
    for (guint i = 0; i < policies->len; i++)
        n += ((const analysis_regress_policy *)g_ptr_array_index(policies, i))->answer == answer;
    for (guint i = 0; answer == ANALYSIS_SKIPPED && i < r->scenarios->len; i++)
        n += ((const analysis_regress_scenario *)g_ptr_array_index(r->scenarios, i))->skipped
             != NULL;
    return n;
}
