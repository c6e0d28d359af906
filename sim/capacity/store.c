/* Writes the answer of `mip6sim plan` to the results file. See plan_output.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <string.h>

#include "sim/cli/cli.h"
#include "sim/capacity/answer.h"
#include "sim/cli/plan/plan_output.h"
#include "sim/cli/table.h"
#include "sim/record/answer.h"

static void add_text(GArray *texts, const char *part, const char *text)
{
    const sim_row_plan_text row = {part, g_intern_string(text)};
    g_array_append_val(texts, row);
}

static void add_policy_texts(GArray *texts, const capacity_answer *a, const capacity_policy *p,
                             analysis_results *results)
{
    g_autofree char *headline = capacity_headline(a->question, p, results);
    g_autoptr(GPtrArray) details = capacity_details(a->question, p, results);
    if (a->question->grows)
        add_text(texts, "detail", analysis_print("Year %u, %s", a->year, headline));
    else
        add_text(texts, "answer", headline);
    ANALYSIS_EACH(const char, line, details)
        add_text(texts, "detail", line);
}

/* "fair:safe: 3 or more now; 4 or more in year 1". */
static void add_years_text(GArray *texts, const GPtrArray *years, guint policy)
{
    g_autoptr(GString) line = g_string_new(NULL);
    ANALYSIS_EACH(const capacity_answer, a, years) {
        const capacity_policy *p = a->policies->pdata[policy];
        g_autofree char *values = capacity_short(a->question, p);
        if (a->year == 0)
            g_string_append_printf(line, "%s: %s now", p->name, values);
        else
            g_string_append_printf(line, "; %s in year %u", values, a->year);
    }
    add_text(texts, "answer", g_string_append_c(line, '.')->str);
}

/* The requirement that sets the limit of the first policy. */
static const char *binding_requirement(const capacity_answer *a, analysis_results *results)
{
    const capacity_policy *p = a->policies->pdata[0];
    const capacity_try *t = capacity_deciding(a->question, p);
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements)
        if (!analysis_requirement_allows(r, sim_point_sample(results, t->run_ids, r->metric).mean))
            return r->text;
    return ((const analysis_requirement *)a->question->requirements->pdata[0])->text;
}

static GArray *plan_texts_of(const GPtrArray *years, analysis_results *results)
{
    const capacity_answer *first = years->pdata[0];
    const capacity_question *q = first->question;
    GArray *texts = g_array_new(FALSE, FALSE, sizeof(sim_row_plan_text));
    g_autofree char *question = capacity_question_text(q);
    g_autoptr(GPtrArray) assumptions = capacity_assumptions(years, results);
    add_text(texts, "question", question);
    add_text(texts, "key", q->key);
    add_text(texts, "requirement", binding_requirement(first, results));
    for (guint i = 0; i < first->policies->len; i++) {
        if (q->grows)
            add_years_text(texts, years, i);
        ANALYSIS_EACH(const capacity_answer, a, years)
            if (!q->grows || capacity_is_news(years, a, i, results))
                add_policy_texts(texts, a, a->policies->pdata[i], results);
    }
    if (capacity_counts_failed(q))
        add_text(texts, "detail", capacity_counts_failed(q));
    g_autofree char *headroom = capacity_headroom_text(years);
    if (headroom)
        add_text(texts, "headroom", headroom);
    ANALYSIS_EACH(const char, line, assumptions)
        add_text(texts, "assumption", line);
    return texts;
}

static void add_policy_runs(const capacity_answer *a, const capacity_policy *p, GArray *runs)
{
    g_autoptr(GPtrArray) tried = capacity_tried(p);
    const capacity_try *limit = p->asked.found ? capacity_limit(a->question, p)
                                               : capacity_nearest(p);
    ANALYSIS_EACH(const capacity_try, t, tried) {
        const capacity_network *n = t->network;
        sim_row_plan_run row = {
            .year = a->year, .value = t->value, .down = t->failure->name,
            .satisfied = capacity_verdict_text(t), .at_limit = t == limit, .agents = n->in_service,
            .capacity_bps = isinf(n->capacity_bps) ? NAN : n->capacity_bps,
            .nodes = n->nodes + n->crowd, .offered_load = n->load};
        ANALYSIS_EACH_IN(const int64_t, id, t->run_ids) {
            row.run_id = *id;
            g_array_append_val(runs, row);
        }
    }
}

int capacity_store(const GPtrArray *years, analysis_results *results, const char *db)
{
    GError *error = NULL;
    g_autoptr(GArray) texts = plan_texts_of(years, results);
    g_autoptr(GArray) runs = g_array_new(FALSE, FALSE, sizeof(sim_row_plan_run));
    ANALYSIS_EACH(const capacity_answer, a, years)
        ANALYSIS_EACH(const capacity_policy, p, a->policies)
            add_policy_runs(a, p, runs);
    g_autoptr(sim_record) record = sim_record_open(db, &error);
    return record && sim_record_answer(record, texts, runs, &error) ? SIM_EXIT_DONE
                                                                    : sim_cli_error(error);
}
