/* See losses.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/results/losses.h"

#include <math.h>
#include <string.h>

#include "analysis/base/json.h"
#include "analysis/results/scale_label.h"
#include "texts.h"

const char analysis_losses_heading[] =
    "Application packets lost, by cause (whole run, including warm-up)";

/* Returns an analysis_cause for each section of losses.ini. The array is never freed. */
static const GArray *causes(void)
{
    static GArray *all;
    if (!g_once_init_enter(&all))
        return all;
    GArray *read = g_array_new(FALSE, FALSE, sizeof(analysis_cause));
    GKeyFile *file = g_key_file_new();
    gboolean is_read = g_key_file_load_from_data(file, losses_ini, strlen(losses_ini), 0, NULL);
    g_assert(is_read);
    char **names = g_key_file_get_groups(file, NULL);
    for (char **name = names; *name; name++) {
        analysis_cause c = {*name, g_key_file_get_string(file, *name, "words", NULL),
                            g_key_file_get_string(file, *name, "where", NULL),
                            g_key_file_get_string(file, *name, "advice", NULL),
                            g_key_file_get_string(file, *name, "row", NULL)};
        g_array_append_val(read, c);
    }
    g_free(names);
    g_key_file_unref(file);
    g_once_init_leave(&all, read);
    return all;
}

const analysis_cause *analysis_cause_at(size_t i)
{
    return i < causes()->len ? &g_array_index(causes(), analysis_cause, i) : NULL;
}

static const analysis_cause *cause_named(const char *name)
{
    const analysis_cause *c;
    for (size_t i = 0; (c = analysis_cause_at(i)) != NULL; i++)
        if (g_strcmp0(c->name, name) == 0)
            return c;
    return NULL;
}

const char *analysis_cause_words(const char *cause)
{
    const analysis_cause *c = cause_named(cause);
    return c ? c->words : cause;
}

const char *analysis_cause_row(const char *cause)
{
    const analysis_cause *c = cause_named(cause);
    return c ? c->row : NULL;
}

static void loss_add(GPtrArray *lines, analysis_loss_kind kind, const char *cause,
                     const char *words)
{
    analysis_loss *line = g_new0(analysis_loss, 1);
    line->kind = kind;
    line->cause = g_intern_string(cause);
    line->words = words ? words : analysis_cause_words(line->cause);
    g_ptr_array_add(lines, line);
}

GPtrArray *analysis_losses(analysis_results *r, const char *ids)
{
    bool apart = analysis_has_table(r, "application_loss");
    GPtrArray *lines = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) kinds =
        analysis_kinds(r, ids, apart ? "application_loss" : "loss", "cause");
    for (guint i = 0; i < kinds->len; i++)
        loss_add(lines, ANALYSIS_LOSS_CAUSE, g_ptr_array_index(kinds, i), NULL);
    loss_add(lines, ANALYSIS_LOSS_ALL, NULL, "total");
    if (apart)
        loss_add(lines, ANALYSIS_LOSS_SIGNALLING, NULL, "signalling (not in total)");
    return lines;
}

analysis_sample analysis_loss_value(analysis_results *r, const analysis_runs *runs,
                                   const analysis_loss *line)
{
    const char *table = analysis_has_table(r, "application_loss") ? "application_loss" : "loss";
    if (line->kind == ANALYSIS_LOSS_CAUSE)
        return analysis_sum(r, runs, table, "cause", line->cause, "packets");
    if (line->kind == ANALYSIS_LOSS_ALL)
        return analysis_total(r, runs, table, NULL, "packets");
    /* A sampled run carries the traffic of all sessions, but the signalling of the sample only. */
    if (analysis_scale_of(r, runs->ids) > 1)
        return (analysis_sample){.mean = NAN};
    return analysis_total(r, runs, "loss", "application_loss", "packets");
}

void analysis_loss_json(const analysis_loss *line, GString *out)
{
    analysis_json_text(out, "cause", line->cause);
    analysis_json_text(out, "words", line->words);
}

/* A drop alone does not show that the peak queue was full, because the peak excludes the warm-up.
 * So the peak is compared with `queue-limit`. A limit in bytes can be reached at any number of
 * packets, so in a run with such a limit any drop after the warm-up counts. */
guint analysis_runs_with_full_queue(analysis_results *r, const char *ids)
{
    /* Table `loss` includes the warm-up. Runs of earlier releases lack `measured_loss`, which
     * excludes it. */
    const char *after_warm_up = !analysis_has_table(r, "measured_loss") ? "1"
        : "coalesce((SELECT max(m.cause = l.cause AND m.packets > 0) FROM measured_loss m"
          " WHERE m.run_id = l.run_id), (SELECT value > 0 FROM metric WHERE run_id = l.run_id"
          " AND node_id IS NULL AND name = 'lost_packets'), 1)";
    g_autoptr(sqlite3_stmt) s = analysis_query(r, 0,
        "SELECT count(DISTINCT n.run_id) FROM node n"
        " LEFT JOIN metric peak ON peak.run_id = n.run_id AND peak.node_id = n.node_id"
        "  AND peak.name = 'peak_queue_packets'"
        " LEFT JOIN run_param own ON own.run_id = n.run_id"
        "  AND own.key = 'home-agent ' || n.name || '.queue-limit'"
        " LEFT JOIN site at ON at.run_id = n.run_id AND at.node_id = n.node_id"
        " LEFT JOIN run_param of_site ON of_site.run_id = n.run_id"
        "  AND of_site.key = 'site ' || at.site || '.agent-queue-limit'"
        " LEFT JOIN run_param common ON common.run_id = n.run_id"
        "  AND common.key = 'home-agents.queue-limit'"
        " WHERE n.run_id IN (%s) AND n.kind = 'home-agent'"
        "  AND coalesce(peak.value >= (SELECT value FROM metric WHERE run_id = n.run_id"
        "   AND node_id IS NULL AND name = 'peak_queue_packets'), 1)"
        "  AND (peak.value >= nullif(CAST(coalesce(nullif(own.value, 'default'),"
        "   nullif(of_site.value, 'default'), common.value) AS REAL), 0)"
        "   OR (n.run_id, n.node_id) IN (SELECT run_id, node_id FROM loss l"
        "    WHERE run_id IN (%s) AND cause = 'queue-full' AND %s)"
        "   AND (peak.value IS NULL OR n.run_id IN (SELECT run_id FROM run_param"
        "    WHERE run_id IN (%s) AND value <> 'unlimited' AND (key GLOB"
        "    'home-agent*.queue-limit-bytes' OR key GLOB 'site *.agent-queue-limit-bytes'))))",
        ids, ids, after_warm_up, ids);
    return analysis_row(r, s) ? (guint)sqlite3_column_int(s, 0) : 0;
}
