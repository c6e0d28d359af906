/* Counts the losses of all mobile nodes by reason.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/explain/explain_reasons.h"

#include <math.h>
#include <string.h>

/* Most nodes of a large run keep their first agent, and so have no changes to read. */
static analysis_node_story *story_for_losses(analysis_results *r, int64_t run_id, int64_t mn_id)
{
    analysis_node_story *story = analysis_node_story_new("", mn_id);
    analysis_read_services(r, run_id, mn_id, story);
    const analysis_service *first = story->services->len ? story->services->pdata[0] : NULL;
    if (first && first->ended)
        analysis_read_changes(r, run_id, mn_id, story);
    return story;
}

/* `causes` maps the interned name of a cause to its packets (int64_t). Returns the new sum for this
 * cause. */
static int64_t add_to_cause(GHashTable *causes, const char *cause, int64_t packets)
{
    if (!g_hash_table_contains(causes, cause))
        g_hash_table_insert(causes, (gpointer)cause, g_new0(int64_t, 1));
    return *(int64_t *)g_hash_table_lookup(causes, cause) += packets;
}

/* Make indexed temporary copies of this run's rows in `event` and `decision`, which have no index
 * for mobile nodes. Until end_copies, queries use the copies: SQLite looks for a table among the
 * temporary ones first. */
static void begin_copies(analysis_results *r, int64_t run_id)
{
    analysis_execute(r,
        "CREATE TEMP TABLE event AS SELECT * FROM main.event WHERE run_id = %" G_GINT64_FORMAT ";"
        "CREATE TEMP TABLE decision AS SELECT * FROM main.decision WHERE run_id = %" G_GINT64_FORMAT
        ";CREATE INDEX temp.event_mn ON event(mn_id);"
        "CREATE INDEX temp.decision_mn ON decision(mn_id)", run_id, run_id);
}

static void end_copies(analysis_results *r)
{
    analysis_execute(r, "DROP TABLE IF EXISTS temp.event; DROP TABLE IF EXISTS temp.decision");
}

bool analysis_explain_reasons(analysis_results *r, int64_t run_id, double from_s, double to_s,
                              int64_t reasons[ANALYSIS_N_REASONS], const char **other_cause,
                              GError **error)
{
    g_autoptr(analysis_node_story) story = NULL;
    g_autoptr(GHashTable) other_causes = g_hash_table_new_full(NULL, NULL, NULL, g_free);
    int64_t most = 0;
    if (other_cause)
        *other_cause = NULL;
    memset(reasons, 0, ANALYSIS_N_REASONS * sizeof *reasons);
    begin_copies(r, run_id);
    g_autoptr(analysis_evidence) known = analysis_evidence_new(r, run_id);
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, 0, NULL,
        "SELECT mn_id, node_id, kind, cause, t_ns / 1e9, packets FROM node_loss"
        " JOIN node USING (run_id, node_id) WHERE run_id = ?1 AND t_ns >= %.0f AND t_ns < %.0f"
        " ORDER BY mn_id", from_s * 1e9, fmin(to_s * 1e9, 9e18));
    while (analysis_row(r, s)) {
        if (!story || story->id != sqlite3_column_int64(s, 0)) {
            analysis_node_story_free(story);
            story = story_for_losses(r, run_id, sqlite3_column_int64(s, 0));
        }
        const analysis_loss_row row = {
            .place = sqlite3_column_int64(s, 1), .kind = (const char *)sqlite3_column_text(s, 2),
            .cause = (const char *)sqlite3_column_text(s, 3),
            .second = sqlite3_column_double(s, 4)};
        const analysis_reason reason = analysis_explain_loss(known, story, &row);
        reasons[reason] += sqlite3_column_int64(s, 5);
        if (reason != ANALYSIS_REASON_OTHER || !other_cause)
            continue;
        const char *cause = g_intern_string(row.cause);
        const int64_t sum = add_to_cause(other_causes, cause, sqlite3_column_int64(s, 5));
        *other_cause = sum > most ? cause : *other_cause;
        most = MAX(most, sum);
    }
    end_copies(r);
    return analysis_queries_succeeded(error);
}

void analysis_occasions_of(const int64_t reasons[ANALYSIS_N_REASONS],
                           int64_t occasions[ANALYSIS_N_OCCASIONS])
{
    memset(occasions, 0, ANALYSIS_N_OCCASIONS * sizeof *occasions);
    for (int i = 0; i < ANALYSIS_N_REASONS; i++)
        occasions[analysis_reasons[i].occasion] += reasons[i];
}
