/* sim/record/tables: `mip6sim help results` explains what is in a results file, and nothing else.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <glib.h>
#include <sqlite3.h>

#include "sim/record/schema.h"
#include "sim/record/tables.h"

/* The first column of all rows, separated by blanks. g_free. */
static char *all(sqlite3 *db, const char *sql)
{
    sqlite3_stmt *s = NULL;
    GString *out = g_string_new(NULL);
    cr_assert_eq(sqlite3_prepare_v2(db, sql, -1, &s, NULL), SQLITE_OK, "%s", sqlite3_errmsg(db));
    while (sqlite3_step(s) == SQLITE_ROW)
        g_string_append_printf(out, "%s ", (const char *)sqlite3_column_text(s, 0));
    sqlite3_finalize(s);
    return g_string_free(out, FALSE);
}

/* The names of a table's columns, in order; none may lack an explanation. g_free. */
static char *explained(const sim_record_table *t)
{
    GString *names = g_string_new(t->is_of_commands ? "" : "run_id ");
    const sim_record_column *c = t->columns;
    for (; c->name; c++)
        g_string_append_printf(names, "%s ", c->name);
    cr_assert(*c[-1].words, "%s ends with columns that nothing explains", t->name);
    return g_string_free(names, FALSE);
}

/* The columns of a view that are not explained: those between "first ... last" are. g_free. */
static char *without_words(const sim_record_table *view, const char *there)
{
    g_auto(GStrv) columns = g_strsplit(there, " ", -1);
    g_autoptr(GString) names = g_string_new(NULL);
    GString *out = g_string_new(NULL);
    for (const sim_record_column *c = view->columns; c->name; c++)
        g_string_append_printf(names, "%s%s", names->len ? ", " : "", c->name);
    char *at = names->str;
    bool within = false;
    for (char **c = columns; *c && **c; c++) {
        size_t len = strlen(*c);
        if (strncmp(at, *c, len) == 0 && !g_ascii_isalnum(at[len]) && at[len] != '_') {
            at += len;
            within = g_str_has_prefix(at, " ... ");
            at += within ? 5 : strspn(at, ", ");
        } else if (!within) {
            g_string_append_printf(out, "%s ", *c);
        }
    }
    cr_assert_str_eq(at, "", "%s has no such column, or not in this place: %s", view->name, at);
    return g_string_free(out, FALSE);
}

/* Which run it is needs no explanation. */
Test(record_tables, every_column_of_a_view_is_explained)
{
    static const char *const of_run[] = {"run_id", "scenario", "policy", "seed", "replication",
                                         "status", "", NULL};
    sqlite3 *db;
    const sim_record_table *t;
    unsigned n = 0;
    g_autofree char *schema = sim_record_schema(false);
    cr_assert_eq(sqlite3_open(":memory:", &db), SQLITE_OK);
    cr_assert_eq(sqlite3_exec(db, schema, NULL, NULL, NULL), SQLITE_OK, "%s", sqlite3_errmsg(db));
    for (size_t i = 0; (t = sim_record_table_at(i)) != NULL; i++) {
        if (!t->select)
            continue;
        g_autofree char *sql = g_strdup_printf("SELECT name FROM pragma_table_info('%s')", t->name);
        g_autofree char *there = all(db, sql), *left = without_words(t, there);
        g_auto(GStrv) columns = g_strsplit(left, " ", -1);
        for (char **c = columns; *c; c++)
            cr_assert(g_strv_contains(of_run, *c), "%s.%s is not explained", t->name, *c);
        n++;
    }
    cr_assert_gt(n, 5);
    sqlite3_close(db);
}

Test(record_tables, every_table_and_column_is_explained)
{
    sqlite3 *db;
    const sim_record_table *t;
    g_autoptr(GString) names = g_string_new(NULL);
    g_autofree char *schema = sim_record_schema(false);
    cr_assert_eq(sqlite3_open(":memory:", &db), SQLITE_OK);
    cr_assert_eq(sqlite3_exec(db, schema, NULL, NULL, NULL), SQLITE_OK, "%s", sqlite3_errmsg(db));
    for (size_t i = 0; (t = sim_record_table_at(i)) != NULL; i++) {
        g_string_append_printf(names, "%s'%s'", i ? ", " : "", t->name);
        g_autofree char *sql = g_strdup_printf("SELECT name FROM pragma_table_info('%s')", t->name);
        g_autofree char *there = all(db, sql);
        g_autofree char *told = t->select ? g_strdup(there) : explained(t);
        cr_assert_str_eq(told, there, "%s: %s, not %s", t->name, told, there);
        cr_assert_str_neq(there, "", "there is no %s", t->name);
        cr_assert(*t->rows);
    }
    g_autofree char *sql = g_strdup_printf("SELECT name FROM sqlite_schema WHERE type IN ('table',"
                                           " 'view') AND name NOT IN (%s)", names->str);
    g_autofree char *missing = all(db, sql);
    cr_assert_str_eq(missing, "", "not explained: %s", missing);
    sqlite3_close(db);
}
