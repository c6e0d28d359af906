/* SQL that creates the tables and views of a results file (tables.h). Their names are a public
 * interface: do not change existing ones. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <sqlite3.h>
#include <stdbool.h>
#include <stdint.h>

/* Statements that create all missing tables, indexes and views. They also complete a file of an
 * older program. bare: only tables, for a file that will be merged. Free with g_free. */
char *sim_record_schema(bool bare);
/* Replace the views of an earlier release that have changed. Returns an SQLite result code. */
int sim_record_renew_views(sqlite3 *db);
/* The query for the next free run_id. It looks into all tables, since rows may be left of a run
 * that was deleted from `run`. g_free. */
char *sim_record_next_id_query(void);

/* Run a statement. types: a letter for each parameter: int64_t (i), double (d), const char * (t).
 * *out: first column of the first row; may be NULL. Returns an SQLite code; 0 is success. */
int sim_record_sql(sqlite3 *db, int64_t *out, const char *sql, const char *types, ...);
