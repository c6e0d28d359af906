/* Counts the losses of all mobile nodes by reason.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/explain/explain_reasons.h"

#include <math.h>
#include <string.h>

typedef struct story_reader {
    analysis_results *r;
    int64_t run_id;
    analysis_node_story *story;         /* or NULL */
    bool knows_changes;
} story_reader;

static void take_explained_node(story_reader *x, int64_t mn_id)
{
    if (x->story && x->story->id == mn_id)
        return;
    g_clear_pointer(&x->story, analysis_node_story_free);
    x->story = analysis_node_story_new("", mn_id);
    x->knows_changes = false;
    analysis_read_services(x->r, x->run_id, mn_id, x->story);
}

/* If the node was changing its agent, find out why: the old agent may have failed. */
static analysis_reason reason_of(story_reader *x, analysis_evidence *e,
                                 const analysis_loss_row *row)
{
    analysis_reason reason = analysis_explain_loss(e, x->story, row);
    analysis_reason gap = analysis_gap_at(x->story, row->second);
    if (x->knows_changes || (gap != ANALYSIS_REASON_CHANGE && gap != ANALYSIS_REASON_LEFT))
        return reason;
    analysis_read_changes(x->r, x->run_id, x->story->id, x->story);
    x->knows_changes = true;
    return analysis_explain_loss(e, x->story, row);
}

/* Make indexed temporary copies of this run's rows in `event` and `decision`, which have no index
 * for mobile nodes. Until end_copies, queries use the copies: SQLite looks for a table among the
 * temporary ones first. */
static void begin_copies(analysis_results *r, int64_t run_id)
{
    g_autofree char *sql = g_strdup_printf(
        "CREATE TEMP TABLE event AS SELECT * FROM main.event WHERE run_id = %" G_GINT64_FORMAT ";"
        "CREATE TEMP TABLE decision AS SELECT * FROM main.decision WHERE run_id = %" G_GINT64_FORMAT
        ";CREATE INDEX temp.event_mn ON event(mn_id); CREATE INDEX temp.event_from ON"
        " event(from_node_id); CREATE INDEX temp.decision_mn ON decision(mn_id)", run_id, run_id);
    sqlite3_exec(r->db, sql, NULL, NULL, NULL);
}

static void end_copies(analysis_results *r)
{
    sqlite3_exec(r->db, "DROP TABLE IF EXISTS temp.event; DROP TABLE IF EXISTS temp.decision", NULL,
                 NULL, NULL);
}

bool analysis_explain_reasons(analysis_results *r, int64_t run_id, double from_s, double to_s,
                              int64_t reasons[ANALYSIS_N_REASONS], GError **error)
{
    story_reader x = {.r = r, .run_id = run_id};
    memset(reasons, 0, ANALYSIS_N_REASONS * sizeof *reasons);
    begin_copies(r, run_id);
    g_autoptr(analysis_evidence) known = analysis_evidence_new(r, run_id);
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, 0, NULL,
        "SELECT mn_id, node_id, kind, cause, t_ns / 1e9, packets FROM node_loss"
        " JOIN node USING (run_id, node_id) WHERE run_id = ?1 AND t_ns >= %.0f AND t_ns < %.0f"
        " ORDER BY mn_id", from_s * 1e9, fmin(to_s * 1e9, 9e18));
    while (analysis_row(r, s)) {
        take_explained_node(&x, sqlite3_column_int64(s, 0));
        const analysis_loss_row row = {
            .place = sqlite3_column_int64(s, 1), .kind = (const char *)sqlite3_column_text(s, 2),
            .cause = (const char *)sqlite3_column_text(s, 3),
            .second = sqlite3_column_double(s, 4)};
        reasons[reason_of(&x, known, &row)] += sqlite3_column_int64(s, 5);
    }
    if (x.story)
        analysis_node_story_free(x.story);
    end_copies(r);
    return analysis_undamaged(r, error);
}

void analysis_occasions_of(const int64_t reasons[ANALYSIS_N_REASONS],
                           int64_t occasions[ANALYSIS_N_OCCASIONS])
{
    memset(occasions, 0, ANALYSIS_N_OCCASIONS * sizeof *occasions);
    for (int i = 0; i < ANALYSIS_N_REASONS; i++)
        occasions[analysis_reasons[i].occasion] += reasons[i];
}
