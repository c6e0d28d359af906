/* The answer of `mip6sim plan` as text. See plan_output.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/notes/print.h"
#include "sim/capacity/answer.h"
#include "sim/capacity/assumptions.h"
#include "sim/capacity/ranking.h"
#include "sim/capacity/remarks.h"
#include "sim/capacity/values.h"
#include "sim/capacity/warnings.h"
#include "sim/cli/cli.h"
#include "sim/cli/plan/plan_output.h"
#include "sim/cli/table.h"

/* Frees the lines. */
static void put_wrapped_lines(int indent, GPtrArray *lines, GString *out)
{
    ANALYSIS_EACH(const char, line, lines) {
        g_string_append_printf(out, "%*s", indent, "");
        sim_cli_add_words(out, indent, indent + 2, line);
    }
    g_ptr_array_unref(lines);
}

static void put_answers(const GPtrArray *years, GString *out)
{
    const capacity_answer *first = years->pdata[0];
    for (guint i = 0; i < first->policies->len; i++) {
        g_autofree char *summary = capacity_summary(years, i);
        sim_cli_add_words(out, 0, 0, summary);
        put_wrapped_lines(2, capacity_remarks(years, i), out);
    }
}

/* Is the answer of this search, or its verdict on some value, only probable? `p` may be NULL. */
static bool is_doubtful_search(const capacity_policy *p)
{
    if (!p)
        return false;
    g_autoptr(GPtrArray) tried = capacity_tried(p);
    ANALYSIS_EACH(const capacity_try, t, tried)
        if (!capacity_is_firm(&t->stated, t))
            return true;
    return !capacity_is_firm_answer(p, &p->stated) ||
           (p->relaxed.found && !capacity_is_firm_answer(p, &p->relaxed));
}

static bool has_doubtful_search(const GPtrArray *years)
{
    ANALYSIS_EACH(const capacity_answer, a, years)
        for (guint i = 0; i < a->policies->len; i++)
            if (is_doubtful_search(a->policies->pdata[i]) ||
                is_doubtful_search(capacity_crash_search(a, i)))
                return true;
    return false;
}

/* ---- tables --------------------------------------------------------------------------------- */

static bool has_failures_to_try(const capacity_question *q)
{
    return q->failures > 0 || q->by_site;
}

typedef void try_cells(sim_text_table *table, analysis_results *results,
                       const capacity_question *q, const capacity_try *t);

static void add_copied_cells(sim_text_table *table, const char *const *texts)
{
    for (; *texts; texts++)
        sim_text_table_add(table, g_strdup(*texts));
}

/* The first columns of a table of tries are the value and the failure. */
static sim_text_table *tries_table_new(const capacity_question *q)
{
    sim_text_table *table = sim_text_table_new(1 + has_failures_to_try(q));
    add_copied_cells(table, (const char *const[]){capacity_varied(q, 0)->key,
                                           has_failures_to_try(q) ? "failure" : NULL, NULL});
    return table;
}

static void add_search_rows(sim_text_table *table, analysis_results *results,
                            const capacity_question *q, const capacity_policy *p, try_cells *cells)
{
    g_autoptr(GPtrArray) tried = capacity_tried(p);
    ANALYSIS_EACH(const capacity_try, t, tried) {
        sim_text_table_next_row(table);
        sim_text_table_add(table, g_strdup(t->value));
        if (has_failures_to_try(q))
            sim_text_table_add(table, g_strconcat(t->failure->name,
                                                  t->recovery ? " crashed" : " down", NULL));
        cells(table, results, q, t);
    }
}

/* Adds a row for each value that was tried, and prints the table. */
static void put_tries_table(sim_text_table *table, const GPtrArray *years,
                            analysis_results *results, try_cells *cells, GString *out)
{
    const capacity_answer *first = years->pdata[0];
    const capacity_question *q = first->question;
    for (guint i = 0; i < first->policies->len; i++)
        ANALYSIS_EACH(const capacity_answer, a, years) {
            const capacity_policy *p = a->policies->pdata[i];
            if (q->grows)
                sim_text_table_add_title(table, g_strdup_printf(
                    "%s, year %u, %s nodes", p->name, a->year, analysis_format_count(a->nodes)));
            else if (first->policies->len > 1)
                sim_text_table_add_title(table, g_strdup(p->name));
            add_search_rows(table, results, q, p, cells);
            if (capacity_crash_search(a, i))
                add_search_rows(table, results, q, capacity_crash_search(a, i), cells);
        }
    sim_text_table_print(table, out);
}

static char *load_cell(double load)
{
    return g_strdup(isnan(load) ? "-" : capacity_load_text(load));
}

static bool requires_busiest_load(const capacity_question *q)
{
    ANALYSIS_EACH(const analysis_requirement, r, q->requirements)
        if (capacity_is_about(r, "busiest_load"))
            return true;
    return false;
}

static void add_verdict_cells(sim_text_table *table, analysis_results *results,
                              const capacity_question *q, const capacity_try *t)
{
    g_autoptr(GPtrArray) metrics = capacity_required_metrics(q);
    sim_text_table_add(table, g_strdup(capacity_verdict_text(t)));
    sim_point_cells(table, results, t->run_ids, (const char *const *)metrics->pdata);
    if (!requires_busiest_load(q))
        sim_text_table_add(table, load_cell(capacity_mean(t, "busiest_load")));
}

static void put_values_tried(const capacity_study *s, analysis_results *results, GString *out)
{
    const capacity_question *q = &s->question;
    g_autoptr(GPtrArray) metrics = capacity_required_metrics(q);
    g_autoptr(sim_text_table) table = tries_table_new(q);
    sim_text_table_add(table, g_strdup("satisfied"));
    sim_point_headings(table, (const char *const *)metrics->pdata);
    if (!requires_busiest_load(q))
        sim_text_table_add(table, g_strconcat("busiest ", capacity_noun(q), NULL));
    g_string_append(out, "\nValues tried\n");
    put_tries_table(table, s->years, results, add_verdict_cells, out);
    g_autofree char *footnote = capacity_table_remark(s->years);
    if (footnote)
        sim_cli_add_words(out, 0, 0, footnote);
}

static void add_network_cells(sim_text_table *table, analysis_results *results,
                              const capacity_question *q, const capacity_try *t)
{
    (void)results;
    (void)q;
    const capacity_network *n = t->network;
    const double loss = capacity_mean(t, "loss_ratio");
    sim_text_table_add(table, g_strdup_printf("%u", n->in_service));
    sim_text_table_add(table, g_strdup(capacity_rate_text(n->capacity_bps)));
    sim_text_table_add(table, g_strdup_printf("%.0f", n->nodes + n->crowd));
    sim_text_table_add(table, load_cell(n->load));
    sim_text_table_add(table,
                       g_strdup(isnan(loss) ? "-" : analysis_value_text(ANALYSIS_SHARE, loss)));
}

static void put_networks(const capacity_study *s, analysis_results *results, GString *out)
{
    g_autoptr(sim_text_table) table = tries_table_new(&s->question);
    add_copied_cells(table, (const char *const[]){"in service", "capacity", "nodes", "load", "loss",
                                           NULL});
    g_string_append(out, "\nNetworks simulated (load: the peak offered to all agents together)\n");
    put_tries_table(table, s->years, results, add_network_cells, out);
}

static void put_costs(const capacity_answer *a, analysis_results *results, GString *out)
{
    static const char *const all[] = {"peak_queue_packets", "moves_per_mn_hour",
                                      "signalling_bytes_per_mn_hour", NULL};
    /* Leave out the peak queue if there are downloads, which fill queues by themselves. */
    const char *const *costs =
        all + capacity_nearest(a->policies->pdata[0])->network->has_downloads;
    g_autoptr(sim_text_table) table = sim_text_table_new(2);
    bool any = false;
    add_copied_cells(table, (const char *const[]){"policy", "limit", NULL});
    sim_point_headings(table, costs);
    ANALYSIS_EACH(const capacity_policy, p, a->policies) {
        const capacity_try *t = capacity_limit(a->question, p);
        if ((!p->stated.found && !p->relaxed.found) || t->network->scale > 1)
            continue;       /* A run with a sample of the sessions does not measure these costs. */
        sim_text_table_next_row(table);
        add_copied_cells(table, (const char *const[]){p->name, t->value, NULL});
        sim_point_cells(table, results, t->run_ids, costs);
        any = true;
    }
    if (!any)
        return;
    g_string_append_printf(out, "\nCosts at the limit%s%s\n",
                           a->question->crashes ? " for a planned outage" : "",
                           a->question->grows ? analysis_print(", year %u", a->year) : "");
    sim_text_table_print(table, out);
}

/* ---- details -------------------------------------------------------------------------------- */

static void put_options_of(const capacity_question *q, const capacity_policy *p, const char *when,
                           GString *out)
{
    g_string_append_printf(out, "  %s%s:", p->name, when);
    ANALYSIS_EACH_IN(const sim_override, o, capacity_limit(q, p)->overrides) {
        g_autofree char *text = sim_override_text(o);
        g_string_append_printf(out, " -s %s", sim_cli_quote(text));
    }
    g_string_append_c(out, '\n');
}

/* Says how other commands can simulate the network at each policy's limit. */
static void put_overrides(const capacity_answer *a, GString *out)
{
    g_string_append(out, "\nTo simulate the network at the limit, add these options\n");
    for (guint i = 0; i < a->policies->len; i++) {
        const capacity_policy *crash = capacity_crash_search(a, i);
        if (crash)
            put_options_of(a->question, crash, ", crash", out);
        put_options_of(a->question, a->policies->pdata[i], crash ? ", planned outage" : "", out);
    }
}

static void put_plan_details(const capacity_study *s, analysis_results *results, GString *out)
{
    const capacity_answer *last = s->years->pdata[s->years->len - 1];
    GPtrArray *assumptions = capacity_assumptions(s->years, results);
    char *headroom = capacity_headroom_text(s->years);
    if (headroom)
        g_ptr_array_add(assumptions, headroom);
    g_string_append(out, "\nAssumptions\n");
    put_wrapped_lines(2, assumptions, out);
    put_networks(s, results, out);
    put_costs(last, results, out);
    put_overrides(last, out);
}

void sim_planner_text(const capacity_study *s, analysis_results *results, bool details,
                      GString *out)
{
    put_answers(s->years, out);
    put_values_tried(s, results, out);
    if (has_doubtful_search(s->years))
        g_string_append(out, "`probably`: more replications could change this.\n");
    g_autoptr(GPtrArray) notes = capacity_notes(s->years, results);
    g_autoptr(GString) messages = g_string_new(NULL);
    analysis_notes_print(notes, details, messages);
    if (messages->len > 0)
        g_string_append_printf(out, "\n%s", messages->str);
    if (details)
        put_plan_details(s, results, out);
    g_string_append_printf(out, "\nResults: %s\n", s->out);
    if (!details)
        g_string_append(out, "--details adds the assumptions, and the options that simulate this "
                             "network.\n");
}
