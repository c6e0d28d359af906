/* See series.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/record/series.h"

#include "sim/record/private.h"
#include "sim/record/schema.h"

/* The first value of a query, or NULL. values: its parameters. */
static char *series_query(sim_record *record, const char *sql, const char *const *values,
                          GError **error)
{
    sqlite3_stmt *s = NULL;
    int rc = sqlite3_prepare_v2(sim_record_database(record), sql, -1, &s, NULL);
    for (int i = 0; rc == SQLITE_OK && values[i]; i++)
        rc = sqlite3_bind_text(s, i + 1, values[i], -1, SQLITE_STATIC);
    rc = rc ? rc : sqlite3_step(s);
    char *series = rc == SQLITE_ROW ? g_strdup((const char *)sqlite3_column_text(s, 0)) : NULL;
    if (rc != SQLITE_ROW && rc != SQLITE_DONE)
        sim_record_error(error, record, rc);
    sqlite3_finalize(s);
    return series;
}

char *sim_series_newest(sim_record *record, const char *policy, const char *code_version,
                        const char *hashes, GError **error)
{
    return series_query(record,
        "SELECT series FROM run_program JOIN run USING (run_id) WHERE status = 'complete'"
        " AND policy = ? AND code_version = ? AND instr(?, config_sha256)"
        " ORDER BY invocation DESC LIMIT 1",
        (const char *const[]){policy, code_version, hashes, NULL}, error);
}

/* One transaction keeps another command from dropping the table between the two queries. */
char *sim_series_unfinished(sim_record *record, const char *job, GError **error)
{
    sqlite3 *db = sim_record_database(record);
    int64_t has_table = 0;
    int rc = sqlite3_exec(db, "SAVEPOINT job", NULL, NULL, NULL);
    rc = rc ? rc : sim_record_sql(db, &has_table, "SELECT count(*) FROM sqlite_schema"
                                  " WHERE name = 'unfinished_job'", "");
    if (rc != SQLITE_OK)
        sim_record_error(error, record, rc);
    char *series = has_table ? series_query(record,
        "SELECT series FROM unfinished_job WHERE job = ?", (const char *const[]){job, NULL}, error)
                             : NULL;
    sqlite3_exec(db, "RELEASE job", NULL, NULL, NULL);
    return series;
}

/* series NULL: the job has ended. */
static bool set_job_series(sim_record *record, const char *job, const char *series, GError **error)
{
    sqlite3 *db = sim_record_database(record);
    int64_t jobs = 0;
    int rc = sqlite3_exec(db, "BEGIN IMMEDIATE; CREATE TABLE IF NOT EXISTS unfinished_job("
                          "job TEXT PRIMARY KEY, series TEXT NOT NULL)", NULL, NULL, NULL);
    rc = rc ? rc : sim_record_sql(db, NULL, "DELETE FROM unfinished_job WHERE job = ?", "t", job);
    if (rc == SQLITE_OK && series)
        rc = sim_record_sql(db, NULL, "INSERT INTO unfinished_job VALUES (?, ?)", "tt", job,
                            series);
    rc = rc ? rc : sim_record_sql(db, &jobs, "SELECT count(*) FROM unfinished_job", "");
    rc = rc ? rc : sqlite3_exec(db, jobs > 0 ? "COMMIT" : "DROP TABLE unfinished_job; COMMIT", NULL,
                                NULL, NULL);
    if (rc == SQLITE_OK)
        return true;
    sim_record_error(error, record, rc);
    sqlite3_exec(db, "ROLLBACK", NULL, NULL, NULL);
    return false;
}

bool sim_series_begin_job(sim_record *record, const char *job, const char *series, GError **error)
{
    return set_job_series(record, job, series, error);
}

bool sim_series_end_job(sim_record *record, const char *job, GError **error)
{
    return set_job_series(record, job, NULL, error);
}
