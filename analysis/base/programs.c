/* See programs.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/programs.h"

#include <string.h>

char *analysis_invocation_time(const char *name)
{
    g_autofree char *time = g_strndup(name ? name : "", strlen("2026-03-01T14:05:09"));
    return g_strconcat(g_strdelimit(time, "T", ' '), " UTC", NULL);
}

/* The columns of the query in analysis_program_notes. */
enum { NOTE_POLICY, NOTE_RUNS, NOTE_FIRST, NOTE_LAST, NOTE_INVOCATIONS, NOTE_SERIES, NOTE_UNKNOWN };

static char *program_note(sqlite3_stmt *s)
{
    int runs = sqlite3_column_int(s, NOTE_RUNS);
    int invocations = sqlite3_column_int(s, NOTE_INVOCATIONS);
    g_autofree char *first = analysis_invocation_time(analysis_column(s, NOTE_FIRST));
    g_autofree char *last = analysis_invocation_time(analysis_column(s, NOTE_LAST));
    GString *note = g_string_new(NULL);
    g_string_printf(note, "%d stored run%s of the policy program %s, from %s", runs,
                    runs == 1 ? "" : "s", analysis_column(s, NOTE_POLICY), first);
    if (strcmp(first, last) != 0)
        g_string_append_printf(note, " to %s", last);
    if (runs > 1 && sqlite3_column_int(s, NOTE_UNKNOWN) > 0)
        g_string_append(note, " (perhaps several invocations, which earlier releases pooled)");
    else if (invocations > sqlite3_column_int(s, NOTE_SERIES))
        g_string_append_printf(note, " (%d invocations, pooled where one resumed or reused "
                               "another)", invocations);
    else if (invocations > 1)
        g_string_append_printf(note, " (%d invocations, between which the program may have "
                               "changed)", invocations);
    return g_string_free(g_string_append(note, ". " ANALYSIS_STORED_RUNS_CAVEAT), FALSE);
}

GPtrArray *analysis_program_notes(analysis_results *r, const char *ids)
{
    GPtrArray *notes = g_ptr_array_new_with_free_func(g_free);
    /* Earlier releases wrote no run_program. Their programs are known by two keys that all have. */
    g_autoptr(sqlite3_stmt) s = analysis_query(r, 0,
        "SELECT policy, count(*), min(ifnull(invocation, started_at)),"
        " max(ifnull(invocation, started_at)), count(DISTINCT invocation), count(DISTINCT series),"
        " sum(series IS NULL) FROM run LEFT JOIN run_program USING (run_id) WHERE run_id IN (%s)"
        " AND (series IS NOT NULL OR 2 = (SELECT count(*) FROM run_param p WHERE"
        "  p.run_id = run.run_id AND key IN ('policy.every', 'policy.patience')))"
        " GROUP BY policy ORDER BY min(run_id)", ids);
    while (s && analysis_row(r, s))
        g_ptr_array_add(notes, program_note(s));
    return notes;
}

void analysis_program_notes_append(analysis_results *r, const char *ids, GString *text)
{
    g_autoptr(GPtrArray) notes = analysis_program_notes(r, ids);
    ANALYSIS_EACH(const char, note, notes)
        g_string_append_printf(text, "%s%s.", text->len > 0 ? " " : "", note);
}

GHashTable *analysis_superseded_runs(analysis_results *r, const char *ids)
{
    GHashTable *superseded = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, NULL);
    g_autoptr(sqlite3_stmt) s = analysis_query(r, 0,
        "SELECT run_id FROM (SELECT run_id, series, first_value(series) OVER (PARTITION BY policy"
        "  ORDER BY invocation DESC) AS newest FROM run_program JOIN run USING (run_id)"
        "  WHERE run_id IN (%s)) WHERE series <> newest", ids);
    while (analysis_row(r, s)) {
        int64_t id = sqlite3_column_int64(s, 0);
        g_hash_table_add(superseded, g_memdup2(&id, sizeof id));
    }
    return superseded;
}
