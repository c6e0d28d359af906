/* The verdict on a policy, in sentences. See compare.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <string.h>

#include "analysis/compare/compare_private.h"

typedef struct verdict {
    const analysis_comparison *c;
    guint policy;
    GString *out;
    analysis_standing as;       /* standing of the metrics that `seems` lists */
    const char *reason;         /* of the metrics that `flattered` lists */
} verdict;

typedef enum direction { DOWN, UP, TO_TARGET } direction;

static direction direction_of(const verdict *v, const analysis_compared *m)
{
    return m->distances ? TO_TARGET : m->pairs[v->policy].difference.mean > 0 ? UP : DOWN;
}

/* Is this a count, such as reassignments, that is always 0 under the baseline? The verdict then
 * gives it as a cost instead of a change. */
static bool is_count(const analysis_compared *m)
{
    const analysis_sample *a = &m->cells[0].sample;
    return m->row->counted && (a->n == 0 || (a->mean == 0 && a->sd == 0));
}

/* If some runs of the policy have a count of 0 too, the baseline may owe its zeros to chance. */
static bool may_be_chance(const verdict *v, const analysis_compared *m)
{
    bool has_zero = false;
    for (guint i = 0; i < v->c->pairs->len; i++)
        has_zero = has_zero || m->cells[v->policy].values[i] == 0;
    return has_zero && m->cells[0].sample.n > 0 && !analysis_differs(v->c, m, v->policy);
}

static bool is_cost(const verdict *v, const analysis_compared *m)
{
    const analysis_sample *b = &m->cells[v->policy].sample;
    return m->judged && is_count(m) && b->n > 0 && b->mean > m->row->negligible
        && analysis_comparable(v->c, m, v->policy) && !may_be_chance(v, m);
}

static bool stands(const verdict *v, const analysis_compared *m, analysis_standing as)
{
    return !is_cost(v, m) && analysis_standing_of(v->c, m, v->policy) == as;
}

/* "x, y and z". g_free. */
static char *join_parts(const GPtrArray *parts, const char *last)
{
    GString *s = g_string_new(NULL);
    for (guint i = 0; i < parts->len; i++)
        g_string_append_printf(s, "%s%s", i == 0 ? "" : i + 1 < parts->len ? ", " : last,
                               (const char *)g_ptr_array_index(parts, i));
    return g_string_free(s, FALSE);
}

/* Append "lowers x from 3 % to 2 % and y from 4 ms to 1 ms", for metrics with this standing and
 * direction. */
static void add_changes(const verdict *v, const char *verb, analysis_standing as, direction way,
                        GString *to)
{
    g_autoptr(GPtrArray) parts = g_ptr_array_new_with_free_func(g_free);
    ANALYSIS_EACH(const analysis_compared, m, v->c->metrics) {
        if (!stands(v, m, as) || direction_of(v, m) != way)
            continue;
        g_autofree char *change = analysis_compare_change(m, v->policy);
        g_autofree char *best = way == TO_TARGET ? g_strdup_printf(" (best: %g)", m->row->best)
                                                 : g_strdup("");
        bool is_jain = strcmp(m->row->name, "jain_load") == 0;
        g_ptr_array_add(parts, g_strdup_printf("%s from %s%s", is_jain
            ? "Jain's fairness index" : m->words, change, best));
    }
    g_autofree char *all = join_parts(parts, " and ");
    if (parts->len)
        g_string_append_printf(to, "%s%s %s", to->len ? "; " : "", verb, all);
}

static GString *changes(const verdict *v, analysis_standing as)
{
    GString *s = g_string_new(NULL);
    bool worse = as == ANALYSIS_WORSE;      /* what rises comes first, such as loss */
    add_changes(v, worse ? "raises" : "lowers", as, worse ? UP : DOWN, s);
    add_changes(v, worse ? "lowers" : "raises", as, worse ? DOWN : UP, s);
    add_changes(v, "changes", as, TO_TARGET, s);
    return s;
}

/* The words of a maximum, such as "up to 3 reassignments", hold only for the worst run. */
static char *cost_text(const analysis_compared *m, guint policy)
{
    const analysis_cell *cell = &m->cells[policy];
    g_autofree char *figure = analysis_compare_value(
        m, analysis_is_run_maximum(m->row) ? cell->highest : cell->sample.mean);
    const char *at = strstr(m->row->counted, "%s");
    g_autofree char *rest = strcmp(figure, "1") == 0 ? analysis_compare_singular(at + 2)
                                                     : g_strdup(at + 2);
    const bool is_bound = cell->accuracy.lower_bound;
    const bool drops_limit = is_bound && strcmp(rest, " at most") == 0;
    return g_strdup_printf("%.*s%s%s%s", (int)(at - m->row->counted), m->row->counted,
                           analysis_bound_words(&cell->accuracy), figure, drops_limit ? "" : rest);
}

static GString *costs(const verdict *v)
{
    g_autoptr(GPtrArray) parts = g_ptr_array_new_with_free_func(g_free);
    ANALYSIS_EACH(const analysis_compared, m, v->c->metrics)
        if (is_cost(v, m))
            g_ptr_array_add(parts, cost_text(m, v->policy));
    GString *s = g_string_new(parts->len ? "costs " : "");
    g_autofree char *all = join_parts(parts, " and ");
    return g_string_append(s, all);
}

typedef char *(*entry)(const verdict *v, const analysis_compared *m);

bool analysis_has_lower_bound(const analysis_compared *m, guint policy)
{
    return m->cells[0].accuracy.lower_bound || m->cells[policy].accuracy.lower_bound;
}

static bool has_inexact_side(const analysis_compared *m, guint policy)
{
    return analysis_is_inexact(&m->cells[0].accuracy) ||
           analysis_is_inexact(&m->cells[policy].accuracy);
}

/* Inexact values that agree do not show that the true values do, so they have lists of their
 * own. */
static char *same(const verdict *v, const analysis_compared *m)
{
    const analysis_sample *a = &m->pairs[v->policy].a;
    if (!stands(v, m, ANALYSIS_SAME) || has_inexact_side(m, v->policy))
        return NULL;
    g_autofree char *value = analysis_compare_value(m, a->mean);
    return a->sd == 0 ? g_strdup_printf("%s (%s)", m->words, value) : g_strdup(m->words);
}

static char *with_change(const verdict *v, const analysis_compared *m)
{
    g_autofree char *change = analysis_compare_change(m, v->policy);
    return g_strdup_printf("%s (%s)", m->words, change);
}

static char *other(const verdict *v, const analysis_compared *m)
{
    return stands(v, m, ANALYSIS_OTHER) ? with_change(v, m) : NULL;
}

/* Why the metric's difference does not count, or NULL. */
static const char *reason_against(const verdict *v, const analysis_compared *m)
{
    return is_cost(v, m) ? NULL : analysis_not_counted(v->c, m, v->policy);
}

static char *flattered(const verdict *v, const analysis_compared *m)
{
    if (g_strcmp0(reason_against(v, m), v->reason) != 0)
        return NULL;
    return analysis_unmeasured(v->c, m, v->policy) ? g_strdup(m->words) : with_change(v, m);
}

static char *verdict_alike(const verdict *v, const analysis_compared *m)
{
    if (!stands(v, m, ANALYSIS_SMALL) || has_inexact_side(m, v->policy))
        return NULL;
    g_autofree char *both = analysis_compare_both(m, v->policy);
    return g_strdup_printf("%s (%s)", m->words, both);
}

static char *bounds_alike(const verdict *v, const analysis_compared *m)
{
    bool alike = stands(v, m, ANALYSIS_SMALL) || stands(v, m, ANALYSIS_SAME);
    return alike && analysis_has_lower_bound(m, v->policy) ? with_change(v, m) : NULL;
}

static char *coarse_alike(const verdict *v, const analysis_compared *m)
{
    const bool alike = stands(v, m, ANALYSIS_SMALL) || stands(v, m, ANALYSIS_SAME);
    return alike && has_inexact_side(m, v->policy) && !analysis_has_lower_bound(m, v->policy)
        ? with_change(v, m) : NULL;
}

char *analysis_compare_undecided_text(const analysis_comparison *c, const analysis_compared *m,
                                      guint policy, const char *where, guint open_tests)
{
    g_autofree char *change = analysis_compare_change(m, policy);
    size_t pairs = analysis_pairs_to_decide_among(m, policy, c->level, open_tests);
    const char *small = analysis_has_lower_bound(m, policy) ? "only lower bounds are known" : "";
    const char *needed = analysis_trifling(m, policy) ? small
        : m->pairs[policy].n < ANALYSIS_PILOT_PAIRS || pairs == 0 ? ""
        : analysis_print("needs about %zu%creplications", pairs, ANALYSIS_JOINT);
    const bool is_vetoed = m->p_holm[policy] < 1 - c->level && !analysis_differs(c, m, policy) &&
                           !analysis_trifling(m, policy);
    const char *veto = !is_vetoed ? ""
        : m->pairs[policy].interval.known ? "the confidence interval of the difference includes 0"
        : "p is small, but an approximate confidence interval includes 0";
    if (!*veto && !*needed)
        return g_strdup_printf("%s%s from %s", m->words, where, change);
    return g_strdup_printf("%s%s from %s (%s%s%s)", m->words, where, change, veto,
                           *veto && *needed ? "; " : "", needed);
}

const char *analysis_compare_assumption(const char *text)
{
    return g_regex_match_simple("needs\\s+about\\s", text, G_REGEX_RAW, 0)
        ? "These numbers assume the observed differences and variances (80 % power)." : NULL;
}

static char *unsure(const verdict *v, const analysis_compared *m)
{
    if (is_cost(v, m) || !analysis_undecided(v->c, m, v->policy))
        return NULL;
    return analysis_compare_undecided_text(v->c, m, v->policy, "",
                                           analysis_compare_open_tests(v->c, v->policy));
}

/* The change of a metric in a single pair of runs, which no test can judge; or NULL. */
static char *seems(const verdict *v, const analysis_compared *m)
{
    bool told = !is_cost(v, m) && analysis_seems(v->c, m, v->policy) == v->as;
    return told ? with_change(v, m) : NULL;
}

/* A metric that both policies have in one pair only, or that only one of them has at all: "delay
 * p99 (20 ms under x, none under y)". */
static char *too_few(const verdict *v, const analysis_compared *m)
{
    const analysis_sample *a = &m->cells[0].sample, *b = &m->cells[v->policy].sample;
    const analysis_paired *d = &m->pairs[v->policy];
    if (!m->judged || is_cost(v, m) || !analysis_comparable(v->c, m, v->policy))
        return NULL;
    if (d->n == 1 && v->c->pairs->len > 1)
        return with_change(v, m);
    if ((a->n == 0) == (b->n == 0))
        return NULL;
    g_autofree char *value = analysis_compare_value(m, a->n ? a->mean : b->mean);
    return g_strdup_printf("%s (%s under %s, none under %s)", m->words, value,
                           v->c->policies[a->n ? 0 : v->policy],
                           v->c->policies[a->n ? v->policy : 0]);
}

/* Are all primary metrics to be tested, and was none of them found worse? */
static bool is_praise(const verdict *v)
{
    ANALYSIS_EACH(const analysis_compared, m, v->c->metrics)
        if ((m->row->primary && !m->judged) || stands(v, m, ANALYSIS_WORSE))
            return false;
    return true;
}

/* List an untested metric that more than doubles, if it is a cost or primary, or if the verdict
 * names no drawback. */
static char *doubled(const verdict *v, const analysis_compared *m)
{
    static const double FEWER = 5;      /* stricter p, since many metrics are checked here */
    const analysis_paired *d = &m->pairs[v->policy];
    bool worse = analysis_hint_of(v->c, m, v->policy) == ANALYSIS_WORSE
        && d->p < (1 - v->c->level) / FEWER;
    if (!worse || d->a.mean <= 0 || d->b.mean <= 2 * d->a.mean)
        return NULL;
    bool told = m->row->role == ANALYSIS_COST || m->row->primary
        || (m->row->role == ANALYSIS_BENEFIT && is_praise(v));
    g_autofree char *change = analysis_compare_change(m, v->policy);
    return told ? g_strdup_printf("%s (%s; test it with --metric%c%s)", m->words, change,
                                  ANALYSIS_JOINT, m->name) : NULL;
}

static char *classless(const verdict *v, const analysis_compared *m)
{
    return m->lacks_classes && m->pairs[v->policy].n > 0 ? with_change(v, m) : NULL;
}

static void put_verdict_list(const verdict *v, const char *head, entry of)
{
    g_autoptr(GPtrArray) parts = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; i < v->c->metrics->len; i++) {
        char *part = of(v, g_ptr_array_index(v->c->metrics, i));
        if (part)
            g_ptr_array_add(parts, part);
    }
    g_autofree char *all = join_parts(parts, ", ");
    g_autofree char *line = g_strconcat(head, ": ", all, NULL);
    if (parts->len)
        analysis_format_wrap(v->out, line);
}

static void put_sentence(const verdict *v, const char *who, const GString *what)
{
    g_autofree char *line = g_strconcat(who, " ", what->str, ".", NULL);
    if (what->len)
        analysis_format_wrap(v->out, line);
}

/* Is a difference undecided that would matter if it were real? */
static bool lacks_power(const verdict *v)
{
    ANALYSIS_EACH(const analysis_compared, m, v->c->metrics)
        if (!is_cost(v, m) && analysis_undecided(v->c, m, v->policy) &&
            !analysis_trifling(m, v->policy))
            return true;
    return false;
}

/* Is a difference significant, but too small to be called better or worse? */
static bool has_small_difference(const verdict *v)
{
    ANALYSIS_EACH(const analysis_compared, m, v->c->metrics)
        if (stands(v, m, ANALYSIS_SMALL) && analysis_differs(v->c, m, v->policy))
            return true;
    return false;
}

/* Names the metrics whose differences do not count; "" if there are none. g_free. */
static char *uncounted_metrics(const verdict *v)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    ANALYSIS_EACH(const analysis_compared, m, v->c->metrics)
        if (stands(v, m, ANALYSIS_FLATTERED))
            g_ptr_array_add(names, (gpointer)m->words);
    return join_parts(names, " and ");
}

/* Returns true if --by-class skips a metric because that metric has no per-class values. */
static bool omits_classless(const verdict *v)
{
    ANALYSIS_EACH(const analysis_compared, m, v->c->metrics)
        if (m->lacks_classes)
            return true;
    return false;
}

static bool has_paired_values(const verdict *v)
{
    ANALYSIS_EACH(const analysis_compared, m, v->c->metrics)
        if (m->judged && m->pairs[v->policy].n > 0)
            return true;
    return false;
}

/* Write the improvements, then the drawbacks; the other way round if the policy loses far more
 * packets. */
static void put_changes(const verdict *v)
{
    const char *who = v->c->policies[v->policy];
    bool lossy = analysis_loses_more(v->c, 0, v->policy, ANALYSIS_FAR_MORE);
    g_autoptr(GString) first = changes(v, lossy ? ANALYSIS_WORSE : ANALYSIS_BETTER);
    g_autoptr(GString) second = changes(v, lossy ? ANALYSIS_BETTER : ANALYSIS_WORSE);
    g_autoptr(GString) cost = costs(v);
    /* A cost alone must not read as the result while the benefits are undecided. */
    const bool is_open = first->len + second->len == 0 && lacks_power(v);
    /* The table may mark a cost as significant, so the sentence must exclude it. */
    if (is_open)
        analysis_format_wrap(v->out, analysis_print(
            v->c->pairs->len < analysis_fewest_runs(v->c->level)
                ? "Too few replications (%u) to decide whether %s is better or worse%s%s."
                : "These %u replications do not show whether %s is better or worse%s%s.",
            v->c->pairs->len, who, omits_classless(v) ? " in the metrics of classes" : "",
            cost->len > 0 ? ", apart from its cost" : ""));
    put_sentence(v, who, first);
    put_sentence(v, first->len ? "But it" : who, second);
    put_sentence(v, first->len + second->len ? "It" : who, cost);
    if (is_open || first->len + second->len > 0)
        return;
    g_autofree char *uncounted = uncounted_metrics(v);
    /* A cost is stated whether or not it is significant, so "no other metric" would be false. */
    if (!has_paired_values(v))
        analysis_format_wrap(v->out, "Not compared: no replication has a value under both.");
    else if (*uncounted)
        analysis_format_wrap(v->out, analysis_print("No verdict: %s cannot be compared, and no "
                                                    "other metric shows a benefit.", uncounted));
    else if (cost->len > 0)
        analysis_format_wrap(v->out, analysis_print("It shows no benefit%s that is significant%s.",
            omits_classless(v) ? " among the metrics of classes" : "",
            has_small_difference(v) ? " and large enough to matter" : ""));
    else
        analysis_format_wrap(v->out, analysis_print(
            "No tested metric%s is significantly better or worse%s.",
            omits_classless(v) ? " of classes" : "",
            has_small_difference(v) ? " by enough to matter" : ""));
}

/* Write one list for each reason. */
static void put_not_counted(const verdict *v)
{
    g_autoptr(GHashTable) told = g_hash_table_new(g_str_hash, g_str_equal);
    ANALYSIS_EACH(const analysis_compared, m, v->c->metrics) {
        verdict of_reason = *v;
        of_reason.reason = reason_against(v, m);
        if (of_reason.reason && g_hash_table_add(told, (gpointer)of_reason.reason))
            put_verdict_list(&of_reason, analysis_print("Not counted, since %s", of_reason.reason),
                             flattered);
    }
}

/* A policy may earn its gain by reassignments that the warm-up hides from its cost. */
static void put_warm_up(const verdict *v)
{
    const guint sides[] = {v->policy, 0};
    g_autoptr(GString) who = g_string_new(NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(sides); i++) {
        double moves = analysis_compare_warm_up_moves(v->c, sides[i]);
        g_autofree char *figure = analysis_compare_digits(moves, moves);
        if (moves > 0 && who->len > 0)
            g_string_append_printf(who, ", and %s %s", v->c->policies[sides[i]], figure);
        else if (moves > 0)
            g_string_printf(who, "%s makes %s reassignment%s per run", v->c->policies[sides[i]],
                            figure, moves == 1 ? "" : "s");
    }
    put_sentence(v, "In the warm-up, which the metrics exclude,", who);
}

/* One pair proves nothing, so only list its differences. */
static void put_one_pair(const verdict *v)
{
    static const struct { const char *head; analysis_standing as; } lists[] = {
        {"Better in this replication", ANALYSIS_BETTER},
        {"Worse in this replication", ANALYSIS_WORSE},
        {"Different in this replication", ANALYSIS_OTHER}};
    g_autoptr(GString) cost = costs(v);
    g_string_append(v->out, "One paired replication: too few to test for significance.\n");
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++)
        put_verdict_list(&(verdict){v->c, v->policy, v->out, lists[i].as, NULL}, lists[i].head,
                         seems);
    put_not_counted(v);
    put_sentence(v, v->c->policies[v->policy], cost);
    put_warm_up(v);
}

/* This remark comes first in a verdict, since it changes what all differences mean. */
static void put_idle_failures(const verdict *v)
{
    const guint sides[] = {v->policy, 0};
    for (size_t i = 0; i < G_N_ELEMENTS(sides); i++)
        if (v->c->idle[sides[i]].note)
            analysis_format_wrap(v->out, analysis_print("%s.", v->c->idle[sides[i]].note));
}

void analysis_compare_verdict(const analysis_comparison *c, guint policy, bool brief, GString *out)
{
    verdict v = {c, policy, out, ANALYSIS_UNTESTED, NULL};
    put_idle_failures(&v);
    if (c->pairs->len == 1) {
        put_one_pair(&v);
    } else {
        put_changes(&v);
        put_warm_up(&v);
        put_verdict_list(&v, "Not tested, but more than doubled", doubled);
        put_not_counted(&v);
        put_verdict_list(&v, "Different, neither better nor worse", other);
        const gsize start = out->len;
        /* With more pairs, each entry says how many replications it needs. */
        put_verdict_list(&v, c->pairs->len >= ANALYSIS_PILOT_PAIRS ? "Not significant"
            : analysis_print("Not significant with only %u replications", c->pairs->len), unsure);
        const char *assumption = analysis_compare_assumption(out->str + start);
        if (assumption)
            analysis_format_wrap(out, assumption);
    }
    put_verdict_list(&v, "Tested only without --by-class", classless);
    put_verdict_list(&v, "Too few values to judge", too_few);
    if (brief)
        return;
    put_verdict_list(&v, "Undecided, since only lower bounds are known", bounds_alike);
    put_verdict_list(&v, "Undecided, since too few packets timed the outages", coarse_alike);
    put_verdict_list(&v, "Negligible difference", verdict_alike);
    put_verdict_list(&v, "Identical in every replication", same);
}
