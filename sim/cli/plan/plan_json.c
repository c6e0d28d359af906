/* The answer of `mip6sim plan` as JSON. See plan_output.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/base/json.h"
#include "sim/capacity/answer.h"
#include "sim/capacity/bottleneck.h"
#include "sim/cli/plan/plan_output.h"
#include "sim/cli/table.h"

static void put_json_mean(analysis_results *results, const capacity_try *t, const char *metric,
                          GString *out)
{
    const analysis_sample x = sim_point_sample(results, t->run_ids, metric);
    analysis_json_number(out, metric, x.n ? x.mean : NAN);
}

static void put_json_network(analysis_results *results, const capacity_try *t, GString *out)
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
    put_json_mean(results, t, "loss_ratio", out);
    g_autoptr(GPtrArray) sets = g_ptr_array_new_with_free_func(g_free);
    ANALYSIS_EACH_IN(const sim_override, o, t->overrides)
        g_ptr_array_add(sets, sim_override_text(o));
    analysis_json_texts(out, "set", sets);
    analysis_json_close(out, "}");
}

static void put_json_try(const capacity_question *q, analysis_results *results,
                         const capacity_try *t, GString *out)
{
    g_autoptr(GPtrArray) metrics = capacity_required_metrics(q);
    analysis_json_begin(out, 4, NULL, '{');
    analysis_json_text(out, "value", t->value);
    analysis_json_bool(out, "satisfied", t->asked.holds);
    analysis_json_bool(out, "sure", capacity_is_significant(t));
    analysis_json_number(out, "runs", t->run_ids->len);
    for (guint m = 0; m + 1 < metrics->len; m++)
        put_json_mean(results, t, metrics->pdata[m], out);
    if (t->caveat)
        analysis_json_text(out, "warning", t->caveat);
    put_json_network(results, t, out);
    analysis_json_close(out, "}");
}

static void put_json_range(const capacity_question *q, const capacity_range *r, GString *out)
{
    analysis_json_text(out, "from", r->found ? capacity_value(q, r->first) : NULL);
    analysis_json_text(out, "to", r->found ? capacity_value(q, r->last) : NULL);
}

static void put_json_rest(const capacity_question *q, const capacity_policy *p, GString *out)
{
    analysis_json_begin(out, 3, "nearest", '{');
    analysis_json_text(out, "value", capacity_value(q, p->rest->index));
    analysis_json_open(out, "lost", '{');
    for (int i = 0; i < ANALYSIS_N_OCCASIONS; i++)
        analysis_json_number(out, analysis_occasion_name((analysis_occasion)i),
                             capacity_lost_on(p->rest, (analysis_occasion)i));
    analysis_json_close(out, "}}");
    if (!p->rest->requirements)
        return;
    g_autofree char *limits = capacity_requirements_text(p->rest->requirements);
    analysis_json_begin(out, 3, "eased", '{');
    analysis_json_text(out, "require", limits);
    put_json_range(q, &p->eased, out);
    analysis_json_close(out, "}");
}

static void put_json_policies(const capacity_question *q, const char *name,
                              const GPtrArray *policies, analysis_results *results, GString *out)
{
    analysis_json_open(out, name, '[');
    ANALYSIS_EACH(const capacity_policy, p, policies) {
        g_autoptr(GPtrArray) tried = capacity_tried(p);
        g_autofree char *bottleneck = p->asked.found ? NULL : capacity_bottleneck(p, results);
        analysis_json_begin(out, 2, NULL, '{');
        analysis_json_text(out, "policy", p->name);
        if (p->dead_site)
            analysis_json_text(out, "dead_site", p->dead_site);
        put_json_range(q, &p->asked, out);
        analysis_json_number(out, "load_at_limit", capacity_limit_load(q, p));
        if (capacity_start_note(q, p))
            analysis_json_text(out, "warning", capacity_start_note(q, p));
        if (p->enlarged > 0)
            analysis_json_bool(out, "sample_confirmed", !p->is_unsettled);
        if (capacity_worst_failure(q, p))
            analysis_json_text(out, "worst_failure", capacity_worst_failure(q, p));
        if (bottleneck)
            analysis_json_text(out, "bottleneck", bottleneck);
        if (p->rest)
            put_json_rest(q, p, out);
        analysis_json_open(out, "tried", '[');
        ANALYSIS_EACH(const capacity_try, t, tried)
            put_json_try(q, results, t, out);
        analysis_json_close(out, "]}");
    }
    analysis_json_close(out, "]");
}

/* With --failures site, `policies` has an answer for each site, and `any_site` the overall one. */
static void put_json_answer(const capacity_answer *a, analysis_results *results, GString *out)
{
    analysis_json_text(out, "key", a->question->key);
    if (a->sites->len > 0)
        put_json_policies(a->question, "policies", a->sites, results, out);
    put_json_policies(a->question, a->sites->len > 0 ? "any_site" : "policies", a->policies,
                      results, out);
}

static void put_json_years(const GPtrArray *years, analysis_results *results, GString *out)
{
    analysis_json_open(out, "years", '[');
    ANALYSIS_EACH(const capacity_answer, a, years) {
        analysis_json_begin(out, 1, NULL, '{');
        analysis_json_number(out, "year", a->year);
        analysis_json_number(out, "nodes", a->nodes);
        analysis_json_open(out, "answer", '{');
        put_json_answer(a, results, out);
        analysis_json_close(out, "}}");
    }
    analysis_json_close(out, "]");
}

void capacity_json(const GPtrArray *years, analysis_results *results, GString *out)
{
    const capacity_answer *first = years->pdata[0];
    g_autoptr(GPtrArray) assumptions = capacity_assumptions(years, results);
    analysis_json_open(out, NULL, '{');
    if (first->question->grows)
        put_json_years(years, results, out);
    else
        put_json_answer(first, results, out);
    g_autofree char *headroom = capacity_headroom_text(years);
    analysis_json_text(out, "headroom", headroom);
    analysis_json_texts(out, "assumptions", assumptions);
    analysis_json_close(out, "}\n");
}
