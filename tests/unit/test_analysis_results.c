/* Queries of results files: errors, reuse of statements, quoting, and tables that old files lack.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <string.h>

#include "analysis/base/error.h"
#include "analysis/results/open.h"
#include "scratch.h"
#include "sim/record/record.h"
#include "sim/record/tables.h"

TestSuite(analysis_results, .init = scratch_enter, .fini = scratch_leave);

static analysis_results *open_empty(const char *path)
{
    g_autoptr(sim_record) record = sim_record_open(path, NULL);
    cr_assert_not_null(record);
    analysis_results *results = analysis_results_open(path, NULL);
    cr_assert_not_null(results);
    return results;
}

Test(analysis_results, the_first_error_is_kept)
{
    g_autoptr(analysis_results) r = open_empty("x.db");
    cr_assert(analysis_queries_succeeded(NULL));
    cr_assert_not(analysis_any(r, "SELECT first FROM run"));
    cr_assert_not(analysis_any(r, "SELECT second FROM run"));
    cr_assert_not(analysis_queries_succeeded(NULL));
    g_autoptr(GError) error = analysis_take_query_error();
    cr_assert(g_str_has_suffix(error->message, "no such column: first"), "%s", error->message);
    cr_assert(analysis_queries_succeeded(NULL));
}

Test(analysis_results, a_reused_statement_starts_afresh)
{
    g_autoptr(analysis_results) r = open_empty("x.db");
    for (int run = 1; run <= 2; run++) {
        g_autoptr(sqlite3_stmt) outer = analysis_query(r, run, "VALUES (?1, ?2), (0, 0)");
        g_autoptr(sqlite3_stmt) inner = analysis_query(r, 7, "VALUES (?1, ?2), (0, 0)");
        sqlite3_bind_int(run == 1 ? outer : inner, 2, 5);
        cr_assert(analysis_row(r, outer) && analysis_row(r, inner));
        cr_assert_eq(sqlite3_column_int(outer, 0), run);
        cr_assert_eq(sqlite3_column_int(inner, 0), 7);
        cr_assert_eq(sqlite3_column_int(outer, 1), run == 1 ? 5 : 0);
    }
}

Test(analysis_results, quoted_texts_keep_their_value)
{
    static const char *const texts[] = {"l'aquila", "'); --", "100 %s", ""};
    g_autoptr(analysis_results) r = open_empty("x.db");
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        g_autofree char *text = analysis_text(r, "SELECT %s", analysis_sql_text(texts[i]));
        cr_assert_str_eq(text, texts[i]);
        cr_assert_eq(analysis_number(r, "SELECT '' IN (%s)", analysis_sql_list(texts, i)), 0);
    }
    cr_assert_eq(analysis_number(r, "SELECT '' IN (%s)", analysis_sql_list(texts, 4)), 1);
    cr_assert(analysis_queries_succeeded(NULL));
}

static char *columns_of(analysis_results *r, const char *table)
{
    return analysis_text(r, "SELECT group_concat(name) FROM pragma_table_xinfo(%s)",
                         analysis_sql_text(table));
}

Test(analysis_results, each_later_table_has_a_stand_in_with_its_columns)
{
    static const char *const first[] = {"run", "run_param", "note", "node", "metric", "ha_sample",
                                        "decision", "event", "loss", "signalling", "histogram",
                                        "fingerprint", NULL};
    g_autoptr(analysis_results) current = open_empty("x.db"), reduced = open_empty("old.db");
    const sim_record_table *t;
    for (size_t i = 0; (t = sim_record_table_at(i)) != NULL; i++)
        if (!g_strv_contains(first, t->name))
            analysis_execute(reduced, "DROP %s %s", t->select ? "VIEW" : "TABLE", t->name);
    g_autoptr(analysis_results) old = analysis_results_open("old.db", NULL);
    cr_assert(analysis_queries_succeeded(NULL));
    for (size_t i = 0; (t = sim_record_table_at(i)) != NULL && !t->select; i++) {
        g_autofree char *wanted = columns_of(current, t->name), *got = columns_of(old, t->name);
        cr_assert_not_null(got, "%s has no stand-in", t->name);
        cr_assert_str_eq(got, wanted);
    }
}
