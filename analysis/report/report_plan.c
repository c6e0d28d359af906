/* The first pages of the report of a plan: question, answer, figure, assumptions, values tried.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <string.h>

#include "analysis/compare/compare.h"
#include "analysis/report/report_html.h"
#include "analysis/report/stored_plan.h"
#include "analysis/results/key_title.h"

/* Append the texts whose part is in an SQL list, such as "'answer', 'detail'". */
static void put_plan_sentences(analysis_page *page, const char *parts)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(page->results, 0,
        "SELECT part = 'answer', ifnull(text, '') FROM plan_text WHERE part IN (%s)"
        " ORDER BY rowid", parts);
    while (analysis_row(page->results, s))
        analysis_page_put(page, sqlite3_column_int(s, 0) ? "<p><strong>%s</strong></p>\n"
                                                         : "<p>%s</p>\n", analysis_column(s, 1));
}

static bool has_doubtful_limit(analysis_results *results)
{
    g_autoptr(GArray) points = analysis_plan_points(results);
    ANALYSIS_EACH_IN(const analysis_plan_point, p, points)
        if (p->at_limit && !p->is_firm)
            return true;
    return false;
}

static void put_plan_answer(analysis_page *page, bool with_details)
{
    g_autofree char *question = analysis_plan_text(page->results, "question");
    g_autofree char *plain = analysis_plan_question(page->results);
    analysis_page_put(page, "<h2 id=\"question\">Question</h2>\n<p>%s<br><span class=\"dim\">%s"
                      "</span></p>\n<h2 id=\"answer\">Answer</h2>\n<div class=\"verdict\">\n",
                      plain, question);
    put_plan_sentences(page, with_details ? "'answer', 'detail'" : "'answer'");
    put_plan_sentences(page, "'warning', 'headroom'");
    analysis_report_policy_note(page);
    if (has_doubtful_limit(page->results))
        analysis_page_put(page, "<p class=\"dim\"><q>Probably</q>: not significant at 95 %% "
                          "confidence; more replications could change this.</p>\n");
    analysis_page_put(page, "</div>\n");
}

static void put_plan_assumptions(analysis_page *page)
{
    g_autoptr(GPtrArray) lines = analysis_texts(page->results,
        "SELECT text FROM plan_text WHERE part = 'assumption' ORDER BY rowid");
    analysis_page_put(page, "<h2 id=\"assumptions\">Assumptions</h2>\n<ul>\n");
    ANALYSIS_EACH(const char, line, lines)
        analysis_page_put(page, "<li>%s</li>\n", line);
    analysis_page_put(page, "</ul>\n");
}

static bool put_plan_figure(analysis_page *page, GError **error)
{
    g_autoptr(GArray) ids = analysis_all_plan_runs(page->results);
    g_autoptr(analysis_subject) all = analysis_subject_new(page->results, ids, error);
    if (!all)
        return false;
    /* The caption is dropped, since the section on assumptions says what was simulated. */
    *all->caption = '\0';
    g_autofree char *svg = analysis_figure_inline(all, &analysis_figure_plan, NULL, error);
    if (!svg)
        return false;
    analysis_page_put(page, "<figure id=\"plan\"><div class=\"card\">");
    g_string_append(page->out, svg);
    analysis_page_put(page, "</div></figure>\n");
    return true;
}

static void put_plan_cell(analysis_page *page, analysis_unit unit, double value)
{
    analysis_page_put(page, "<td>%s</td>", isnan(value) ? "–" : analysis_value_text(unit, value));
}

static void put_plan_mean(analysis_page *page, const analysis_plan_point *p, const char *metric)
{
    const analysis_cell cell = analysis_shown_cell(page->results, &p->runs, metric);
    analysis_page_cell(page, &cell);
}

/* The required metrics that need a column of their own. Older files name only one requirement. */
static GPtrArray *further_plan_metrics(analysis_results *results)
{
    GPtrArray *names = analysis_texts(results, "SELECT text FROM plan_text WHERE part = 'metric'"
                                               " ORDER BY rowid");
    g_autofree char *text = analysis_plan_text(results, "requirement");
    analysis_requirement *r = analysis_requirement_parse(text, NULL);
    if (r && names->len == 0)
        g_ptr_array_add(names, g_strdup(r->metric));
    if (r)
        analysis_requirement_free(r);
    const char *const shown_anyway[] = {"loss_ratio", "busiest_load", NULL};
    for (guint i = names->len; i-- > 0;)
        if (g_strv_contains(shown_anyway, names->pdata[i]))
            g_ptr_array_remove_index(names, i);
    return names;
}

static void put_plan_points(analysis_page *page)
{
    g_autoptr(GArray) points = analysis_plan_points(page->results);
    g_autoptr(GPtrArray) metrics = further_plan_metrics(page->results);
    const bool grows = analysis_any(page->results, "SELECT 1 FROM plan_run WHERE year > 0");
    analysis_page_put(page, "<h2 id=\"tried\">Values tried</h2>\n<div class=\"scroll\"><table>\n"
                      "<thead><tr><th>policy</th><th>value</th><th>satisfied</th><th>failure</th>"
                      "<th>agents in service</th><th>capacity</th><th>nodes</th>"
                      "<th>peak offered load</th><th>busiest agent</th><th>runs</th><th>loss</th>");
    ANALYSIS_EACH(const char, metric, metrics)
        analysis_page_put(page, "<th>%s</th>",
                          analysis_metric_label(analysis_metric_row_find(metric)));
    analysis_page_put(page, "</tr></thead>\n<tbody>\n");
    ANALYSIS_EACH_IN(const analysis_plan_point, p, points) {
        analysis_page_put(page, "<tr class=\"%s\"><th>%s%s</th><td>%s</td><td>%s</td><td>%s</td>",
                          p->at_limit ? "limit" : "", p->policy,
                          grows ? analysis_print(", year %d", p->year) : "", p->value, p->satisfied,
                          !*p->down ? "–" : analysis_print("%s %s", p->down,
                                                           p->is_crash ? "crashed" : "down"));
        put_plan_cell(page, ANALYSIS_PLAIN, p->agents);
        put_plan_cell(page, ANALYSIS_RATE, p->capacity_bps);
        put_plan_cell(page, ANALYSIS_PLAIN, round(p->nodes));
        put_plan_cell(page, ANALYSIS_SHARE, p->load);
        const analysis_sample busiest = analysis_metric(page->results, &p->runs, "busiest_load");
        put_plan_cell(page, ANALYSIS_SHARE, busiest.n > 0 ? busiest.mean : NAN);
        put_plan_cell(page, ANALYSIS_PLAIN, p->n_runs);
        put_plan_mean(page, p, "loss_ratio");
        ANALYSIS_EACH(const char, metric, metrics)
            put_plan_mean(page, p, metric);
        analysis_page_put(page, "</tr>\n");
    }
    analysis_page_table_end(page);
    put_plan_sentences(page, "'footnote'");
}

bool analysis_report_plan(analysis_page *page, GError **error)
{
    /* A longer answer would leave the summary no room for the figure and the assumptions, so its
     * details get a section of their own. */
    enum { MOST_CHARACTERS = 800 };
    const bool fits = analysis_number(page->results, "SELECT sum(length(text) + 40) FROM plan_text"
                                      " WHERE part IN ('answer', 'detail')") <= MOST_CHARACTERS;
    analysis_page_put(page, "<div class=\"summary\">\n");
    put_plan_answer(page, fits);
    if (!put_plan_figure(page, error))
        return false;
    put_plan_assumptions(page);
    analysis_page_put(page, "</div>\n");
    if (!fits && analysis_any(page->results, "SELECT 1 FROM plan_text WHERE part = 'detail'")) {
        analysis_page_put(page, "<h2 id=\"details\">The answer in detail</h2>\n");
        put_plan_sentences(page, "'answer', 'detail'");
    }
    put_plan_points(page);
    return true;
}
