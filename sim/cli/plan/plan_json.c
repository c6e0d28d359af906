/* The answer of `mip6sim plan` as JSON. See plan_output.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/base/json.h"
#include "analysis/notes/print.h"
#include "sim/capacity/answer.h"
#include "sim/capacity/assumptions.h"
#include "sim/capacity/bottleneck.h"
#include "sim/capacity/causes.h"
#include "sim/capacity/limit.h"
#include "sim/capacity/ranking.h"
#include "sim/capacity/remarks.h"
#include "sim/capacity/values.h"
#include "sim/capacity/warnings.h"
#include "sim/cli/plan/plan_output.h"

static void put_json_network(const capacity_try *t, GString *out)
{
    analysis_json_begin(out, 5, "network", '{');
    analysis_json_open(out, "down", '[');
    for (char **name = t->failure->agents; *name; name++)
        analysis_json_text(out, NULL, *name);
    analysis_json_close(out, "]");
    analysis_json_number(out, "agents_in_service", t->network->in_service);
    analysis_json_number(out, "capacity_bps", t->network->capacity_bps);
    analysis_json_number(out, "nodes", t->network->nodes + t->network->crowd);
    analysis_json_number(out, "scale", (double)t->network->scale);
    analysis_json_number(out, "offered_bps", t->network->traffic_bps);
    analysis_json_number(out, "offered_load", t->network->load);
    analysis_json_number(out, "loss_ratio", capacity_mean(t, "loss_ratio"));
    analysis_json_number(out, "busiest_load", capacity_mean(t, "busiest_load"));
    g_autoptr(GPtrArray) sets = g_ptr_array_new_with_free_func(g_free);
    ANALYSIS_EACH_IN(const sim_override, o, t->overrides)
        g_ptr_array_add(sets, sim_override_text(o));
    analysis_json_texts(out, "set", sets);
    analysis_json_close(out, "}");
}

/* What followed the crash of a try; nulls if `t` is NULL. */
static void put_json_aftermath(const capacity_try *t, GString *out)
{
    analysis_json_number(out, "lasting_loss", t ? capacity_mean(t, "loss_ratio") : NAN);
    analysis_json_number(out, "outage_s", t ? t->recovery->outage_s : NAN);
    analysis_json_number(out, "longest_outage_s", t ? t->recovery->longest_outage_s : NAN);
    analysis_json_number(out, "holds_again_s", t ? t->recovery->holds_again_s : NAN);
    analysis_json_number(out, "watched_s", t ? t->recovery->watched_s : NAN);
}

static void put_json_try(const capacity_question *q, const capacity_try *t, GString *out)
{
    g_autoptr(GPtrArray) metrics = capacity_required_metrics(q);
    analysis_json_begin(out, 4, NULL, '{');
    analysis_json_text(out, "value", t->value);
    analysis_json_bool(out, "satisfied", t->stated.holds);
    analysis_json_bool(out, "sure", capacity_is_firm(&t->stated, t));
    analysis_json_number(out, "runs", t->run_ids->len);
    for (guint m = 0; m + 1 < metrics->len; m++)
        analysis_json_number(out, metrics->pdata[m], capacity_mean(t, metrics->pdata[m]));
    if (t->caveat)
        analysis_json_text(out, "warning", capacity_caveat_text(t));
    if (t->fault)
        analysis_json_text(out, "fault", capacity_fault_text(t));
    if (t->recovery)
        put_json_aftermath(t, out);
    put_json_network(t, out);
    analysis_json_close(out, "}");
}

static void put_json_range(const capacity_question *q, const capacity_range *r, GString *out)
{
    analysis_json_text(out, "from", r->found ? capacity_value(q, r->first) : NULL);
    analysis_json_text(out, "to", r->found ? capacity_value(q, r->last) : NULL);
}

static void put_json_losses(const capacity_question *q, const capacity_policy *p, GString *out)
{
    analysis_json_begin(out, 3, "nearest", '{');
    analysis_json_text(out, "value", capacity_value(q, p->losses->index));
    analysis_json_open(out, "lost", '{');
    for (int i = 0; i < ANALYSIS_N_OCCASIONS; i++)
        analysis_json_number(out, analysis_occasion_name((analysis_occasion)i),
                             capacity_lost_on(p->losses, (analysis_occasion)i));
    analysis_json_close(out, "}}");
    if (!p->losses->requirements)
        return;
    g_autofree char *limits = capacity_requirements_text(p->losses->requirements);
    analysis_json_begin(out, 3, "eased", '{');
    analysis_json_text(out, "require", limits);
    put_json_range(q, &p->relaxed, out);
    analysis_json_close(out, "}");
}

/* The members that a planned outage and a crash have in common. */
static void put_json_search(const capacity_question *q, const capacity_policy *p, GString *out)
{
    g_autoptr(GPtrArray) tried = capacity_tried(p);
    g_autofree char *bottleneck = p->stated.found ? NULL : capacity_bottleneck(p);
    const capacity_try *busiest = capacity_busiest(p, capacity_quoted(q, p)->index);
    put_json_range(q, &p->stated, out);
    analysis_json_number(out, "load_at_limit", capacity_limit_load(q, p));
    analysis_json_number(out, "busiest_load", capacity_mean(busiest, "busiest_load"));
    analysis_json_text(out, "limit", capacity_limit_word(q, p));
    if (capacity_bias_text(q, p))
        analysis_json_text(out, "warning", capacity_bias_text(q, p));
    if (p->enlarged > 0)
        analysis_json_bool(out, "sample_confirmed", !p->is_unsettled);
    if (capacity_worst_failure(q, p))
        analysis_json_text(out, "worst_failure", capacity_worst_failure(q, p));
    if (bottleneck)
        analysis_json_text(out, "bottleneck", bottleneck);
    if (p->losses)
        put_json_losses(q, p, out);
    analysis_json_open(out, "tried", '[');
    ANALYSIS_EACH(const capacity_try, t, tried)
        put_json_try(q, t, out);
    analysis_json_close(out, "]");
}

/* No crash is tried if no value suffices for a planned outage. */
static void put_json_crash(const capacity_answer *a, guint search, GString *out)
{
    const capacity_policy *p = capacity_crash_search(a, search);
    const capacity_try *first = capacity_first_crash(a, search);
    analysis_json_begin(out, 3, "after_crash", '{');
    if (p)
        put_json_search(a->question, p, out);
    else
        put_json_range(a->question, &(capacity_range){0}, out);
    put_json_aftermath(p ? capacity_quoted(a->question, p) : NULL, out);
    analysis_json_bool(out, "policy_is_cause", p && !p->stated.found &&
                                               capacity_is_due_to_policy(p, capacity_nearest(p)));
    if (first && !first->stated.holds) {
        analysis_json_begin(out, 4, "with_outage_answer", '{');
        analysis_json_text(out, "value", first->value);
        analysis_json_number(out, "busiest_load", capacity_mean(first, "busiest_load"));
        put_json_aftermath(first, out);
        analysis_json_close(out, "}");
    }
    analysis_json_close(out, "}");
}

/* The searches from `first` up to `end`. */
static void put_json_policies(const capacity_answer *a, const char *name, guint first, guint end,
                              GString *out)
{
    analysis_json_open(out, name, '[');
    for (guint i = first; i < end; i++) {
        const capacity_policy *p = capacity_search_at(a, i);
        analysis_json_begin(out, 2, NULL, '{');
        analysis_json_text(out, "policy", p->name);
        if (p->dead_site)
            analysis_json_text(out, "dead_site", p->dead_site);
        put_json_search(a->question, p, out);
        if (a->crash)
            put_json_crash(a, i, out);
        analysis_json_close(out, "}");
    }
    analysis_json_close(out, "]");
}

/* With --failures site, `policies` has an answer for each site, and `any_site` the overall one. */
static void put_json_answer(const capacity_answer *a, GString *out)
{
    analysis_json_text(out, "key", a->question->key);
    if (a->sites->len > 0)
        put_json_policies(a, "policies", a->policies->len, capacity_n_searches(a), out);
    put_json_policies(a, a->sites->len > 0 ? "any_site" : "policies", 0, a->policies->len, out);
}

static void put_json_years(const GPtrArray *years, GString *out)
{
    analysis_json_open(out, "years", '[');
    ANALYSIS_EACH(const capacity_answer, a, years) {
        analysis_json_begin(out, 1, NULL, '{');
        analysis_json_number(out, "year", a->year);
        analysis_json_number(out, "nodes", a->nodes);
        analysis_json_open(out, "answer", '{');
        put_json_answer(a, out);
        analysis_json_close(out, "}}");
    }
    analysis_json_close(out, "]");
}

void sim_planner_json(const capacity_study *s, analysis_results *results, GString *out)
{
    const capacity_answer *first = s->years->pdata[0];
    g_autoptr(GPtrArray) summaries = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) notes = capacity_notes(s->years, results);
    g_autoptr(GPtrArray) warnings = analysis_notes_messages(notes, true);
    g_autoptr(GPtrArray) assumptions = capacity_assumptions(s->years, results);
    g_autofree char *headroom = capacity_headroom_text(s->years);
    for (guint i = 0; i < first->policies->len; i++)
        g_ptr_array_add(summaries, capacity_summary(s->years, i));
    analysis_json_open(out, NULL, '{');
    if (s->question.grows)
        put_json_years(s->years, out);
    else
        put_json_answer(first, out);
    analysis_json_texts(out, "summary", summaries);
    analysis_json_texts(out, "warnings", warnings);
    analysis_json_text(out, "headroom", headroom);
    analysis_json_texts(out, "assumptions", assumptions);
    analysis_json_close(out, "}\n");
}
