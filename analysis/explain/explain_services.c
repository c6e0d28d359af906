/* Reads which agents served a mobile node, and when.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/explain/explain_private.h"

#include <math.h>

analysis_node_story *analysis_node_story_new(const char *node, int64_t id)
{
    analysis_node_story *story = g_new0(analysis_node_story, 1);
    story->node = g_intern_string(node);
    story->id = id;
    story->losses = g_ptr_array_new_with_free_func(g_free);
    story->services = g_ptr_array_new_with_free_func(g_free);
    story->pauses = g_array_new(FALSE, FALSE, sizeof(analysis_pause));
    story->contests = g_array_new(FALSE, FALSE, sizeof(analysis_contest));
    story->expiries = g_array_new(FALSE, FALSE, sizeof(analysis_expiry));
    story->setbacks = g_array_new(FALSE, FALSE, sizeof(analysis_setback));
    story->outages = g_array_new(FALSE, FALSE, sizeof(analysis_node_outage));
    return story;
}

void analysis_node_story_free(analysis_node_story *story)
{
    if (!story)
        return;
    g_ptr_array_free(story->losses, TRUE);
    g_ptr_array_free(story->services, TRUE);
    g_array_unref(story->pauses);
    g_array_unref(story->contests);
    g_array_unref(story->expiries);
    g_array_unref(story->setbacks);
    g_array_unref(story->outages);
    g_clear_pointer(&story->downloads, g_ptr_array_unref);
    g_free(story);
}

void analysis_read_sites(analysis_results *r, int64_t run_id, int64_t id, analysis_service *service)
{
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, id, service->agent,
        "SELECT here.site, there.site, (SELECT min(queue_wire) / 655.35 FROM ha_sample q"
        "  JOIN site USING (run_id, node_id) WHERE run_id = ?1 AND site.site = there.site"
        "  AND t_ns / 1e9 BETWEEN %.9f AND %.9f)"
        " FROM node a JOIN site here USING (run_id, node_id) JOIN node_path p USING (run_id)"
        " JOIN site there ON there.run_id = a.run_id AND there.node_id = p.node_id"
        " WHERE a.run_id = ?1 AND a.name = ?3 AND mn_id = ?2 AND p.began_ns / 1e9 <= %.9f"
        " ORDER BY p.began_ns DESC LIMIT 1", service->from_s - 1, service->from_s, service->from_s);
    if (analysis_row(r, s)) {
        service->site = analysis_column(s, 0);
        service->node_site = analysis_column(s, 1);
        /* Table ha_sample has an agent's true load, even if it reports another value or none. So
         * it stands for a load report only if a recorded decision shows that the policy uses such
         * reports, and no agent falsified its own. */
        const analysis_period sampled = {service->from_s - 1, service->from_s};
        service->least = service->decider && !analysis_has_false_load(r, run_id, NULL, sampled)
            ? sqlite3_column_double(s, 2) : NAN;
    }
}

static void read_contests(analysis_results *r, int64_t run_id, analysis_node_story *story)
{
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, story->id, NULL,
        "SELECT began_ns / 1e9, ended_ns / 1e9 FROM unknown_service"
        " WHERE run_id = ?1 AND mn_id = ?2 ORDER BY 1");
    while (analysis_row(r, s)) {
        analysis_contest contest = {sqlite3_column_double(s, 0), sqlite3_column_double(s, 1)};
        g_array_append_val(story->contests, contest);
    }
}

static void read_expiries(analysis_results *r, int64_t run_id, analysis_node_story *story)
{
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, story->id, NULL,
        "SELECT began_ns / 1e9, ended_ns / 1e9 FROM " ANALYSIS_EXPIRIES("mn_id = ?2")
        " ORDER BY 1");
    while (analysis_row(r, s)) {
        analysis_expiry expiry = {sqlite3_column_double(s, 0), sqlite3_column_double(s, 1)};
        g_array_append_val(story->expiries, expiry);
    }
}

void analysis_read_services(analysis_results *r, int64_t run_id, int64_t id,
                            analysis_node_story *story)
{
    g_autoptr(sqlite3_stmt) s = analysis_explain_query(r, run_id, id, NULL,
        "SELECT a.name, began_ns / 1e9, coalesce(ended_ns, simulated_ns) / 1e9,"
        " ended_ns IS NOT NULL, simulated_ns / 1e9, node_id"
        " FROM node_service s JOIN run USING (run_id)"
        " JOIN node a USING (run_id, node_id) WHERE run_id = ?1 AND mn_id = ?2 ORDER BY 2");
    while (analysis_row(r, s)) {
        analysis_service *service = g_new0(analysis_service, 1);
        service->agent = analysis_column(s, 0);
        service->agent_id = sqlite3_column_int64(s, 5);
        service->from_s = sqlite3_column_double(s, 1);
        service->to_s = sqlite3_column_double(s, 2);
        service->ended = sqlite3_column_int(s, 3) != 0;
        story->end_s = sqlite3_column_double(s, 4);
        g_ptr_array_add(story->services, service);
    }
    g_autoptr(sqlite3_stmt) life = analysis_explain_query(r, run_id, id, NULL,
        "SELECT min(t_ns) FILTER (WHERE kind = 'mn-left') / 1e9,"
        " min(t_ns) FILTER (WHERE kind = 'registered') / 1e9 FROM event"
        " WHERE run_id = ?1 AND mn_id = ?2");
    if (analysis_row(r, life)) {
        story->left_s = sqlite3_column_double(life, 0);
        story->registered_s = sqlite3_column_double(life, 1);
    }
    read_contests(r, run_id, story);
    read_expiries(r, run_id, story);
    analysis_read_pauses(r, run_id, story);
    analysis_read_setbacks(r, run_id, story);
}

bool analysis_node_has_left(const analysis_node_story *story)
{
    guint n = story->services->len;
    const analysis_service *last = n ? g_ptr_array_index(story->services, n - 1) : NULL;
    /* A node deregisters as it leaves, so the two times may differ by a round trip. */
    return story->left_s > 0 && last && last->ended && story->left_s < last->to_s + 1;
}
