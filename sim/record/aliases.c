/* See aliases.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/record/aliases.h"

#include "sim/engine/file.h"
#include "sim/record/place.h"
#include "sim/record/private.h"
#include "sim/record/schema.h"

/* SQL: the runs that have read the contents ?3 for the key ?1. */
#define READERS "run_id IN (SELECT run_id FROM run_input WHERE key = ?1 AND sha256 = ?3)"

/* SQL: the path that a row of sweep_point has as its value is that of the key ?1. A swept pattern
 * has another key than the setting, but the same value. */
#define IS_PATH_OF_KEY \
    "(key = ?1 OR value IN (SELECT value FROM run_param p WHERE p.run_id = sweep_point.run_id" \
    " AND p.key = ?1))"

/* A path names a point of its sweeps. Only another sweep may therefore change it, and only to a
 * path that names no point with other contents. */
static int replace_input_path(sqlite3 *db, const sim_run_input *input, const char *sha256)
{
    int64_t is_taken = 0;
    int rc = sim_record_sql(db, &is_taken,
        "SELECT count(*) FROM sweep_point JOIN (SELECT run_id FROM run_input WHERE key = ?1"
        " AND sha256 <> ?3) USING (run_id) WHERE value = ?2", "ttt", input->key, input->path,
        sha256);
    const int64_t renames_points = input->is_swept && !is_taken;
    if (rc == SQLITE_OK && renames_points)
        rc = sim_record_sql(db, NULL, "UPDATE sweep_point SET value = ?2 WHERE " READERS
                            " AND value <> ?2 AND " IS_PATH_OF_KEY, "ttt", input->key, input->path,
                            sha256);
    return rc ? rc : sim_record_sql(db, NULL,
        "UPDATE run_param SET value = ?2 WHERE " READERS " AND key = ?1 AND value <> ?2"
        " AND (?4 OR value NOT IN (SELECT value FROM sweep_point s"
        "  WHERE s.run_id = run_param.run_id))", "ttti", input->key, input->path, sha256,
        renames_points);
}

static char *contents_of_input(const sim_run_input *input)
{
    return g_file_test(input->path, G_FILE_TEST_IS_REGULAR) ? sim_file_hash(input->path, NULL)
                                                            : NULL;
}

/* Runs of early releases, and those of a part that ran in a moved project, have no such rows. A
 * run that a part has yet to make will bring its own. */
static int add_missing_inputs(sqlite3 *db, const GArray *inputs)
{
    int rc = SQLITE_OK;
    for (guint i = 0; rc == SQLITE_OK && i < inputs->len; i++) {
        const sim_run_input *input = &g_array_index(inputs, sim_run_input, i);
        g_autofree char *sha256 = contents_of_input(input);
        if (sha256)
            rc = sim_record_sql(db, NULL, "INSERT OR IGNORE INTO run_input"
                                " SELECT run_id, ?2, ?3 FROM run WHERE run_id = ?1", "itt",
                                input->run_id, input->key, sha256);
    }
    return rc;
}

bool sim_record_replace_paths(sim_record *record, const GArray *inputs, GError **error)
{
    if (inputs->len == 0)
        return true;
    sqlite3 *db = sim_record_database(record);
    g_autoptr(GHashTable) done = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    int rc = sim_record_sql(db, NULL, "BEGIN IMMEDIATE", "");
    rc = rc ? rc : add_missing_inputs(db, inputs);
    for (guint i = 0; rc == SQLITE_OK && i < inputs->len; i++) {
        const sim_run_input *input = &g_array_index(inputs, sim_run_input, i);
        g_autofree char *sha256 = contents_of_input(input);
        if (sha256 && g_hash_table_add(done, g_strconcat(sha256, input->key, NULL)))
            rc = replace_input_path(db, input, sha256);
    }
    rc = rc ? rc : sim_place_reserve(db);
    rc = rc ? rc : sim_record_sql(db, NULL, "COMMIT", "");
    if (rc == SQLITE_OK)
        return true;
    sim_record_error(error, record, rc);
    sqlite3_exec(db, "ROLLBACK", NULL, NULL, NULL);
    return false;
}

bool sim_record_replace_source(sim_record *record, const char *from, const char *to,
                               GError **error)
{
    const int rc = g_strcmp0(from, to) == 0 ? SQLITE_OK
        : sim_record_sql(sim_record_database(record), NULL,
                         "UPDATE request SET source_sha256 = ? WHERE source_sha256 = ?", "tt", to,
                         from);
    return rc == SQLITE_OK || sim_record_error(error, record, rc);
}
