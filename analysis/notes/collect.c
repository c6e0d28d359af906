/* See collect.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/notes/collect.h"

#include <string.h>

#include "analysis/base/format.h"
#include "analysis/notes/checks.h"
#include "analysis/results/programs.h"

/* Strings are interned, so their pointers can be compared. */
typedef struct noted_run {
    int64_t id;
    const char *policy;
    const char *point;          /* of a sweep, or "" */
} noted_run;

typedef struct note_collector {
    analysis_results *results;
    GHashTable *runs;           /* noted_run by run_id */
    GHashTable *policies;       /* set of the runs' policies */
    GPtrArray *notes;
    GHashTable *runs_of_note;   /* set of noted_run by analysis_note */
} note_collector;

static void read_noted_runs(note_collector *c, const char *ids)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(c->results, 0,
        "SELECT run_id, policy, substr(" ANALYSIS_POINT ", 3) FROM run WHERE run_id IN (%s)", ids);
    while (analysis_row(c->results, s)) {
        noted_run *run = g_new(noted_run, 1);
        *run = (noted_run){sqlite3_column_int64(s, 0), analysis_column(s, 1),
                           analysis_column(s, 2)};
        g_hash_table_insert(c->runs, &run->id, run);
        g_hash_table_add(c->policies, (gpointer)run->policy);
    }
}

/* Adds the note of the run in the first column of `row`. Returns NULL if that run is unknown. */
static analysis_note *collect_note(note_collector *c, sqlite3_stmt *row, const char *id,
                                   const char *subject, double value)
{
    const int64_t run_id = sqlite3_column_int64(row, 0);
    noted_run *run = g_hash_table_lookup(c->runs, &run_id);
    if (!run)
        return NULL;
    analysis_note *note = analysis_notes_add(c->notes, id, subject, value, run->policy);
    if (!g_hash_table_contains(c->runs_of_note, note))
        g_hash_table_insert(c->runs_of_note, note, g_hash_table_new(NULL, NULL));
    g_hash_table_add(g_hash_table_lookup(c->runs_of_note, note), run);
    return note;
}

/* The first columns of `row` are the run, the subject, the value and optionally the detail. */
static void collect_row(note_collector *c, sqlite3_stmt *row, const char *id)
{
    const bool has_value = sqlite3_column_type(row, 2) != SQLITE_NULL;
    analysis_note *note = collect_note(c, row, id, analysis_column(row, 1),
                                       has_value ? sqlite3_column_double(row, 2) : (double)NAN);
    if (note && !note->detail && sqlite3_column_count(row) > 3)
        note->detail = analysis_column(row, 3);
}

static void collect_recorded(note_collector *c, const char *ids)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(c->results, 0,
        "SELECT run_id, subject, value, detail, id FROM run_note WHERE run_id IN (%s)"
        " ORDER BY run_id, rowid", ids);
    while (analysis_row(c->results, s))
        collect_row(c, s, analysis_column(s, 4));
}

/* Returns run_id and text of the notes that earlier releases stored without an identifier. */
static sqlite3_stmt *query_older_notes(analysis_results *results, const char *ids)
{
    return analysis_query(results, 0,
        "SELECT run_id, text FROM note WHERE run_id IN (%s) AND text <> ''"
        " AND run_id NOT IN (SELECT run_id FROM run_note) ORDER BY run_id, rowid", ids);
}

static bool has_placeholders(const analysis_note_kind *kind)
{
    return strchr(kind->text, '{') || (kind->advice && strchr(kind->advice, '{'));
}

/* These notes have no subject or value, so an entry that quotes one shows the stored text. Such
 * texts often differ only in a count, and the first one stands for all of its kind. */
static void collect_older(note_collector *c, const char *ids)
{
    g_autoptr(sqlite3_stmt) s = query_older_notes(c->results, ids);
    while (analysis_row(c->results, s)) {
        const char *text = analysis_column(s, 1);
        const analysis_note_kind *kind = analysis_note_kind_of_older(text);
        const bool is_recognised = kind->older[0] != NULL;
        analysis_note *note = collect_note(c, s, kind->id, is_recognised ? NULL : text, NAN);
        if (note && !note->older_text && has_placeholders(kind))
            note->older_text = text;
    }
}

static void collect_derived(note_collector *c, const char *ids)
{
    for (const analysis_check *check = analysis_checks; check->id; check++) {
        g_autofree char *sql = check->query(c->results, ids);
        if (!sql)
            continue;
        g_autoptr(sqlite3_stmt) s = analysis_query(c->results, 0, "%s", sql);
        while (analysis_row(c->results, s))
            collect_row(c, s, check->id);
    }
}

/* Returns the point of a sweep to which all noted_run of the table belong, or NULL. */
static const char *common_point(GHashTable *runs)
{
    const char *point = NULL;
    GHashTableIter iterator;
    gpointer value;
    g_hash_table_iter_init(&iterator, runs);
    while (g_hash_table_iter_next(&iterator, NULL, &value)) {
        const noted_run *run = value;
        if (point && point != run->point)
            return NULL;
        point = run->point;
    }
    return point && *point ? point : NULL;
}

/* Counts the runs that might have had the note: those of its policies, at its point if it names
 * one. */
static guint count_runs_in_scope(const note_collector *c, const analysis_note *note)
{
    guint n = 0;
    GHashTableIter iterator;
    gpointer value;
    g_hash_table_iter_init(&iterator, c->runs);
    while (g_hash_table_iter_next(&iterator, NULL, &value)) {
        const noted_run *run = value;
        n += (!note->where || note->where == run->point) &&
             g_ptr_array_find_with_equal_func(note->policies, run->policy, g_str_equal, NULL);
    }
    return n;
}

static void set_scope_of_note(const note_collector *c, analysis_note *note, bool spans_points)
{
    GHashTable *runs = g_hash_table_lookup(c->runs_of_note, note);
    if (spans_points)
        note->where = common_point(runs);
    note->runs = g_hash_table_size(runs);
    note->of_runs = count_runs_in_scope(c, note);
    if (note->policies->len == g_hash_table_size(c->policies))
        g_ptr_array_set_size(note->policies, 0);
}

GPtrArray *analysis_notes_collect(analysis_results *results, const char *ids)
{
    g_autoptr(GHashTable) runs = g_hash_table_new_full(g_int64_hash, g_int64_equal, NULL, g_free);
    g_autoptr(GHashTable) policies = g_hash_table_new(NULL, NULL);
    g_autoptr(GHashTable) runs_of_note = g_hash_table_new_full(NULL, NULL, NULL,
                                                               (GDestroyNotify)g_hash_table_unref);
    note_collector c = {results, runs, policies, analysis_notes_new(), runs_of_note};
    read_noted_runs(&c, ids);
    collect_recorded(&c, ids);
    collect_older(&c, ids);
    collect_derived(&c, ids);
    const bool spans_points = !common_point(runs);
    ANALYSIS_EACH(analysis_note, note, c.notes)
        set_scope_of_note(&c, note, spans_points);
    return c.notes;
}

/* Earlier releases wrote no run_program. Their programs are known by two keys that all have. */
void analysis_notes_add_stored(analysis_results *results, const char *ids, GPtrArray *notes)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(results, 0,
        "SELECT policy, count(*), min(ifnull(invocation, started_at)), count(DISTINCT invocation)"
        " FROM run LEFT JOIN run_program USING (run_id) WHERE run_id IN (%s)"
        " AND (series IS NOT NULL OR 2 = (SELECT count(*) FROM run_param p WHERE"
        "  p.run_id = run.run_id AND key IN ('policy.every', 'policy.patience')))"
        " GROUP BY policy ORDER BY min(run_id)", ids);
    while (analysis_row(results, s)) {
        analysis_note *note = analysis_notes_add(notes, "stored-program-runs",
                                                 analysis_column(s, 0),
                                                 sqlite3_column_double(s, 1), NULL);
        g_autofree char *first = analysis_invocation_time(analysis_column(s, 2));
        const int invocations = sqlite3_column_int(s, 3);
        note->detail = invocations <= 1 ? g_intern_string(first)
                     : analysis_print("%d invocations since %s", invocations, first);
    }
}

bool analysis_has_recorded_note(analysis_results *results, const char *ids, const char *id)
{
    if (analysis_any(results, "SELECT 1 FROM run_note WHERE run_id IN (%s) AND id = '%s'", ids, id))
        return true;
    g_autoptr(sqlite3_stmt) s = query_older_notes(results, ids);
    while (analysis_row(results, s))
        if (strcmp(analysis_note_kind_of_older(analysis_column(s, 1))->id, id) == 0)
            return true;
    return false;
}
