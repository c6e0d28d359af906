/* See answer.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/answer.h"

#include <math.h>
#include <string.h>

#include "sim/capacity/bottleneck.h"
#include "sim/capacity/judge.h"
#include "sim/cli/table.h"

bool capacity_has_answer(const capacity_answer *a)
{
    ANALYSIS_EACH(const capacity_policy, p, a->policies)
        if (p->asked.found)
            return true;
    return false;
}

/* ---- the question --------------------------------------------------------------------------- */

char *capacity_requirements_text(const GPtrArray *requirements)
{
    GString *out = g_string_new(NULL);
    ANALYSIS_EACH(const analysis_requirement, r, requirements)
        g_string_append_printf(out, "%s%s", out->len ? " and " : "", r->text);
    return g_string_free(out, FALSE);
}

char *capacity_question_text(const capacity_question *q)
{
    GString *out = g_string_new(NULL);
    g_autofree char *requirements = capacity_requirements_text(q->requirements);
    g_string_append_printf(out, "Which %s satisfies %s", q->key, requirements);
    if (q->failures > 0)
        g_string_append_printf(out, ", with %u agent%s down", q->failures,
                               q->failures == 1 ? "" : "s");
    if (q->by_site)
        g_string_append(out, ", with any one site down (the worst case is named)");
    if (q->grows)
        g_string_append_printf(out, ", if the number of nodes changes by %g %% a year", q->growth);
    return g_string_free(g_string_append_c(out, '?'), FALSE);
}

/* ---- the satisfactory values ---------------------------------------------------------------- */

/* Does the verdict on this try's value stand without a reservation? */
static bool is_firm(const capacity_verdict *v, const capacity_try *t)
{
    return v->sure && !(v->holds && t->caveat) && !t->is_unsettled;
}

bool capacity_is_significant(const capacity_try *t)
{
    return is_firm(&t->asked, t);
}

const char *capacity_verdict_text(const capacity_try *t)
{
    const bool firm = capacity_is_significant(t);
    return t->asked.holds ? firm ? "yes" : "probably" : firm ? "no" : "probably not";
}

static const char *doubt(const capacity_policy *p, guint index)
{
    const capacity_try *t = capacity_find(p, index);
    return t && is_firm(capacity_current(p, t), t) ? "" : "probably ";
}

const capacity_try *capacity_deciding(const capacity_question *q, const capacity_policy *p)
{
    const capacity_range *r = &p->asked;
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

/* "fair:safe", or "fair:safe without lyon". g_free. */
static char *answer_title(const capacity_question *q, const capacity_policy *p)
{
    const char *worst = capacity_worst_failure(q, p);
    return g_strconcat(p->name, worst ? " without " : NULL, worst, NULL);
}

/* "5 or more". */
static void put_range(const capacity_question *q, const capacity_policy *p, const capacity_range *r,
                      GString *out)
{
    guint end = q->values->len - 1;
    bool low = r->first > 0, high = r->last < end;
    const char *first = capacity_value(q, r->first), *last = capacity_value(q, r->last);
    const char *either = *doubt(p, r->first) ? doubt(p, r->first) : doubt(p, r->last);
    if (low && high && first == last)
        g_string_append_printf(out, "%sonly %s", either, first);
    else if (low && high)
        g_string_append_printf(out, "%s%s to %s", either, first, last);
    else if (low)
        g_string_append_printf(out, "%s%s or more", doubt(p, r->first), first);
    else if (high)
        g_string_append_printf(out, "%sup to %s", doubt(p, r->last), last);
    else if (end > 0)
        g_string_append_printf(out, "%sall from %s to %s", either, first, last);
    else
        g_string_append_printf(out, "%s%s", doubt(p, 0), first);
}

char *capacity_short(const capacity_question *q, const capacity_policy *p)
{
    GString *out = g_string_new(NULL);
    if (p->asked.found)
        put_range(q, p, &p->asked, out);
    else
        g_string_append(out, capacity_nearest(p)->asked.sure ? "none" : "probably none");
    if (capacity_worst_failure(q, p))
        g_string_append_printf(out, " (%s)", capacity_worst_failure(q, p));
    return g_string_free(out, FALSE);
}

/* "5 or more. 4 is not enough." */
static void put_limits(const capacity_question *q, const capacity_policy *p, const capacity_range *r,
                       GString *out)
{
    guint end = q->values->len - 1;
    bool low = r->first > 0, high = r->last < end;
    put_range(q, p, r, out);
    g_string_append(out, low || high ? "." : end > 0 ? ", as both ends do." : " does.");
    if (low)
        g_string_append_printf(out, " %s is %snot enough.", capacity_value(q, r->first - 1),
                               doubt(p, r->first - 1));
    if (high)
        g_string_append_printf(out, " %s is %stoo much.", capacity_value(q, r->last + 1),
                               doubt(p, r->last + 1));
}

/* Unless the value is certainly enough: " Of 100 runs with 4, the worst had loss 5.1 %." */
static void put_worst(const capacity_policy *p, const capacity_try *t, GString *out)
{
    g_autoptr(GString) worst = g_string_new(NULL);
    for (guint i = 0; i < p->n_stated; i++) {
        const analysis_requirement *r = p->requirements->pdata[i];
        const analysis_metric_row *row = analysis_metric_row_find(r->metric);
        double largest = capacity_largest(t, r->metric);
        if (r->op[0] == '<' && !isnan(largest))
            g_string_append_printf(worst, "%s%s %s", worst->len ? " and " : "", row->words,
                                   analysis_value_text(row->unit, largest));
    }
    if (worst->len > 0 && !t->asked.sure && t->run_ids->len > 1)
        g_string_append_printf(out, " Of %u runs with %s, the worst had %s.", t->run_ids->len,
                               t->value, worst->str);
}

/* Did queues grow or shrink after the warm-up by more than chance explains? */
static bool is_unsettled(analysis_results *results, const capacity_try *t)
{
    enum { FEWEST = 5 };
    g_autofree char *ids = analysis_ids(t->run_ids);
    double warm_up_s = analysis_warm_up_s(results, g_array_index(t->run_ids, int64_t, 0));
    return t->run_ids->len >= FEWEST && analysis_number(results,
        "WITH x AS (SELECT run_id, queue_bytes AS q, 2 * t_ns > %.0f + max(t_ns) OVER () AS late"
        "  FROM ha_sample WHERE run_id IN (%s) AND t_ns > %.0f),"
        " y AS (SELECT avg(CASE WHEN late THEN q ELSE -q END) AS d, avg(q) AS level FROM x"
        "  GROUP BY run_id), z AS (SELECT count(*) AS n, avg(d) AS d, avg(d * d) AS dd,"
        "  avg(level) AS level FROM y)"
        " SELECT abs(d) > level / 8 AND d * d * n > 16 * (dd - d * d) FROM z",
        1e9 * warm_up_s, ids, 1e9 * warm_up_s) > 0;
}

char *capacity_so_far(const capacity_answer *a)
{
    GString *out = g_string_new(NULL);
    ANALYSIS_EACH(const capacity_policy, p, a->policies) {
        g_autofree char *name = answer_title(a->question, p);
        g_string_append_printf(out, "%s%s: ", out->len ? " " : "", name);
        if (p->asked.found)
            put_limits(a->question, p, &p->asked, out);
        else
            g_string_append(out, "none found.");
    }
    return g_string_free(out, FALSE);
}

/* Is this metric about the same for another value that was tried? */
static bool hardly_changes(const capacity_policy *p, analysis_results *results,
                           const capacity_try *nearest, const char *metric, double mean)
{
    static const double LITTLE = 0.05;
    g_autoptr(GPtrArray) tried = capacity_tried(p);
    ANALYSIS_EACH(const capacity_try, t, tried) {
        analysis_sample x = sim_point_sample(results, t->run_ids, metric);
        if (t != nearest && x.n > 0 && fabs(x.mean - mean) <= LITTLE * fabs(mean))
            return true;
    }
    return false;
}

/* " 20 comes nearest, with loss 0.12 %, which hardly depends on home-agents.count." */
static void put_nearest(const capacity_question *q, const capacity_policy *p,
                        analysis_results *results, GString *out)
{
    const capacity_try *t = capacity_nearest(p);
    if (q->values->len > 1)
        g_string_append_printf(out, " %s comes closest", t->value);
    const char *between = q->values->len > 1 ? ", with " : " It has ";
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements) {
        analysis_sample x = sim_point_sample(results, t->run_ids, r->metric);
        if (x.n > 0 && analysis_requirement_allows(r, x.mean))
            continue;
        const analysis_metric_row *row = analysis_metric_row_find(r->metric);
        const char *value = x.n > 0 ? analysis_value_text(row->unit, x.mean) : "without a value";
        /* While an agent is overloaded, its full queue keeps the delay constant. */
        bool same = x.n > 0 && t->busiest < 1 &&
                    hardly_changes(p, results, t, r->metric, x.mean);
        g_string_append_printf(out, "%s%s %s%s%s", between, row->words, value,
                               same ? ", which hardly depends on " : "", same ? q->key : "");
        between = same ? ", and " : " and ";
    }
    if (!g_str_has_suffix(out->str, "."))
        g_string_append_c(out, '.');
}

/* ---- sentences ------------------------------------------------------------------------------ */

const char *capacity_start_note(const capacity_question *q, const capacity_policy *p)
{
    const char *at_limit = capacity_limit(q, p)->network->start_note;
    return at_limit ? at_limit : capacity_deciding(q, p)->network->start_note;
}

/* Warn of what makes the results of this try doubtful. */
static void put_warnings(analysis_results *results, const capacity_try *t, GString *out)
{
    const capacity_network *n = t->network;
    if (t->caveat)
        g_string_append_printf(out, " With %s, %s.", t->value, t->caveat);
    if (t->is_unsettled)
        g_string_append(out, " The answer may still depend on the size of the sample, which "
                        "understates what the agents can carry: --no-sample decides.");
    if (is_unsettled(results, t))
        g_string_append(out, " Queues had not reached steady state: a longer scenario.warm-up or "
                        "duration may change this.");
    if (!n->has_trace && n->started_s > n->warm_up_s + 0.05 * (n->end_s - n->warm_up_s))
        g_string_append_printf(out, " Nodes are still starting until %g s, after the warm-up: a "
                               "longer scenario.warm-up may change this.", n->started_s);
}

static void put_none(const capacity_question *q, const capacity_policy *p,
                     analysis_results *results, GString *out)
{
    const bool sure = capacity_nearest(p)->asked.sure;
    const char *first = capacity_value(q, 0), *last = capacity_value(q, q->values->len - 1);
    if (first == last)
        g_string_append_printf(out, "%s %sdoes not.", first, sure ? "" : "probably ");
    else
        g_string_append_printf(out, "%s from %s to %s.", sure ? "none found" : "probably none",
                               first, last);
    put_nearest(q, p, results, out);
}

char *capacity_headline(const capacity_question *q, const capacity_policy *p,
                        analysis_results *results)
{
    g_autofree char *title = answer_title(q, p);
    GString *out = g_string_new(NULL);
    const capacity_try *t = p->asked.found ? capacity_limit(q, p) : capacity_nearest(p);
    g_string_append_printf(out, "%s: ", title);
    if (p->n_stated == 0)
        return g_string_free(g_string_append(out, "no requirement applies to it."), FALSE);
    if (p->asked.found) {
        put_limits(q, p, &p->asked, out);
        put_worst(p, t, out);
    } else {
        put_none(q, p, results, out);
    }
    put_warnings(results, t, out);
    if (capacity_start_note(q, p))
        g_string_append_printf(out, " Warning: %s.", capacity_start_note(q, p));
    return g_string_free(out, FALSE);
}

/* What the headline says besides the values, as a set of flags. */
static guint headline_flags(const capacity_answer *a, guint policy, analysis_results *results)
{
    const capacity_policy *p = a->policies->pdata[policy];
    const capacity_try *t = capacity_limit(a->question, p);
    g_autoptr(GString) warnings = g_string_new(NULL);
    put_warnings(results, t, warnings);
    return (p->asked.found ? 0 : 1) | (t->caveat ? 2 : 0) | (warnings->len > 0 ? 4 : 0) |
           (t->is_unsettled ? 8 : 0) | (capacity_start_note(a->question, p) ? 16 : 0);
}

bool capacity_is_news(const GPtrArray *years, const capacity_answer *a, guint policy,
                      analysis_results *results)
{
    guint before = a->year > 0 ? headline_flags(years->pdata[a->year - 1], policy, results) : 0;
    return (headline_flags(a, policy, results) & ~before) != 0;
}

const char *capacity_counts_failed(const capacity_question *q)
{
    if (q->failures == 0 || strcmp(q->key, "home-agents.count") != 0)
        return NULL;
    return q->failures == 1 ? "These numbers include the failed agent."
                            : "These numbers include the failed agents.";
}

/* "71 % now and 93 % in year 1", or "71 %". Nothing for years without a limit or a load. */
static void put_limit_loads(const GPtrArray *years, guint policy, GString *out)
{
    const gsize start = out->len;
    ANALYSIS_EACH(const capacity_answer, a, years) {
        const double load = capacity_limit_load(a->question, a->policies->pdata[policy]);
        if (isnan(load))
            continue;
        g_string_append_printf(out, "%s%.0f %%", out->len > start ? ", " : "", 100 * load);
        if (a->question->grows)
            g_string_append_printf(out, " in year %u", a->year);
    }
}

double capacity_limit_load(const capacity_question *q, const capacity_policy *p)
{
    if (!p->asked.found)
        return NAN;
    /* If both ends of the range satisfy the requirements, the one with more load is the limit. */
    const capacity_try *first = capacity_find(p, p->asked.first);
    const capacity_try *last = capacity_find(p, p->asked.last);
    const bool is_all = p->asked.first == 0 && p->asked.last + 1 == q->values->len;
    return is_all ? fmax(first->network->load, last->network->load)
                  : capacity_limit(q, p)->network->load;
}

char *capacity_headroom_text(const GPtrArray *years)
{
    const capacity_answer *first = years->pdata[0];
    g_autoptr(GString) loads = g_string_new(NULL), one = g_string_new(NULL);
    for (guint i = 0; i < first->policies->len; i++) {
        const capacity_policy *p = first->policies->pdata[i];
        put_limit_loads(years, i, g_string_truncate(one, 0));
        if (one->len > 0)
            g_string_append_printf(loads, "%s%s for %s", loads->len ? "; " : "", one->str, p->name);
    }
    return loads->len == 0 ? NULL : g_strdup_printf(
        "Offered load at the limit: %s. Simulated sessions are independent; correlated bursts of "
        "real demand need headroom on top.", loads->str);
}

/* Say which values would do if the loss that no capacity prevents were allowed. */
static char *eased_line(const capacity_question *q, const capacity_policy *p)
{
    g_autofree char *limits = capacity_requirements_text(p->rest->requirements);
    GString *line = g_string_new(NULL);
    g_string_append_printf(line, "Allowing for that loss as well (%s): ", limits);
    if (p->eased.found)
        put_limits(q, p, &p->eased, line);
    else
        g_string_append(line, "none either.");
    return g_string_free(line, FALSE);
}

/* Say so if the value beyond the limit is ruled out by a guard against loss alone. */
static void add_guard_line(const capacity_question *q, const capacity_policy *p,
                           analysis_results *results, GPtrArray *lines)
{
    const capacity_try *t = capacity_deciding(q, p);
    if (p->n_stated < p->requirements->len && capacity_loses(p, results, t) &&
        capacity_only_loses(p, results, t))
        g_ptr_array_add(lines, g_strdup_printf(
            "%s meets the stated requirements only by losing %s of the packets.", t->value,
            analysis_value_text(ANALYSIS_SHARE,
                                sim_point_sample(results, t->run_ids, "loss_ratio").mean)));
}

GPtrArray *capacity_details(const capacity_question *q, const capacity_policy *p,
                            analysis_results *results)
{
    GPtrArray *lines = g_ptr_array_new_with_free_func(g_free);
    g_autofree char *bottleneck = p->asked.found ? NULL : capacity_bottleneck(p, results);
    const capacity_try *beyond = capacity_deciding(q, p);
    add_guard_line(q, p, results, lines);
    if (p->asked.found && !beyond->asked.holds && beyond->caveat)
        g_ptr_array_add(lines, g_strdup_printf("With %s, %s.", beyond->value, beyond->caveat));
    if (bottleneck)
        g_ptr_array_add(lines, g_strdup_printf("Bottleneck: %s.", bottleneck));
    if (p->rest)
        capacity_loss_lines(p->rest, lines);
    if (capacity_is_eased(p))
        g_ptr_array_add(lines, eased_line(q, p));
    return lines;
}
