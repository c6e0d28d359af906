/* See search.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/search.h"

#include "analysis/base/files.h"
#include "sim/capacity/bounds.h"
#include "sim/capacity/causes.h"
#include "sim/capacity/health.h"
#include "sim/capacity/judge.h"
#include "sim/capacity/ranking.h"
#include "sim/capacity/recovery.h"
#include "sim/capacity/select.h"
#include "sim/capacity/values.h"

enum {
    FIRST = 3,                  /* runs that a value at the limit gets first */
    FEW = 15, MANY = 100,       /* most runs of a value: if they are long, and if short */
    TOGETHER = 800              /* about so many runs for all values of a policy, if very short */
};
/* Events that the runs of a value may simulate together: about ten seconds of processor time, and
 * three if there are more than MANY runs. FEW runs are always allowed. */
static const int64_t MOST_EVENTS = 50000000, SHORT_EVENTS = 15000000;

typedef struct want {
    guint policy;
    capacity_try *t;
    guint runs;
} want;

typedef struct search {
    const capacity_search *s;
    const capacity_question *question;
    GArray *wants;              /* runs requested in this round */
    GPtrArray *errors;
    bool has_begun;             /* a round was made */
    bool bisects;               /* a policy is still searching for its limit */
} search;

/* ---- what is known about a value without runs ------------------------------------------------ */

typedef struct known {
    const capacity_policy *policy;
    const capacity_policy *rough;   /* answer of the rough search; may be NULL */
    guint n;                    /* number of values */
    guint missing;              /* index of the value that was looked up last */
} known;

static bool is_impossible(const capacity_policy *p, guint i)
{
    return p->possible.found && (i < p->possible.first || i > p->possible.last);
}

/* If the search knows on which side the load is lower, one verdict extends to other values. Returns
 * 1 or 0 if value i is enough or not by that, and -1 if it does not follow. */
static int inferred_verdict(const capacity_policy *p, guint i)
{
    ANALYSIS_EACH(const capacity_try, t, p->tries) {
        const int side = p->easier * ((int)i - (int)t->index);
        if (side != 0 && t->run_ids->len > 0 && t == capacity_find(p, t->index) &&
            t->stated.holds == (side > 0))
            return t->stated.holds;
    }
    return -1;
}

/* Is value i of n enough by the rough search? Returns 1, 0, or -1 if that is unknown. */
static int guess(const capacity_policy *rough, guint n, guint i)
{
    const capacity_range *r = rough ? &rough->stated : NULL;
    if (r && !r->found && rough->enlarged > 0)
        return i == capacity_nearest(rough)->index ? -1 : 0;
    if (!r || !r->found || (r->first > 0 && (i == r->first || i + 1 == r->first)) ||
        (r->last + 1 < n && (i == r->last || i == r->last + 1)))
        return -1;
    return r->first <= i && i <= r->last;
}

static int search_look_up(void *user, guint i)
{
    known *k = user;
    const capacity_try *t = capacity_find(k->policy, i);
    k->missing = i;
    if (t)
        return capacity_current(k->policy, t)->holds;
    if (is_impossible(k->policy, i))
        return 0;
    const int inferred = inferred_verdict(k->policy, i);
    return inferred >= 0 ? inferred : guess(k->rough, k->n, i);
}

/* ---- choosing the runs of a round ------------------------------------------------------------ */

/* Request runs of a try, unless it was requested before in this round. */
static void want_runs(search *x, guint policy, capacity_try *t, guint runs)
{
    for (guint i = 0; i < x->wants->len; i++)
        if (g_array_index(x->wants, want, i).t == t)
            return;
    g_assert(runs > 0);         /* A round without a new run would repeat for ever. */
    want w = {policy, t, runs};
    g_array_append_val(x->wants, w);
}

static guint n_values_tried(const capacity_policy *p)
{
    g_autoptr(GPtrArray) tried = capacity_tried(p);
    return tried->len;
}

static guint most_runs(const search *x, const capacity_policy *p, const capacity_try *t)
{
    int64_t events = MAX(t->events, 1);
    if (x->s->most > 0 || x->s->is_rough)
        return x->s->most > 0 ? x->s->most : FEW;
    return (guint)MAX(CLAMP(MOST_EVENTS / events, FEW, MANY),
                      MIN(SHORT_EVENTS / events, TOGETHER / n_values_tried(p)));
}

/* Did the rough search reach the same verdict on this value? */
static bool is_confirmed(const search *x, guint policy, guint index, const capacity_verdict *v)
{
    if (!x->s->rough)
        return false;
    const capacity_policy *rough = capacity_search_at(x->s->rough, policy);
    const capacity_range *r = &rough->stated;
    return v->holds == (r->found && r->first <= index && index <= r->last);
}

/* Runs of a sample take long, and differ little: an agent has so many sessions that none of them
 * causes a rare overload. So a few runs that agree are enough, significant or not. */
static bool sample_has_runs_enough(const search *x, const capacity_try *t, bool decides)
{
    enum { SEVERAL = 5 };
    static const double FAR = 4;        /* times the limit, or as a fraction of it */
    const capacity_verdict *v = &t->alone;
    const bool is_far = v->miss > FAR || v->miss < 1 / FAR;
    const bool has_several = t->run_ids->len >= SEVERAL;
    if (!decides || v->is_significant)
        return true;
    return x->s->is_rough ? is_far || v->student_excludes || has_several
                          : v->student_excludes && has_several;
}

/* Request more runs of a try, unless its verdict is clear enough, or it has most_runs. decides:
 * the verdict on the value depends on this try. */
static void want_more(search *x, guint policy, capacity_try *t, bool decides)
{
    const capacity_verdict *v = &t->alone;
    const guint n = t->run_ids->len;
    const capacity_policy *p = capacity_search_at(x->s->answer, policy);
    const guint most = most_runs(x, p, t);
    if (t->network->scale > 1) {
        /* The small sample is the cheap place to try a crash several times. */
        const bool needs_repeating = x->s->is_rough && v->holds && capacity_may_be_lucky(t) &&
                                     t == capacity_find(p, t->index);
        if (n < most && (needs_repeating || !sample_has_runs_enough(x, t, decides)))
            want_runs(x, policy, t, MIN((n + 1) / 2, most - n));
        return;
    }
    const bool enough =
        n >= most || ((v->is_significant || !decides) && n >= FIRST) ||
        (v->interval_excludes && (v->needed > most || is_confirmed(x, policy, t->index, v)));
    if (!enough)
        want_runs(x, policy, t, MIN(n < FIRST ? FIRST - n : (guint)MIN((n + 1) / 2, v->needed - n),
                                    most - n));
}

/* A value must withstand each failure, but one failure is enough to rule it out. A failure that
 * leaves less capacity than the costliest may only have been lucky so far. */
static void want_significance(search *x, guint policy, guint index)
{
    const capacity_policy *p = capacity_search_at(x->s->answer, policy);
    const capacity_try *worst = capacity_find(p, index);
    ANALYSIS_EACH(capacity_try, t, p->tries)
        if (t->index == index)
            want_more(x, policy, t, t == worst || worst->alone.holds ||
                                    t->network->load > worst->network->load);
}

/* Try a new value with its failures. If these are partial, extend the costliest. */
static bool want_value(search *x, guint policy, guint index)
{
    capacity_policy *p = capacity_search_at(x->s->answer, policy);
    const capacity_policy *rough = x->s->rough ? capacity_search_at(x->s->rough, policy) : NULL;
    const capacity_try *so_far = capacity_costliest(p, index);
    capacity_setup setup = *x->s->setup;
    setup.enlarged = capacity_enlargement_for(x->question, p, rough, index);
    g_autoptr(GPtrArray) tries = capacity_tries_new(
        &setup, capacity_policy_index(x->s->answer, policy), p, index,
        so_far && so_far->failure->partial ? so_far->failure : NULL, x->errors);
    if (!tries)
        return false;
    capacity_select_failures(p, rough, tries);
    /* A confidence interval needs two runs. Asking for both at once keeps processors busy. */
    const capacity_try *before = capacity_sampled_before(rough, index);
    const guint runs = before && before->alone.holds && x->s->most != 1 ? 2 : 1;
    capacity_forget(p, index);
    while (tries->len > 0) {
        capacity_try *t = g_ptr_array_steal_index(tries, 0);
        t->rough_runs = capacity_accepting_runs(rough, t);
        capacity_add(p, t);
        want_runs(x, policy, t, runs);
    }
    return true;
}

/* After a rough search, values next to a limit may be untried. *i: index of one. After a crash,
 * those that a planned outage or another value has decided need no runs. */
static bool has_untried(const search *x, const capacity_policy *p, const capacity_range *r,
                        guint *i)
{
    guint n = x->question->values->len;
    bool low = r->first > 0, high = r->last + 1 < n;
    const guint beside[] = {low || !high ? r->first : r->last, high ? r->last : r->first,
                            low ? r->first - 1 : r->last, high ? r->last + 1 : r->first};
    for (size_t k = 0; k < G_N_ELEMENTS(beside); k++) {
        *i = beside[k];
        const bool is_decided =
            x->s->outage && (is_impossible(p, *i) || inferred_verdict(p, *i) >= 0);
        if (!capacity_find(p, *i) && !is_decided)
            return true;
    }
    return false;
}

/* Index of a tried value that satisfies the current requirements; 0 if there is none. */
static guint satisfactory_index(const capacity_policy *p)
{
    g_autoptr(GPtrArray) tried = capacity_tried(p);
    ANALYSIS_EACH(const capacity_try, t, tried)
        if (capacity_current(p, t)->holds)
            return t->index;
    return 0;
}

/* Opposed requirements, such as loss and delay for a buffer, may leave a narrow range between the
 * values tried. It would lie next to the nearest one. *i: the middle of a gap there. */
static bool has_gap(const capacity_policy *p, guint *i)
{
    g_autoptr(GPtrArray) tried = capacity_tried(p);
    const capacity_try *nearest = capacity_nearest(p);
    for (guint k = 1; k < tried->len && !p->losses && p->easier == 0; k++) {
        const capacity_try *low = tried->pdata[k - 1], *high = tried->pdata[k];
        *i = (low->index + high->index) / 2;
        if ((low == nearest || high == nearest) && *i > low->index)
            return true;
    }
    return false;
}

static bool want_both(search *x, guint policy, guint a, guint b)
{
    x->bisects = true;
    return want_value(x, policy, a) && (b == a || want_value(x, policy, b));
}

/* 1 or -1 if the higher or lower values of a search have less load; otherwise 0. */
static int easier_side_of(const capacity_policy *p)
{
    static const double LESS = 0.999;
    g_autoptr(GPtrArray) tried = capacity_tried(p);
    const capacity_network *low = ((const capacity_try *)tried->pdata[0])->network;
    const capacity_network *high = ((const capacity_try *)tried->pdata[tried->len - 1])->network;
    const bool falls = high->load < LESS * low->load ||
                       high->binding_load < LESS * low->binding_load;
    const bool rises = low->load < LESS * high->load ||
                       low->binding_load < LESS * high->binding_load;
    return (int)falls - (int)rises;
}

/* The search after a crash starts with the hardest value that suffices for a planned outage, or
 * that its own rough search has found. */
static bool want_first_crash(search *x, guint policy)
{
    capacity_policy *p = capacity_search_at(x->s->answer, policy);
    const capacity_policy *outage = capacity_search_at(x->s->outage, policy);
    const capacity_policy *rough = x->s->rough ? capacity_search_at(x->s->rough, policy) : NULL;
    if (!outage->stated.found)
        return true;
    p->possible = outage->stated;
    p->easier = easier_side_of(outage);
    p->recovery_ns = MAX(p->recovery_ns, rough ? rough->recovery_ns : 0);
    if (rough && !rough->stated.found)
        return want_both(x, policy, capacity_nearest(rough)->index, capacity_nearest(rough)->index);
    const capacity_range *r = rough ? &rough->stated : &outage->stated;
    return want_both(x, policy, p->easier < 0 ? r->last : r->first,
                     p->easier > 0 ? r->first : r->last);
}

/* A search starts with both ends of the values. That of a large network leaves out those that the
 * offered load rules out. */
static bool want_ends(search *x, guint policy)
{
    capacity_policy *p = capacity_search_at(x->s->answer, policy);
    if (p->enlarged == 0)
        return want_both(x, policy, 0, x->question->values->len - 1);
    p->possible = capacity_possible_values(x->s->setup,
                                           capacity_policy_index(x->s->answer, policy), p);
    return want_both(x, policy, p->possible.first, p->possible.last);
}

static capacity_range_hints hints_of(const capacity_question *q, const capacity_policy *p)
{
    return (capacity_range_hints){
        .inside = satisfactory_index(p),
        .near_limit = p->possible.first > 0 || p->easier > 0 ? p->possible.first : p->possible.last,
        .is_ordered = p->enlarged > 0 && g_ascii_strtod(capacity_value(q, 0), NULL) != 0};
}

static bool want_next(search *x, guint policy)
{
    capacity_policy *p = capacity_search_at(x->s->answer, policy);
    guint n = x->question->values->len;
    const capacity_answer *rough = x->s->rough;
    if (p->tries->len == 0 && x->s->outage)
        return want_first_crash(x, policy);
    if (p->tries->len == 0 && !rough)
        return want_ends(x, policy);
    const capacity_range *before = rough ? &capacity_search_at(rough, policy)->stated : NULL;
    if (p->tries->len == 0 && p->enlarged > 0 && before->found && before->last + 1 == n)
        return want_both(x, policy, before->first, before->first > 0 ? before->first - 1 : n - 1);
    known k = {.policy = p, .n = n,
               .rough = rough && !p->losses ? capacity_search_at(rough, policy) : NULL};
    capacity_range *range = capacity_current_range(p);
    if (!capacity_range_search(n, hints_of(x->question, p), search_look_up, &k, range) ||
        (range->found ? has_untried(x, p, range, &k.missing) : has_gap(p, &k.missing))) {
        x->bisects = true;
        return want_value(x, policy, k.missing);
    }
    /* The answer describes the nearest value with its costliest failure, so it needs all. */
    if (!p->stated.found && capacity_nearest(p)->is_refutation)
        return want_value(x, policy, capacity_nearest(p)->index);
    if (!range->found) {
        want_significance(x, policy, capacity_nearest(p)->index);
        return true;
    }
    bool low = range->first > 0, high = range->last + 1 < n;
    if (low || !high)
        want_significance(x, policy, range->first);
    if (high || !low)
        want_significance(x, policy, range->last);
    if (low)
        want_significance(x, policy, range->first - 1);
    if (high)
        want_significance(x, policy, range->last + 1);
    return true;
}

/* ---- making the runs ------------------------------------------------------------------------- */

static size_t guess_later(const search *x, guint policy)
{
    const capacity_policy *p = capacity_search_at(x->s->answer, policy);
    guint n = x->question->values->len, values = 2, failures = 0;
    if (p->enlarged > 0 || x->s->outage)
        return 0;               /* such a search may end with any round */
    for (; n > 2; n /= 2)
        values++;
    ANALYSIS_EACH_IN(const want, w, x->wants)
        if (w->policy == policy && w->t->run_ids->len == 0)
            failures = capacity_n_failures(p, w->t->index);
    return failures * (size_t)(MAX((int)values - (int)n_values_tried(p), 0) + 2 * (FIRST - 1));
}

static GArray *tasks_of(const search *x)
{
    GArray *tasks = g_array_new(FALSE, FALSE, sizeof(sim_task));
    ANALYSIS_EACH_IN(const want, w, x->wants) {
        guint made = w->t->run_ids->len;
        sim_tasks_add(tasks, w->t->plan, made + 1, made + w->runs);
    }
    return tasks;
}

/* Has the runs made, and opens their results file. Returns NULL after a failure. */
static analysis_results *run_round(search *x, capacity_round round, GArray *run_ids)
{
    round.answer = x->s->answer;
    round.is_after_crash = x->s->outage != NULL;
    round.is_first = !x->has_begun;
    x->has_begun = true;
    return x->s->runner->run(x->s->runner->user, &round, run_ids)
        ? capacity_open_results(round.out, x->errors) : NULL;
}

/* The outage after a crash must not count against a value. If it has reached into the measured
 * period, the value is tried again with more time for recovery. */
static void forget_early_measurements(capacity_policy *p)
{
    for (guint i = 0; i < p->tries->len;) {
        const capacity_try *t = p->tries->pdata[i++];
        const int64_t recovery_ns = capacity_longer_recovery_ns(t);
        if (recovery_ns == 0)
            continue;
        p->recovery_ns = MAX(p->recovery_ns, recovery_ns);
        capacity_forget(p, t->index);
        i = 0;
    }
}

static bool run_wants(search *x)
{
    g_autoptr(GArray) tasks = tasks_of(x), ids = g_array_new(FALSE, FALSE, sizeof(int64_t));
    g_autoptr(GPtrArray) values = g_ptr_array_new();
    capacity_round round = {.purpose = x->s->rough ? CAPACITY_CONFIRMING : CAPACITY_SEARCHING,
                            .has_limits = !x->bisects, .values = values, .tasks = tasks,
                            .out = x->s->out};
    ANALYSIS_EACH_IN(const want, w, x->wants) {
        if (!g_ptr_array_find_with_equal_func(values, w->t->value, g_str_equal, NULL))
            g_ptr_array_add(values, (gpointer)w->t->value);
        round.has_larger_sample |= capacity_search_at(x->s->answer, w->policy)->samples->len > 0;
    }
    for (guint i = 0; i < capacity_n_searches(x->s->answer); i++)
        round.later += guess_later(x, i);
    g_autoptr(analysis_results) results = run_round(x, round, ids);
    if (!results)
        return false;
    const int64_t *id = &g_array_index(ids, int64_t, 0);
    ANALYSIS_EACH_IN(const want, w, x->wants) {
        capacity_add_runs(capacity_search_at(x->s->answer, w->policy), results, w->t, id, w->runs);
        id += w->runs;
    }
    for (guint i = 0; i < capacity_n_searches(x->s->answer); i++) {
        forget_early_measurements(capacity_search_at(x->s->answer, i));
        capacity_judge(capacity_search_at(x->s->answer, i));
    }
    return true;
}

/* ---- after the limits are found -------------------------------------------------------------- */

/* Records one typical run of the nearest value for each of these policies, in `db`. */
static bool explain_losers(search *x, const GPtrArray *plans, const GPtrArray *losers,
                           const char *db)
{
    g_autoptr(GArray) tasks = g_array_new(FALSE, FALSE, sizeof(sim_task));
    g_autoptr(GArray) ids = g_array_new(FALSE, FALSE, sizeof(int64_t));
    for (guint i = 0; i < losers->len; i++) {
        guint typical = capacity_typical_run(capacity_nearest(losers->pdata[i]));
        sim_tasks_add(tasks, plans->pdata[i], typical, typical);
    }
    g_autoptr(analysis_results) recorded = run_round(
        x, (capacity_round){.purpose = CAPACITY_EXPLAINING, .tasks = tasks, .out = db}, ids);
    GError *error = NULL;
    for (guint i = 0; recorded && !error && i < losers->len; i++)
        capacity_explain(losers->pdata[i], recorded, g_array_index(ids, int64_t, i), &error);
    if (error)
        g_ptr_array_add(x->errors, error);
    return recorded && !error;
}

/* Finds out why policies lose too many packets. *any: one does, so the search goes on. */
static bool find_reasons(search *x, bool *any)
{
    g_autoptr(GPtrArray) plans = g_ptr_array_new_with_free_func((GDestroyNotify)sim_plan_free);
    g_autoptr(GPtrArray) losers = g_ptr_array_new();
    const capacity_answer *a = x->s->answer;
    for (guint i = 0; !x->s->is_rough && !x->s->outage && i < capacity_n_searches(a); i++) {
        capacity_policy *p = capacity_search_at(a, i);
        const capacity_try *t = capacity_nearest(p);
        const bool is_explained =
            p->losses && (p->losses->index == t->index || capacity_is_relaxed(p));
        if (p->stated.found || is_explained || !capacity_loses(p, t))
            continue;
        sim_plan *plan = capacity_recorded(x->s->setup, capacity_policy_index(a, i), t, x->errors);
        if (!plan)
            return false;
        g_ptr_array_add(plans, plan);
        g_ptr_array_add(losers, p);
    }
    *any = losers->len > 0;
    GError *error = NULL;
    g_autofree char *folder = *any ? analysis_scratch_new(&error) : NULL;
    if (error)
        g_ptr_array_add(x->errors, error);
    if (!folder)
        return !error;
    g_autofree char *db = g_build_filename(folder, "why.db", NULL);
    const bool good = explain_losers(x, plans, losers, db);
    analysis_remove_folder(folder);
    return good;
}

static bool watch_recoveries(const search *x)
{
    if (!x->has_begun)
        return true;
    g_autoptr(analysis_results) results = capacity_open_results(x->s->out, x->errors);
    for (guint i = 0; results && i < capacity_n_searches(x->s->answer); i++) {
        const capacity_policy *p = capacity_search_at(x->s->answer, i);
        ANALYSIS_EACH(capacity_try, t, p->tries) {
            g_autofree char *ids = analysis_ids(t->run_ids);
            capacity_watch_recovery(p, results, ids, t);
        }
    }
    return results != NULL;
}

bool capacity_search_run(const capacity_search *s, GPtrArray *errors)
{
    g_autoptr(GArray) wants = g_array_new(FALSE, FALSE, sizeof(want));
    search x = {.s = s, .question = s->answer->question, .wants = wants, .errors = errors};
    bool good = true, goes_on = true;
    while (good && goes_on) {
        g_array_set_size(wants, 0);
        x.bisects = false;
        for (guint i = 0; good && i < capacity_n_searches(s->answer); i++)
            good = want_next(&x, i);
        good = good && (wants->len > 0 ? run_wants(&x) : find_reasons(&x, &goes_on));
    }
    return good && (!s->outage || watch_recoveries(&x));
}
