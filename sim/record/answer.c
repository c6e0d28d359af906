/* See answer.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/record/answer.h"

#include "sim/record/private.h"
#include "sim/record/schema.h"

static int insert_plan_runs(sqlite3 *db, const char *table, const GArray *runs)
{
    g_autofree char *sql = g_strdup_printf("INSERT INTO %s VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
                                           table);
    int rc = SQLITE_OK;
    for (guint i = 0; rc == SQLITE_OK && i < runs->len; i++) {
        const sim_row_plan_run *r = &g_array_index(runs, sim_row_plan_run, i);
        rc = sim_record_sql(db, NULL, sql, "iitttiiddd", r->run_id, r->year, r->value, r->down,
                            r->satisfied, r->at_limit, r->agents, r->capacity_bps, r->nodes,
                            r->offered_load);
    }
    return rc;
}

bool sim_record_answer(sim_record *record, const GArray *texts, const GArray *runs,
                       const GArray *crashes, GError **error)
{
    sqlite3 *db = sim_record_database(record);
    int rc = sqlite3_exec(db, "BEGIN IMMEDIATE; DELETE FROM plan_text; DELETE FROM plan_run;"
                              " DELETE FROM plan_crash_run", NULL, NULL, NULL);
    for (guint i = 0; rc == SQLITE_OK && i < texts->len; i++) {
        const sim_row_plan_text *t = &g_array_index(texts, sim_row_plan_text, i);
        rc = sim_record_sql(db, NULL, "INSERT INTO plan_text SELECT max(run_id), ?, ? FROM run",
                            "tt", t->part, t->text);
    }
    rc = rc ? rc : insert_plan_runs(db, "plan_run", runs);
    rc = rc ? rc : insert_plan_runs(db, "plan_crash_run", crashes);
    rc = rc ? rc : sqlite3_exec(db, "COMMIT", NULL, NULL, NULL);
    if (rc == SQLITE_OK)
        return true;
    sim_record_error(error, record, rc);
    sqlite3_exec(db, "ROLLBACK", NULL, NULL, NULL);
    return false;
}
