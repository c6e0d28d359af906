/* See search.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/search.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "analysis/base/files.h"
#include "analysis/base/format.h"
#include "analysis/base/results.h"
#include "sim/cli/cli.h"
#include "sim/capacity/answer.h"
#include "sim/capacity/bottleneck.h"
#include "sim/capacity/bounds.h"
#include "sim/capacity/judge.h"
#include "sim/capacity/select.h"
#include "sim/common/progress.h"
#include "sim/runs/inputs.h"
#include "sim/scenario/schedule.h"

enum {
    FIRST = 3,                  /* runs that a value at the limit gets first */
    FEW = 15, MANY = 100,       /* most runs of a value: if they are long, and if short */
    TOGETHER = 800              /* about so many runs for all values of a policy, if very short */
};
/* Events that the runs of a value may simulate together: some ten seconds of processor time, and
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
    sim_outlook outlook;
    bool told_long;             /* the user was told that the search takes long */
    bool bisects;               /* a policy is still searching for its limit */
    char *so_far;               /* the last text of tell_so_far; may be NULL */
} search;

/* Index of the policy of search i, among those of the command line. */
static guint policy_of(const search *x, guint i)
{
    const capacity_answer *a = x->s->answer;
    return i < a->policies->len ? i : (i - a->policies->len) * a->policies->len / a->sites->len;
}

typedef struct known {
    const capacity_policy *policy;
    const capacity_policy *rough;   /* answer of the rough search; may be NULL */
    guint n;                    /* number of values */
    guint missing;              /* index of the value that was looked up last */
} known;

/* Is value i of n enough by the rough search? Returns 1, 0, or -1 if that is unknown. */
static int guess(const capacity_policy *rough, guint n, guint i)
{
    const capacity_range *r = rough ? &rough->asked : NULL;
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
    const capacity_range *possible = &k->policy->possible;
    return possible->found && (i < possible->first || i > possible->last)
        ? 0 : guess(k->rough, k->n, i);
}

/* Request runs of a try, unless it was requested before in this round. */
static void want_runs(search *x, guint policy, capacity_try *t, guint runs)
{
    for (guint i = 0; i < x->wants->len; i++)
        if (g_array_index(x->wants, want, i).t == t)
            return;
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
    const capacity_range *r = &rough->asked;
    return v->holds == (r->found && r->first <= index && index <= r->last);
}

/* Runs of a sample take long, and differ little: an agent has so many sessions that none of them
 * causes a rare overload. */
static bool sample_has_runs_enough(const search *x, const capacity_try *t, bool decides)
{
    enum { MOST_ROUGH = 5 };
    static const double FAR = 4;        /* times the limit, or as a fraction of it */
    const bool is_far = t->alone.miss > FAR || t->alone.miss < 1 / FAR;
    return !decides || t->alone.sure || t->alone.repeats ||
           (x->s->is_rough && (is_far || t->run_ids->len >= MOST_ROUGH));
}

/* Request more runs of a try, unless its verdict is clear enough, or it has most_runs. decides:
 * the verdict on the value depends on this try. */
static void want_more(search *x, guint policy, capacity_try *t, bool decides)
{
    const capacity_verdict *v = &t->alone;
    const guint n = t->run_ids->len;
    const guint most = most_runs(x, capacity_search_at(x->s->answer, policy), t);
    if (t->network->scale > 1) {
        if (n < most && !sample_has_runs_enough(x, t, decides))
            want_runs(x, policy, t, MIN((n + 1) / 2, most - n));
        return;
    }
    bool enough = n >= most || ((v->sure || !decides) && n >= FIRST) ||
                  (v->clear && (v->needed > most || is_confirmed(x, policy, t->index, v)));
    if (!enough)
        want_runs(x, policy, t, MIN(n < FIRST ? FIRST - n : (guint)MIN((n + 1) / 2, v->needed - n),
                                    most - n));
}

/* A value must withstand each failure, but one failure is enough to rule it out. A failure that
 * leaves less capacity than the costliest may only have been lucky so far. */
static void want_sure(search *x, guint policy, guint index)
{
    const capacity_policy *p = capacity_search_at(x->s->answer, policy);
    const capacity_try *worst = capacity_find(p, index);
    ANALYSIS_EACH(capacity_try, t, p->tries)
        if (t->index == index)
            want_more(x, policy, t, t == worst || worst->alone.holds ||
                                    t->network->load > worst->network->load);
}

/* Try a new value with its failures. If these are partial, extend the costliest. */
static int want_value(search *x, guint policy, guint index)
{
    g_autoptr(GPtrArray) errors = sim_errors_new();
    capacity_policy *p = capacity_search_at(x->s->answer, policy);
    const capacity_policy *rough = x->s->rough ? capacity_search_at(x->s->rough, policy) : NULL;
    const capacity_try *so_far = capacity_costliest(p, index);
    capacity_setup setup = *x->s->setup;
    setup.enlarged = capacity_enlargement_for(x->question, p, rough, index);
    g_autoptr(GPtrArray) tries = capacity_tries_new(
        &setup, policy_of(x, policy), p->dead_site, index,
        so_far && so_far->failure->partial ? so_far->failure : NULL, errors);
    if (!tries)
        return sim_cli_errors(errors);
    capacity_select_failures(p, rough, tries);
    /* A confidence interval needs two runs. Asking for both at once keeps processors busy. */
    const capacity_try *before = capacity_sampled_before(rough, index);
    const guint runs = before && before->alone.holds && x->s->most != 1 ? 2 : 1;
    capacity_forget(p, index);
    while (tries->len > 0) {
        capacity_try *t = g_ptr_array_steal_index(tries, 0);
        capacity_add(p, t);
        want_runs(x, policy, t, runs);
    }
    return SIM_EXIT_DONE;
}

/* After a rough search, values next to a limit may be untried. *i: index of one. */
static bool has_untried(const search *x, const capacity_policy *p, const capacity_range *r, guint *i)
{
    guint n = x->question->values->len;
    bool low = r->first > 0, high = r->last + 1 < n;
    const guint beside[] = {low || !high ? r->first : r->last, high ? r->last : r->first,
                            low ? r->first - 1 : r->last, high ? r->last + 1 : r->first};
    for (size_t k = 0; k < G_N_ELEMENTS(beside); k++) {
        *i = beside[k];
        if (!capacity_find(p, *i))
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
    for (guint k = 1; k < tried->len && !p->rest; k++) {
        const capacity_try *low = tried->pdata[k - 1], *high = tried->pdata[k];
        *i = (low->index + high->index) / 2;
        if ((low == nearest || high == nearest) && *i > low->index)
            return true;
    }
    return false;
}

static int want_both(search *x, guint policy, guint a, guint b)
{
    x->bisects = true;
    int code = want_value(x, policy, a);
    return code == SIM_EXIT_DONE && b != a ? want_value(x, policy, b) : code;
}

/* A search starts with both ends of the values. That of a large network leaves out those that the
 * offered load rules out. */
static int want_ends(search *x, guint policy)
{
    capacity_policy *p = capacity_search_at(x->s->answer, policy);
    if (p->enlarged == 0)
        return want_both(x, policy, 0, x->question->values->len - 1);
    p->possible = capacity_possible_values(x->s->setup, policy_of(x, policy), p);
    return want_both(x, policy, p->possible.first, p->possible.last);
}

static capacity_range_hints hints_of(const capacity_question *q, const capacity_policy *p)
{
    return (capacity_range_hints){
        .inside = satisfactory_index(p),
        .near_limit = p->possible.first > 0 ? p->possible.first : p->possible.last,
        .is_ordered = p->enlarged > 0 && g_ascii_strtod(capacity_value(q, 0), NULL) != 0};
}

static int want_next(search *x, guint policy)
{
    capacity_policy *p = capacity_search_at(x->s->answer, policy);
    guint n = x->question->values->len;
    const capacity_answer *rough = x->s->rough;
    if (p->tries->len == 0 && !rough)
        return want_ends(x, policy);
    const capacity_range *before = rough ? &capacity_search_at(rough, policy)->asked : NULL;
    if (p->tries->len == 0 && p->enlarged > 0 && before->found && before->last + 1 == n)
        return want_both(x, policy, before->first, before->first > 0 ? before->first - 1 : n - 1);
    known k = {.policy = p, .n = n,
               .rough = rough && !p->rest ? capacity_search_at(rough, policy) : NULL};
    capacity_range *range = capacity_current_range(p);
    if (!capacity_range_search(n, hints_of(x->question, p), search_look_up, &k, range) ||
        (range->found ? has_untried(x, p, range, &k.missing) : has_gap(p, &k.missing))) {
        x->bisects = true;
        return want_value(x, policy, k.missing);
    }
    if (!range->found) {
        want_sure(x, policy, capacity_nearest(p)->index);
        return SIM_EXIT_DONE;
    }
    bool low = range->first > 0, high = range->last + 1 < n;
    if (low || !high)
        want_sure(x, policy, range->first);
    if (high || !low)
        want_sure(x, policy, range->last);
    if (low)
        want_sure(x, policy, range->first - 1);
    if (high)
        want_sure(x, policy, range->last + 1);
    return SIM_EXIT_DONE;
}

static size_t guess_later(const search *x, guint policy)
{
    const capacity_policy *p = capacity_search_at(x->s->answer, policy);
    guint n = x->question->values->len, values = 2, failures = 0;
    if (p->enlarged > 0)
        return 0;               /* the search of a large network may end with any round */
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

static int judge_round(search *x, const GArray *run_ids)
{
    g_autoptr(analysis_results) results = NULL;
    int code = capacity_results(x->s->out, &results);
    if (code != SIM_EXIT_DONE)
        return code;
    for (guint i = 0, at = 0; i < x->wants->len; i++) {
        const want *w = &g_array_index(x->wants, want, i);
        capacity_add_runs(capacity_search_at(x->s->answer, w->policy), results, w->t,
                          &g_array_index(run_ids, int64_t, at), w->runs);
        at += w->runs;
    }
    for (guint i = 0; i < capacity_n_searches(x->s->answer); i++)
        capacity_judge(capacity_search_at(x->s->answer, i), results);
    return SIM_EXIT_DONE;
}

/* "plan: home-agents.count = 11, 6". */
static char *search_words_of(const search *x)
{
    g_autoptr(GPtrArray) values = g_ptr_array_new();
    for (guint i = 0; i < x->wants->len; i++) {
        const char *value = g_array_index(x->wants, want, i).t->value;
        if (!g_ptr_array_find_with_equal_func(values, value, g_str_equal, NULL))
            g_ptr_array_add(values, (gpointer)value);
    }
    g_ptr_array_add(values, NULL);
    g_autofree char *list = g_strjoinv(", ", (char **)values->pdata);
    return g_strdup_printf("plan: %s%s = %s", x->s->rough ? "confirming " : "", x->question->key,
                           list);
}

static bool has_failures(const sim_plan *plan)
{
    for (char **p = (char **)plan->params->pdata; *p; p += 2)
        if (g_str_has_prefix(p[0], "failure ") || (g_str_has_prefix(p[0], "home-agent ") &&
                                                   g_str_has_suffix(p[0], ".fail") && *p[1]))
            return true;
    return false;
}

char *capacity_shorter(const sim_plan *plan)
{
    static const int64_t MINUTE_NS = 60 * SIM_SECOND_NS, DAY_NS = 86400 * SIM_SECOND_NS;
    const char *clock = sim_plan_param(plan, "scenario.clock-start");
    int64_t duration_ns = 0, warm_up_ns = 0, start_ns = 0;
    if (!sim_time_of("duration", sim_plan_param(plan, "scenario.duration"), &duration_ns) ||
        !sim_time_of("warm-up", sim_plan_param(plan, "scenario.warm-up"), &warm_up_ns))
        return NULL;
    int minutes = (int)((warm_up_ns + MINUTE_NS - 1) / MINUTE_NS) + 10;
    if (duration_ns <= minutes * MINUTE_NS)
        return NULL;
    bool by_clock = clock && sim_clock_parse(clock, &start_ns);
    if (has_failures(plan))
        return g_strdup_printf("a shorter scenario.duration%s that includes the failures",
                               by_clock ? " with a later scenario.clock-start" : "");
    if (!by_clock)
        return g_strdup_printf("--set 'scenario.duration=%d min'", minutes);
    int64_t middle_ns = (start_ns + duration_ns / 2) % DAY_NS;
    g_autofree char *middle = sim_clock_print(middle_ns - middle_ns % MINUTE_NS);
    return g_strdup_printf("only the busy hour, such as --set scenario.clock-start=%s --set "
                           "'scenario.duration=%d min'", middle, minutes);
}

/* If the search takes long, say once how to make it shorter. */
static void tell_long(void *user, const sim_task *task)
{
    static const gint64 FIRST_ROUND_US = 20 * G_USEC_PER_SEC, ALL_US = 60 * G_USEC_PER_SEC;
    static bool has_advised;    /* a plan has a search for each year and sample */
    search *x = user;
    gint64 spent_us = g_get_monotonic_time() - x->outlook.begun_us;
    if (x->told_long || spent_us < (x->outlook.made == 0 ? FIRST_ROUND_US : ALL_US))
        return;
    x->told_long = true;
    if (has_advised)
        return;
    has_advised = true;
    g_autofree char *shorter = capacity_shorter(task->plan);
    const char *first = shorter ? shorter : x->s->answer->policies->len > 1 ? "fewer policies" : "";
    bool many = x->s->most == 0 || x->s->most > FIRST;
    const char *second = many ? "--replications 3, which gives less confidence" : "";
    fprintf(stderr, "%splan: this takes minutes, since each run simulates %s.%s%s%s%s\n",
            analysis_takes_escapes(STDERR_FILENO) ? "\r\033[K" : "",
            sim_plan_param(task->plan, "scenario.duration"), *first || *second ? " Faster: " : "",
            first, *first && *second ? "; or " : "", second);
}

/* "plan: home-agents.count = 2, 10: 4 runs done after 50 s, at least 12 to go". */
static void tell_round(const search *x, const char *what, size_t made_before)
{
    const sim_outlook *o = &x->outlook;
    if (analysis_takes_escapes(STDERR_FILENO) || o->made == made_before)
        return;
    int64_t spent_us = g_get_monotonic_time() - o->begun_us;
    g_autofree char *later = o->later > 0 ? g_strdup_printf(", at least %zu to go", o->later)
                                          : g_strdup("");
    fprintf(stderr, "%s: %zu run%s done after %s%s\n", what, o->made, o->made == 1 ? "" : "s",
            sim_duration_text(spent_us / G_USEC_PER_SEC), later);
}

/* In a long search, print what is known before the runs that make it more certain. */
static void tell_so_far(search *x)
{
    if (!x->told_long || x->bisects)
        return;
    char *text = capacity_so_far(x->s->answer);
    if (g_strcmp0(text, x->so_far) != 0)
        fprintf(stderr, "plan: so far, %s\n", text);
    g_free(x->so_far);
    x->so_far = text;
}

static int run_tasks(search *x, const char *out, const char *what, const GArray *tasks, GArray *ids)
{
    const sim_batch batch = {.out = out, .jobs = x->s->jobs, .what = what, .progress = true,
                             .outlook = &x->outlook, .at_work = tell_long, .user = x};
    size_t made = x->outlook.made;
    int code = sim_batch_run(&batch, (const sim_task *)(void *)tasks->data, tasks->len, ids);
    if (code == SIM_EXIT_DONE)
        tell_round(x, what, made);
    return code;
}

static int run_wants(search *x)
{
    g_autoptr(GArray) tasks = tasks_of(x), ids = g_array_new(FALSE, FALSE, sizeof(int64_t));
    g_autofree char *what = search_words_of(x);
    x->outlook.later = 0;
    for (guint i = 0; i < capacity_n_searches(x->s->answer); i++)
        x->outlook.later += guess_later(x, i);
    int code = run_tasks(x, x->s->out, what, tasks, ids);
    return code == SIM_EXIT_DONE ? judge_round(x, ids) : code;
}

/* Find policies that fail because of losses. plans: to record why, with the nearest value. */
static int find_losers(search *x, analysis_results *results, GPtrArray *plans, GPtrArray *losers)
{
    g_autoptr(GPtrArray) errors = sim_errors_new();
    for (guint i = 0; i < capacity_n_searches(x->s->answer) && errors->len == 0; i++) {
        capacity_policy *p = capacity_search_at(x->s->answer, i);
        const capacity_try *t = capacity_nearest(p);
        if (p->asked.found || p->rest || !capacity_loses(p, results, t))
            continue;
        g_ptr_array_add(plans, capacity_recorded(x->s->setup, policy_of(x, i), t, errors));
        g_ptr_array_add(losers, p);
    }
    return sim_cli_errors(errors);
}

static int run_losers(search *x, analysis_results *results, const GPtrArray *plans,
                      const GPtrArray *losers, const char *db)
{
    g_autoptr(GArray) tasks = g_array_new(FALSE, FALSE, sizeof(sim_task));
    g_autoptr(GArray) ids = g_array_new(FALSE, FALSE, sizeof(int64_t));
    for (guint i = 0; i < losers->len; i++) {
        guint typical = capacity_typical_run(results, capacity_nearest(losers->pdata[i]));
        sim_tasks_add(tasks, plans->pdata[i], typical, typical);
    }
    int code = run_tasks(x, db, "plan: causes of loss", tasks, ids);
    g_autoptr(analysis_results) recorded = NULL;
    if (code == SIM_EXIT_DONE)
        code = capacity_results(db, &recorded);
    GError *error = NULL;
    for (guint i = 0; code == SIM_EXIT_DONE && i < losers->len; i++)
        if (!capacity_explain(losers->pdata[i], results, recorded, g_array_index(ids, int64_t, i),
                              &error))
            code = sim_cli_error(error);
    return code;
}

/* Find out why policies lose too many packets. *any: one does, so the search goes on. */
static int find_reasons(search *x, bool *any)
{
    GError *error = NULL;
    g_autoptr(analysis_results) results = NULL;
    g_autoptr(GPtrArray) plans = g_ptr_array_new_with_free_func((GDestroyNotify)sim_plan_free);
    g_autoptr(GPtrArray) losers = g_ptr_array_new();
    int code = capacity_results(x->s->out, &results);
    if (code == SIM_EXIT_DONE && !x->s->is_rough)
        code = find_losers(x, results, plans, losers);
    *any = code == SIM_EXIT_DONE && losers->len > 0;
    g_autofree char *folder = *any ? analysis_scratch_new(&error) : NULL;
    if (error)
        return sim_cli_error(error);
    if (!folder)
        return code;
    g_autofree char *db = g_build_filename(folder, "why.db", NULL);
    code = run_losers(x, results, plans, losers, db);
    analysis_remove_folder(folder);
    return code;
}

int capacity_search_run(const capacity_search *s)
{
    search x = {.s = s, .question = s->answer->question,
                .outlook.begun_us = g_get_monotonic_time(),
                .wants = g_array_new(FALSE, FALSE, sizeof(want))};
    int code = SIM_EXIT_DONE;
    bool goes_on = true;
    while (code == SIM_EXIT_DONE && goes_on) {
        g_array_set_size(x.wants, 0);
        x.bisects = false;
        for (guint i = 0; i < capacity_n_searches(s->answer) && code == SIM_EXIT_DONE; i++)
            code = want_next(&x, i);
        if (code == SIM_EXIT_DONE && x.wants->len > 0)
            tell_so_far(&x);
        if (code == SIM_EXIT_DONE)
            code = x.wants->len > 0 ? run_wants(&x) : find_reasons(&x, &goes_on);
    }
    g_array_free(x.wants, TRUE);
    g_free(x.so_far);
    return code;
}
