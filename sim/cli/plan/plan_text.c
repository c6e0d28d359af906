/* The answer of `mip6sim plan` as text. See plan_output.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <string.h>

#include "sim/cli/cli.h"
#include "sim/capacity/answer.h"
#include "sim/cli/plan/plan_output.h"
#include "sim/cli/table.h"

static void put_wrapped(int indent, const char *text, GString *out)
{
    g_string_append_printf(out, "%*s", indent, "");
    sim_cli_add_words(out, indent, indent + 2, text);
}

static void add_headings(sim_text_table *table, const char *const *headings)
{
    for (; *headings; headings++)
        sim_text_table_add(table, g_strdup(*headings));
}

static void put_policy_answer(const capacity_answer *a, const capacity_policy *p,
                              analysis_results *results, GString *out)
{
    g_autofree char *headline = capacity_headline(a->question, p, results);
    g_autofree char *dated = g_strdup_printf("Year %u, %s", a->year, headline);
    g_autoptr(GPtrArray) details = capacity_details(a->question, p, results);
    put_wrapped(2, a->question->grows ? dated : headline, out);
    ANALYSIS_EACH(const char, line, details)
        put_wrapped(4, line, out);
}

static void put_years(const GPtrArray *years, GString *out)
{
    const capacity_answer *first = years->pdata[0];
    g_autoptr(sim_text_table) table = sim_text_table_new(1);
    add_headings(table, (const char *const[]){"year", "nodes", NULL});
    ANALYSIS_EACH(const capacity_policy, p, first->policies)
        sim_text_table_add(table, g_strdup(p->name));
    ANALYSIS_EACH(const capacity_answer, a, years) {
        sim_text_table_next_row(table);
        sim_text_table_add(table, g_strdup_printf("%u", a->year));
        sim_text_table_add(table, g_strdup_printf("%.0f", a->nodes));
        ANALYSIS_EACH(const capacity_policy, p, a->policies)
            sim_text_table_add(table, capacity_short(a->question, p));
    }
    sim_text_table_print(table, out);
}

static void put_answers(const GPtrArray *years, analysis_results *results, GString *out)
{
    const capacity_answer *first = years->pdata[0];
    const capacity_question *q = first->question;
    if (q->grows)
        put_years(years, out);
    for (guint i = 0; i < first->policies->len; i++)
        ANALYSIS_EACH(const capacity_answer, a, years)
            if (!q->grows || capacity_is_news(years, a, i, results))
                put_policy_answer(a, a->policies->pdata[i], results, out);
    if (capacity_counts_failed(q))
        put_wrapped(2, capacity_counts_failed(q), out);
    g_autofree char *headroom = capacity_headroom_text(years);
    if (headroom)
        put_wrapped(2, headroom, out);
}

GPtrArray *capacity_required_metrics(const capacity_question *q)
{
    GPtrArray *names = g_ptr_array_new();
    ANALYSIS_EACH(const analysis_requirement, r, q->requirements)
        if (!g_ptr_array_find_with_equal_func(names, r->metric, g_str_equal, NULL))
            g_ptr_array_add(names, r->metric);
    g_ptr_array_add(names, NULL);
    return names;
}

/* ---- tables --------------------------------------------------------------------------------- */

/* A table whose rows begin with policy, year (with growth) and value. left: further columns that
 * are repeated if the table is too wide. */
static sim_text_table *tries_table_new(const capacity_question *q, const char *value, guint left)
{
    sim_text_table *table = sim_text_table_new(2 + q->grows + left);
    sim_text_table_add(table, g_strdup("policy"));
    if (q->grows)
        sim_text_table_add(table, g_strdup("year"));
    sim_text_table_add(table, g_strdup(value));
    return table;
}

static void begin_try_row(sim_text_table *table, const capacity_answer *a, const capacity_policy *p,
                          const capacity_try *t)
{
    sim_text_table_next_row(table);
    sim_text_table_add(table, g_strdup(p->name));
    if (a->question->grows)
        sim_text_table_add(table, g_strdup_printf("%u", a->year));
    sim_text_table_add(table, g_strdup(t->value));
}

static void add_network_cells(sim_text_table *table, analysis_results *results,
                              const capacity_try *t)
{
    const capacity_network *n = t->network;
    const analysis_sample loss = sim_point_sample(results, t->run_ids, "loss_ratio");
    sim_text_table_add(table, g_strdup_printf("%u", n->in_service));
    sim_text_table_add(table, g_strdup(capacity_rate_text(n->capacity_bps)));
    sim_text_table_add(table, g_strdup_printf("%.0f", n->nodes + n->crowd));
    sim_text_table_add(table, isnan(n->load) ? g_strdup("-")
                                             : g_strdup_printf("%.0f %%", 100 * n->load));
    sim_text_table_add(table, g_strdup(loss.n > 0 ? analysis_value_text(ANALYSIS_SHARE, loss.mean)
                                                  : "-"));
}

static void put_tries(const GPtrArray *years, analysis_results *results, GString *out)
{
    const capacity_question *q = ((const capacity_answer *)years->pdata[0])->question;
    const bool has_down = q->failures > 0 || q->by_site;
    g_autoptr(GPtrArray) required = capacity_required_metrics(q);
    const char *const *metrics = (const char *const *)required->pdata;
    g_autoptr(sim_text_table) verdicts = tries_table_new(q, q->key, 1);
    g_autoptr(sim_text_table) networks = tries_table_new(q, "value", has_down);
    sim_text_table_add(verdicts, g_strdup("satisfied"));
    sim_point_headings(verdicts, metrics);
    if (has_down)
        sim_text_table_add(networks, g_strdup("down"));
    add_headings(networks, (const char *const[]){"agents", "capacity", "nodes", "load", "loss",
                                                 NULL});
    ANALYSIS_EACH(const capacity_answer, a, years)
        ANALYSIS_EACH(const capacity_policy, p, a->policies) {
            g_autoptr(GPtrArray) tried = capacity_tried(p);
            ANALYSIS_EACH(const capacity_try, t, tried) {
                begin_try_row(verdicts, a, p, t);
                sim_text_table_add(verdicts, g_strdup(capacity_verdict_text(t)));
                sim_point_cells(verdicts, results, t->run_ids, metrics);
                begin_try_row(networks, a, p, t);
                if (has_down)
                    sim_text_table_add(networks, g_strdup(t->failure->name));
                add_network_cells(networks, results, t);
            }
        }
    g_string_append(out, "\nValues tried (means with 95 % confidence intervals)\n");
    sim_text_table_print(verdicts, out);
    g_string_append(out, "\nNetworks simulated (agents in service, their capacity, peak offered "
                         "load)\n");
    sim_text_table_print(networks, out);
}

static void put_costs(const capacity_answer *a, analysis_results *results, GString *out)
{
    static const char *const all[] = {"peak_queue_packets", "moves_per_mn_hour",
                                      "signalling_bytes_per_mn_hour", NULL};
    const capacity_policy *first = g_ptr_array_index(a->policies, 0);
    /* Leave out the peak queue if there are downloads, which fill queues by themselves. */
    const char *const *costs = all + sim_plan_has_downloads(capacity_nearest(first)->plan);
    g_autoptr(sim_text_table) table = tries_table_new(a->question, "limit", 0);
    bool any = false;
    sim_point_headings(table, costs);
    ANALYSIS_EACH(const capacity_policy, p, a->policies) {
        const capacity_try *t = capacity_limit(a->question, p);
        if ((!p->asked.found && !p->eased.found) || t->network->scale > 1)
            continue;       /* none of these costs scales */
        begin_try_row(table, a, p, t);
        sim_point_cells(table, results, t->run_ids, costs);
        any = true;
    }
    if (!any)
        return;
    g_string_append(out, "\nCosts at the limit\n");
    sim_text_table_print(table, out);
}

/* Say how other commands can simulate the network at each policy's limit. */
static void put_overrides(const capacity_answer *a, GString *out)
{
    g_string_append(out, "\nTo simulate the network at the limit, add these options\n");
    ANALYSIS_EACH(const capacity_policy, p, a->policies) {
        g_string_append_printf(out, "  %s:", p->name);
        ANALYSIS_EACH_IN(const sim_override, o, capacity_limit(a->question, p)->overrides) {
            g_autofree char *text = sim_override_text(o);
            g_string_append_printf(out, " -s '%s'", text);
        }
        g_string_append_c(out, '\n');
    }
}

void capacity_text(const GPtrArray *years, analysis_results *results, const char *db, GString *out)
{
    const capacity_answer *last = years->pdata[years->len - 1];
    g_autofree char *question = capacity_question_text(last->question);
    g_autoptr(GPtrArray) assumptions = capacity_assumptions(years, results);
    g_string_append_printf(out, "%s\n", question);
    put_answers(years, results, out);
    g_string_append(out, "\nAssumptions\n");
    ANALYSIS_EACH(const char, line, assumptions)
        put_wrapped(2, line, out);
    put_tries(years, results, out);
    put_costs(last, results, out);
    put_overrides(last, out);
    if (strstr(out->str, "probably"))
        g_string_append(out, "\n`probably`: more replications could change this. It does not mean "
                             "that a policy is worse.\n");
    g_string_append_printf(out, "\nResults: %s\n", db);
}
