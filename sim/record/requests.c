/* See requests.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/record/requests.h"

#include "sim/record/place.h"
#include "sim/record/private.h"
#include "sim/record/schema.h"

/* The rows of a request are collected in the table `asked`, whose rowid is their position. */
static int begin_asking(sqlite3 *db)
{
    return sqlite3_exec(db, "BEGIN IMMEDIATE; CREATE TEMP TABLE asked(run_id INTEGER UNIQUE,"
                            " command, scenario, source_sha256)", NULL, NULL, NULL);
}

/* Readers take runs without a request, such as those of a killed command, for the newest. They
 * therefore get an anonymous request before the next one is stored. */
static int adopt_unrequested_runs(sqlite3 *db)
{
    return sim_record_sql(db, NULL,
        "INSERT INTO request(run_id, request_id, position, scenario)"
        " SELECT run_id, (SELECT ifnull(max(request_id), 0) + 1 FROM request),"
        "  row_number() OVER (ORDER BY run_id), scenario FROM run"
        " WHERE run_id NOT IN (SELECT run_id FROM request UNION ALL SELECT run_id FROM asked)", "");
}

static int choose_request_id(sqlite3 *db, int64_t *id)
{
    const int rc = adopt_unrequested_runs(db);
    return rc ? rc : sim_record_sql(db, id,
        "WITH latest(id) AS (SELECT ifnull(max(request_id), 0) FROM request),"
        " a AS (SELECT position, run_id, command, scenario, source_sha256 FROM request"
        "  WHERE request_id IN latest),"
        " b AS (SELECT rowid, * FROM asked)"
        " SELECT id + (EXISTS (SELECT * FROM a EXCEPT SELECT * FROM b)"
        "  OR EXISTS (SELECT * FROM b EXCEPT SELECT * FROM a)) FROM latest", "");
}

/* rc: the result of the statements since begin_asking. */
static bool finish_asking(sim_record *record, int rc, int64_t *id, GError **error)
{
    sqlite3 *db = sim_record_database(record);
    int64_t chosen = *id;
    if (rc == SQLITE_OK && chosen == 0)
        rc = choose_request_id(db, &chosen);
    rc = rc ? rc : sim_record_sql(db, NULL,
        "INSERT OR IGNORE INTO request SELECT run_id, ?1,"
        " rowid + (SELECT ifnull(max(position), 0) FROM request WHERE request_id = ?1),"
        " command, scenario, source_sha256 FROM asked", "i", chosen);
    rc = rc ? rc : sim_place_reserve(db);
    rc = rc ? rc : sqlite3_exec(db, "DROP TABLE temp.asked; COMMIT", NULL, NULL, NULL);
    if (rc == SQLITE_OK) {
        *id = chosen;
        return sim_record_settle(record, error);
    }
    sim_record_error(error, record, rc);
    sqlite3_exec(db, "ROLLBACK", NULL, NULL, NULL);
    return false;
}

bool sim_record_request(sim_record *record, const GArray *rows, int64_t *id, GError **error)
{
    sqlite3 *db = sim_record_database(record);
    int rc = begin_asking(db);
    for (guint i = 0; rc == SQLITE_OK && i < rows->len; i++) {
        const sim_row_request *r = &g_array_index(rows, sim_row_request, i);
        rc = sim_record_sql(db, NULL, "INSERT OR IGNORE INTO asked VALUES (?, ?, ?, ?)", "ittt",
                            r->run_id, r->command, r->scenario, r->source_sha256);
    }
    return finish_asking(record, rc, id, error);
}

bool sim_record_request_again(sim_record *record, int64_t run_id, GError **error)
{
    sqlite3 *db = sim_record_database(record);
    int rc = begin_asking(db);
    rc = rc ? rc : sim_record_sql(db, NULL,
        "INSERT INTO asked SELECT run_id, command, scenario, source_sha256 FROM request WHERE"
        " request_id = (SELECT min(request_id) FROM request WHERE run_id = ?) ORDER BY position",
        "i", run_id);
    return finish_asking(record, rc, &(int64_t){0}, error);
}
