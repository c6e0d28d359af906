/* The first pages of the report of a plan: question, answer, figure, assumptions, values tried.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/report/report_plan.h"

#include <math.h>
#include <string.h>

#include "analysis/results/key_title.h"

/* ---- reading -------------------------------------------------------------------------------- */

/* SQL: the tables plan_run and plan_crash_run as one table `p`. Older files lack the second. */
static const char *with_all_plan_runs(analysis_results *results)
{
    return analysis_print("WITH p AS (SELECT *, 0 AS crash, rowid AS place FROM plan_run%s)",
                          analysis_has_table(results, "plan_crash_run")
                              ? " UNION ALL SELECT *, 1, rowid FROM plan_crash_run" : "");
}

/* Runs (int64_t) of the plan that meet an SQL condition on `p` and `run`. */
static GArray *planned_runs(analysis_results *results, const char *condition)
{
    GArray *ids = g_array_new(FALSE, FALSE, sizeof(int64_t));
    g_autoptr(sqlite3_stmt) s = analysis_query(results, 0,
        "%s SELECT DISTINCT run_id FROM p JOIN run USING (run_id) WHERE %s ORDER BY 1",
        with_all_plan_runs(results), condition);
    while (analysis_row(results, s)) {
        const int64_t id = sqlite3_column_int64(s, 0);
        g_array_append_val(ids, id);
    }
    return ids;
}

GArray *analysis_plan_runs(analysis_results *results)
{
    if (!analysis_has_table(results, "plan_text") || !analysis_any(results,
            "SELECT 1 FROM plan_text WHERE run_id = (SELECT max(run_id) FROM run)"))
        return NULL;
    /* If a policy was tried with a crash, its answer rests on those runs. */
    g_autoptr(GArray) ids = planned_runs(results,
        "at_limit AND year = (SELECT max(year) FROM p) AND crash = (SELECT max(q.crash) FROM p q"
        " JOIN run r USING (run_id) WHERE r.policy = run.policy AND q.year = p.year)");
    return ids->len > 0 ? g_steal_pointer(&ids) : NULL;
}

char *analysis_plan_text(analysis_results *results, const char *part)
{
    char *text = analysis_text(results, "SELECT text FROM plan_text WHERE part = '%s'", part);
    return text ? text : g_strdup("");
}

static double real_or_nan(sqlite3_stmt *s, int column)
{
    return sqlite3_column_type(s, column) == SQLITE_NULL ? NAN : sqlite3_column_double(s, column);
}

static const char *text_or_empty(sqlite3_stmt *s, int column)
{
    const char *text = analysis_column(s, column);
    return text ? text : "";
}

GArray *analysis_plan_points(analysis_results *results)
{
    GArray *points = g_array_new(FALSE, FALSE, sizeof(analysis_plan_point));
    g_autoptr(sqlite3_stmt) s = analysis_query(results, 0,
        "%s SELECT policy, value, down, satisfied, group_concat(run_id), count(*), year, at_limit,"
        " agents, capacity_bps, nodes, offered_load, crash FROM p JOIN run USING (run_id)"
        " GROUP BY year, policy, crash, value"
        " ORDER BY year, (SELECT min(q.rowid) FROM plan_run q JOIN run r USING (run_id)"
        "  WHERE r.policy = run.policy), crash, min(place)", with_all_plan_runs(results));
    while (analysis_row(results, s)) {
        const analysis_plan_point point = {
            .policy = text_or_empty(s, 0), .value = text_or_empty(s, 1),
            .down = text_or_empty(s, 2), .satisfied = text_or_empty(s, 3),
            .runs.ids = (char *)text_or_empty(s, 4), .n_runs = sqlite3_column_int(s, 5),
            .year = sqlite3_column_int(s, 6), .at_limit = sqlite3_column_int(s, 7) != 0,
            .agents = real_or_nan(s, 8), .capacity_bps = real_or_nan(s, 9),
            .nodes = real_or_nan(s, 10), .load = real_or_nan(s, 11),
            .is_crash = sqlite3_column_int(s, 12) != 0};
        g_array_append_val(points, point);
    }
    return points;
}

/* ---- sections ------------------------------------------------------------------------------- */

static gboolean spell_requirement(const GMatchInfo *match, GString *out, gpointer unused)
{
    (void)unused;
    g_autofree char *name = g_match_info_fetch(match, 1), *op = g_match_info_fetch(match, 2);
    const char *words = analysis_metric_row_find(name)->words;
    g_string_append_printf(out, "%s %s ", words ? words : name, op);
    return FALSE;
}

static char *question_in_words(const char *question, const char *key, const char *title)
{
    g_autoptr(GString) text = g_string_new(question);
    g_autoptr(GRegex) requirement = g_regex_new("([\\w@-]+) *([<>]=?) *", 0, 0, NULL);
    if (*key)
        g_string_replace(text, key, title == key ? analysis_print("value of %s", key) : title, 1);
    char *spelt = g_regex_replace_eval(requirement, text->str, -1, 0, 0, spell_requirement, NULL,
                                       NULL);
    return spelt ? spelt : g_strdup(text->str);
}

char *analysis_plan_question(analysis_results *results)
{
    g_autofree char *key = analysis_plan_text(results, "key");
    g_autofree char *question = analysis_plan_text(results, "question");
    g_autoptr(GArray) runs = planned_runs(results, "1");
    g_autofree char *ids = analysis_ids(runs);
    return question_in_words(question, key, analysis_key_title(results, ids, key));
}

/* Append the texts whose part is in an SQL list, such as "'answer', 'detail'". */
static void put_plan_sentences(analysis_page *page, const char *parts)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(page->results, 0,
        "SELECT part = 'answer', text FROM plan_text WHERE part IN (%s) ORDER BY rowid", parts);
    while (analysis_row(page->results, s))
        analysis_page_put(page, sqlite3_column_int(s, 0) ? "<p><strong>%s</strong></p>\n"
                                                         : "<p>%s</p>\n", text_or_empty(s, 1));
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
    if (analysis_any(page->results, "SELECT 1 FROM plan_text WHERE text LIKE '%%probably%%'"))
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
    g_autoptr(GArray) ids = planned_runs(page->results, "1");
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
    analysis_page_put(page, "<td>%s</td>",
                      analysis_page_mean(page, &p->runs, (size_t)p->n_runs, metric));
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
    const gsize start = page->out->len;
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
    analysis_page_marks(page, start);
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
