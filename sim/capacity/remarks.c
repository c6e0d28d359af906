/* See remarks.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/remarks.h"

#include <math.h>
#include <stdarg.h>
#include <string.h>

#include "sim/capacity/answer.h"
#include "sim/capacity/bottleneck.h"
#include "sim/capacity/health.h"
#include "sim/capacity/judge.h"
#include "sim/capacity/limit.h"
#include "sim/capacity/ranking.h"
#include "sim/capacity/values.h"

/* ---- phrases --------------------------------------------------------------------------------- */

static const char *mean_share_text(const capacity_try *t, const char *name)
{
    return analysis_value_text(ANALYSIS_SHARE, capacity_mean(t, name));
}

const char *capacity_caveat_text(const capacity_try *t)
{
    switch (t->caveat) {
    case CAPACITY_STILL_DOWN:
        return analysis_print(ANALYSIS_STILL_DOWN ", so no upper limit on their downtime holds%s",
                              t->recovery ? "" : " (lengthen scenario.duration)");
    case CAPACITY_GROWING_QUEUES:
        return analysis_print("queues are still growing at the end: a longer run would lose %s of "
                              "the packets or more",
                              analysis_value_text(ANALYSIS_SHARE, t->postponed_loss));
    case CAPACITY_CENSORED:
        return analysis_print("%s is only a lower bound, since too many cases were unfinished at "
                              "the end of the run",
                              analysis_metric_row_find(t->censored_metric)->words);
    case CAPACITY_LATE_IN_TRACE:
        return analysis_print("the crash was judged on the mobility trace from %.0f s on, where it "
                              "may have other nodes than after the warm-up",
                              (double)(t->recovery->crash.at_ns + t->recovery->crash.recovery_ns) /
                                  1e9);
    default:
        return NULL;
    }
}

const char *capacity_fault_text(const capacity_try *t)
{
    if (t->fault == CAPACITY_BLOCKING)
        return analysis_print("%s of the sessions are turned away",
                              mean_share_text(t, CAPACITY_BLOCKED));
    if (t->fault == CAPACITY_HEAVY_LOSS)
        return capacity_mean(t, "loss_ratio") > CAPACITY_MOST_LOSS
            ? analysis_print("%s of the packets are lost", mean_share_text(t, "loss_ratio"))
            : "the class or site of a requirement loses too many packets";
    if (t->fault != CAPACITY_OVERLOAD)
        return NULL;
    if (t->network->has_downloads)
        return analysis_print("the downloads demand %s of the capacity",
                              capacity_load_text(t->network->mean_load));
    const double load = capacity_mean(t, CAPACITY_LASTING_LOAD);
    const bool is_link = capacity_mean(t, "lasting_link_load") >= load;
    return load > 1 ? analysis_print("%s stays overloaded, at %s", is_link ? "a link" : "an agent",
                                     capacity_load_text(load))
                    : "an agent is overloaded in some runs, or for a long time";
}

/* "8 s", "12 min". */
static const char *rounded_time_text(double seconds)
{
    return seconds < 300 ? analysis_print("%.0f s", ceil(seconds))
                         : analysis_print("%.0f min", seconds / 60);
}

/* ---- collecting remarks ---------------------------------------------------------------------- */

typedef struct remark_list {
    GPtrArray *lines;
    GHashTable *earlier;        /* the formats of the remarks on earlier years and searches */
    GHashTable *current;        /* those of the search that is being described */
    const capacity_answer *year;
} remark_list;

/* Adds a remark, unless one of the same format was made before. Returns whether it did. */
G_GNUC_PRINTF(2, 3) static bool add_remark(remark_list *list, const char *format, ...)
{
    if (g_hash_table_contains(list->earlier, format))
        return false;
    g_hash_table_add(list->current, (gpointer)format);
    va_list args;
    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    g_ptr_array_add(list->lines, list->year->question->grows
        ? g_strdup_printf("Year %u: %s", list->year->year, text) : g_steal_pointer(&text));
    return true;
}

static void end_search_remarks(remark_list *list)
{
    GHashTableIter all;
    gpointer format;
    for (g_hash_table_iter_init(&all, list->current); g_hash_table_iter_next(&all, &format, NULL);)
        g_hash_table_add(list->earlier, format);
    g_hash_table_remove_all(list->current);
}

/* ---- a search without a satisfactory value --------------------------------------------------- */

/* Is this metric about the same for another value that was tried? While an agent is overloaded, its
 * full queue keeps the delay constant, which says nothing. */
static bool hardly_changes(const capacity_policy *p, const capacity_try *nearest,
                           const char *metric)
{
    static const double LITTLE = 0.05;
    const double mean = capacity_mean(nearest, metric);
    g_autoptr(GPtrArray) tried = capacity_tried(p);
    ANALYSIS_EACH(const capacity_try, t, tried)
        if (t != nearest && fabs(capacity_mean(t, metric) - mean) <= LITTLE * fabs(mean))
            return capacity_mean(nearest, CAPACITY_LASTING_LOAD) < 1;
    return false;
}

/* "loss 0.12 %, which hardly depends on home-agents.count"; empty if all requirements hold. */
static char *unmet_metrics_text(const capacity_question *q, const capacity_policy *p,
                                const capacity_try *t)
{
    GString *out = g_string_new(NULL);
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements) {
        const analysis_metric_row *row = analysis_metric_row_find(r->metric);
        const double mean = capacity_mean(t, r->metric);
        if (capacity_meets(r, t))
            continue;
        g_string_append_printf(out, "%s%s %s%s", out->len ? " and " : "", row->words,
                               g_slist_find(t->unbounded, r) ? "at least " : "",
                               isnan(mean) ? "without a value"
                                           : analysis_value_text(row->unit, mean));
        if (hardly_changes(p, t, r->metric))
            g_string_append_printf(out, ", which hardly depends on %s", q->key);
    }
    return g_string_free(out, FALSE);
}

static void remark_on_relaxed(remark_list *list, const capacity_policy *p)
{
    g_autofree char *limits = capacity_requirements_text(p->losses->requirements);
    g_autofree char *values = capacity_range_text(list->year->question, &p->relaxed);
    const bool is_firm = !p->relaxed.found || capacity_is_firm_answer(p, &p->relaxed);
    add_remark(list, "Allowing for that loss as well (%s): %s%s.", limits,
               is_firm ? "" : "probably ", p->relaxed.found ? values : "none either");
}

static const char *named_try(const remark_list *list, const capacity_try *t)
{
    return capacity_named_value(list->year->question, t->value);
}

static void remark_on_none(remark_list *list, const capacity_policy *p)
{
    const capacity_question *q = list->year->question;
    const capacity_try *t = capacity_nearest(p);
    g_autofree char *unmet = unmet_metrics_text(q, p, t), *bottleneck = capacity_bottleneck(p);
    if (*unmet)
        add_remark(list, "The network with %s %s %s.", named_try(list, t),
                   q->values->len > 1 ? "comes closest, with" : "has", unmet);
    if (bottleneck && add_remark(list, "Bottleneck: %s.", bottleneck) && p->losses)
        capacity_loss_lines(p->losses, list->lines);
    if (capacity_is_relaxed(p))
        remark_on_relaxed(list, p);
}

/* ---- the values at the limit ----------------------------------------------------------------- */

/* Unless the value is significantly enough: "Of 100 runs with 4 agents, the worst had loss
 * 5.1 %." */
static void remark_on_worst_run(remark_list *list, const capacity_policy *p, const capacity_try *t)
{
    g_autoptr(GString) worst = g_string_new(NULL);
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements) {
        const analysis_metric_row *row = analysis_metric_row_find(r->metric);
        const double largest = capacity_largest(t, r->metric);
        if (r->op[0] == '<' && !isnan(largest))
            g_string_append_printf(worst, "%s%s %s", worst->len ? " and " : "", row->words,
                                   analysis_value_text(row->unit, largest));
    }
    if (worst->len > 0 && !t->stated.is_significant && t->run_ids->len > 1)
        add_remark(list, "Of %u runs with %s, the worst had %s.", t->run_ids->len,
                   named_try(list, t), worst->str);
}

/* A value may fail although the table shows that its means satisfy all requirements. */
static void remark_on_hidden_failure(remark_list *list, const capacity_policy *p,
                                     const capacity_try *t)
{
    if (t->stated.holds || capacity_first_unmet(p, t))
        return;
    const char *why = t->fault ? capacity_fault_text(t) : capacity_caveat_text(t);
    if (why)
        add_remark(list, "With %s, the stated requirements hold, but %s.", named_try(list, t),
                   why);
}

static void remark_on_search(remark_list *list, const capacity_policy *p, bool is_decisive)
{
    const capacity_question *q = list->year->question;
    const capacity_try *t = p->stated.found ? capacity_limit(q, p) : capacity_nearest(p);
    const capacity_try *beyond = p->stated.found ? capacity_deciding(q, p) : t;
    if (!p->stated.found && !t->recovery)
        remark_on_none(list, p);
    remark_on_hidden_failure(list, p, beyond);
    if (p->stated.found && is_decisive)
        remark_on_worst_run(list, p, t);
    if (beyond != t && !beyond->stated.is_significant)
        add_remark(list, "More replications might show that %s would do%s too.",
                   named_try(list, beyond),
                   !q->crashes ? "" : t->recovery ? " after a crash" : " for a planned outage");
    if (beyond != t && beyond->unbounded)
        add_remark(list, "With %s, %s.", named_try(list, beyond), capacity_caveat_text(beyond));
    if (t->caveat && (t->stated.holds || capacity_first_unmet(p, t)))
        add_remark(list, "With %s, %s.", named_try(list, t), capacity_caveat_text(t));
    end_search_remarks(list);
}

/* ---- the crash ------------------------------------------------------------------------------- */

/* "the requirements hold again after 12 min". */
static const char *recovery_text(const capacity_policy *p, const capacity_recovery *r)
{
    const guint lasting = capacity_n_lasting(p->requirements);
    const bool is_met = !isnan(r->holds_again_s);
    const char *time = rounded_time_text(is_met ? r->holds_again_s : r->watched_s);
    if (lasting == 0)
        return analysis_print("the network %s %s", is_met ? "works again after"
                                                          : "does not work again within", time);
    return analysis_print("the requirements%s %s %s",
                          lasting < p->requirements->len ? " on normal service" : "",
                          is_met ? "hold again after" : "do not hold again within", time);
}

/* "2 anchors, the crash of madrid leaves the busiest anchor at 107 % and a lasting loss of 3.1 %.
 * The outage, which does not count, lasts 5 s, and the requirements hold again after 12 min." The
 * load is left out if the answer itself gives it. */
static const char *aftermath_text(const capacity_question *q, const capacity_policy *p,
                                  const capacity_try *t)
{
    const capacity_recovery *r = t->recovery;
    const double load = t == capacity_quoted(q, p) ? NAN : capacity_mean(t, "busiest_load");
    const bool outage_counts = capacity_n_lasting(p->requirements) < p->requirements->len;
    const char *outage = t->run_ids->len == 1
        ? analysis_print("%s, and", rounded_time_text(r->outage_s))
        : analysis_print("%s on average and %s in the worst run. Averaged over the runs,",
                         rounded_time_text(r->outage_s), rounded_time_text(r->longest_outage_s));
    return analysis_print(
        "%s, the crash of %s leaves %sa lasting loss of %s. %s %s %s.",
        capacity_named_value(q, t->value), t->failure->name,
        isnan(load) ? "" : analysis_print("the busiest %s at %s and ", capacity_noun(q),
                                          capacity_load_text(load)),
        mean_share_text(t, "loss_ratio"),
        t->unbounded ? "The outage lasts at least" :
        outage_counts ? "The last node is served again after"
                      : "The outage, which does not count, lasts", outage, recovery_text(p, r));
}

static void remark_on_failed_crash(remark_list *list, guint policy)
{
    const capacity_question *q = list->year->question;
    const capacity_policy *p = capacity_crash_search(list->year, policy);
    const capacity_try *first = capacity_first_crash(list->year, policy);
    const capacity_try *nearest = capacity_nearest(p);
    if (first && !first->stated.holds)
        add_remark(list, "With %s", aftermath_text(q, p, first));
    if (p->stated.found)
        return;
    g_autofree char *bottleneck = capacity_bottleneck(p);
    g_autofree char *unmet = unmet_metrics_text(q, p, nearest);
    if (*unmet)
        add_remark(list, "After a crash, the network with %s %s %s.", named_try(list, nearest),
                   q->values->len > 1 ? "comes closest, with" : "has", unmet);
    if (capacity_is_due_to_policy(p, nearest))
        add_remark(list, "The policy is the cause: even with %s, it loads one %s to %s after the "
                   "crash, while all together are at %s.", named_try(list, nearest),
                   capacity_noun(q),
                   capacity_load_text(capacity_mean(nearest, "busiest_load")),
                   capacity_load_text(nearest->network->load));
    else if (bottleneck)
        add_remark(list, "Bottleneck after a crash: %s.", bottleneck);
}

/* The crash that the answer withstands, in the last year that has an answer. */
static void remark_on_withstood_crash(remark_list *list, const GPtrArray *years, guint policy)
{
    for (guint year = years->len; year-- > 0;) {
        const capacity_policy *p = capacity_crash_search(years->pdata[year], policy);
        if (!p || !p->stated.found)
            continue;
        list->year = years->pdata[year];
        const capacity_question *q = list->year->question;
        add_remark(list, "With %s", aftermath_text(q, p, capacity_quoted(q, p)));
        return;
    }
}

GPtrArray *capacity_remarks(const GPtrArray *years, guint policy)
{
    g_autoptr(GHashTable) earlier = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) current = g_hash_table_new(g_str_hash, g_str_equal);
    remark_list list = {.lines = g_ptr_array_new_with_free_func(g_free), .earlier = earlier,
                        .current = current};
    remark_on_withstood_crash(&list, years, policy);
    g_hash_table_remove_all(current);
    ANALYSIS_EACH(const capacity_answer, a, years) {
        const capacity_policy *crash = capacity_crash_search(a, policy);
        list.year = a;
        if (crash) {
            remark_on_failed_crash(&list, policy);
            remark_on_search(&list, crash, true);
        }
        remark_on_search(&list, a->policies->pdata[policy], !crash);
    }
    return list.lines;
}

/* ---- the table of values --------------------------------------------------------------------- */

static bool any_search_omits_failures(const GPtrArray *years, guint index)
{
    ANALYSIS_EACH(const capacity_answer, a, years)
        for (guint i = 0; i < a->policies->len; i++)
            if (capacity_omits_failures(a->policies->pdata[i], index) ||
                capacity_omits_failures(capacity_decisive_search(a, i), index))
                return true;
    return false;
}

char *capacity_table_remark(const GPtrArray *years)
{
    const capacity_question *q = ((const capacity_answer *)years->pdata[0])->question;
    g_autoptr(GString) values = g_string_new(NULL);
    for (guint i = 0; i < q->values->len; i++)
        if (any_search_omits_failures(years, i))
            g_string_append_printf(values, "%s%s", values->len ? " or " : "", capacity_value(q, i));
    return values->len == 0 ? NULL : g_strdup_printf(
        "With %s, the last sample did not simulate every failure, so another may cost more than "
        "the one in the table.", capacity_named_value(q, values->str));
}
