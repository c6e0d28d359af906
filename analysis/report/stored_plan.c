/* See stored_plan.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/report/stored_plan.h"

#include <math.h>

#include "analysis/report/report.h"
#include "analysis/results/key_title.h"
#include "analysis/results/metrics.h"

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
    return analysis_integers(results,
        "%s SELECT DISTINCT run_id FROM p JOIN run USING (run_id) WHERE %s ORDER BY 1",
        with_all_plan_runs(results), condition);
}

GArray *analysis_all_plan_runs(analysis_results *results)
{
    return planned_runs(results, "1");
}

GArray *analysis_plan_runs(analysis_results *results)
{
    if (!analysis_has_table(results, "plan_text") || !analysis_any(results,
            "SELECT 1 FROM plan_text WHERE run_id = (SELECT max(run_id) FROM run) AND"
            " ifnull((SELECT command FROM request ORDER BY request_id DESC), 'plan') = 'plan'"))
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
        " agents, capacity_bps, nodes, offered_load, crash, satisfied IN ('yes', 'probably'),"
        " satisfied IN ('yes', 'no') FROM p JOIN run USING (run_id)"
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
            .is_crash = sqlite3_column_int(s, 12) != 0, .holds = sqlite3_column_int(s, 13) != 0,
            .is_firm = sqlite3_column_int(s, 14) != 0};
        g_array_append_val(points, point);
    }
    return points;
}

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
    g_autoptr(GArray) runs = analysis_all_plan_runs(results);
    g_autofree char *ids = analysis_ids(runs);
    return question_in_words(question, key, analysis_key_title(results, ids, key));
}
