/* The notes of a comparison. Their texts are in analysis/notes/comparisons.ini.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/compare/compare_private.h"
#include "analysis/notes/collect.h"
#include "analysis/selection/select_by_settings.h"

/* ---- notes that only a comparison makes ----------------------------------------------------- */

/* Release 1.0.0 added the metric of unanswered Neighbor Solicitations. Since then, every run that
 * has a value for signalling also has one for these. */
static bool is_of_earlier_release(const analysis_comparison *c, guint policy)
{
    const analysis_compare_side side = {c, policy};
    return !isnan(analysis_compare_mean(&side, "signalling_bytes_per_mn_hour")) &&
           isnan(analysis_compare_mean(&side, "unanswered_ns_bytes_per_mn_hour"));
}

/* Runs of one release share its errors, so that they can still be compared with each other. */
static void note_earlier_release(analysis_comparison *c)
{
    guint earlier = 0;
    for (guint p = 0; p < c->n_policies; p++)
        earlier += is_of_earlier_release(c, p);
    const char *id = earlier < c->n_policies ? "different-releases" : "earlier-release";
    for (guint p = 0; p < c->n_policies; p++)
        if (is_of_earlier_release(c, p))
            analysis_notes_add(c->notes, id, NULL, NAN,
                               earlier < c->n_policies ? c->policies[p] : NULL);
}

static gint by_run_id(gconstpointer a, gconstpointer b)
{
    const int64_t x = *(const int64_t *)a, y = *(const int64_t *)b;
    return (x > y) - (x < y);
}

/* With --mix, a difference may be due to anything in which the runs differ. */
static void note_mixture(analysis_comparison *c, analysis_results *r)
{
    g_autoptr(GArray) used = g_array_new(FALSE, FALSE, sizeof(int64_t));
    ANALYSIS_EACH(const analysis_pairing, pair, c->pairs)
        g_array_append_vals(used, pair->run_ids, c->n_policies);
    g_array_sort(used, by_run_id);
    g_autoptr(analysis_selected_runs) choice =
        analysis_select_by_settings(r, &(analysis_select_options){.among = used}, NULL);
    if (!choice || choice->run_ids->len == used->len || !choice->left_out)
        return;
    analysis_compare_describe(c, "--mix includes %s", choice->left_out);
    analysis_compare_note(c, "mixed-runs", NULL, NAN);
}

/* Did the end of the runs censor many downloads, under any policy? */
static bool run_end_censors_downloads(const analysis_comparison *c, analysis_results *r)
{
    static const double FEW = 0.01;
    for (guint k = 0; k < c->n_policies; k++) {
        g_autofree char *ids = analysis_compare_ids(c, k);
        const analysis_cases cases = {ANALYSIS_DOWNLOADS, ids, NULL, 0};
        const analysis_censoring x = analysis_censoring_of(r, &cases);
        if (x.at_end > FEW * x.all)
            return true;
    }
    return false;
}

static bool ends_with_nodes_down(const analysis_comparison *c)
{
    ANALYSIS_EACH(const analysis_compared, m, c->metrics)
        for (guint k = 0; k < c->n_policies; k++)
            if (m->cells[k].accuracy.still_down)
                return true;
    return false;
}

static void note_unfinished(analysis_comparison *c, analysis_results *r)
{
    if (ends_with_nodes_down(c))
        analysis_compare_note(c, "censored-outages", NULL, NAN);
    if (c->uncensored)
        analysis_compare_note(c, "omitted-downloads", NULL, NAN);
    else if (c->reacts && run_end_censors_downloads(c, r))
        analysis_compare_note(c, "censored-downloads", NULL, NAN);
}

/* MSER-5 affects only the metrics that are computed from samples. */
static void note_unsteady_samples(analysis_comparison *c)
{
    const analysis_note_kind *kind = analysis_note_kind_find("unsteady-samples");
    bool matters = false;
    guint unsteady = 0;
    ANALYSIS_EACH(const analysis_compared, m, c->metrics)
        matters = matters || (m->judged && analysis_note_kind_affects(kind, m->name));
    ANALYSIS_EACH(const analysis_pairing, p, c->pairs)
        for (guint k = 0; k < c->n_policies; k++)
            unsteady += isnan(p->cut_s[k]) != 0;
    if (matters && c->mser && c->has_samples && unsteady > 0)
        analysis_compare_note(c, kind->id, NULL, unsteady);
}

/* ---- all notes ------------------------------------------------------------------------------ */

/* The notes of a column are collected from its own runs, since with --versions all columns have
 * the same policy. */
static void mark_invalid_cells(analysis_comparison *c, analysis_results *r, guint policy)
{
    g_autofree char *ids = analysis_compare_ids(c, policy);
    g_autoptr(GPtrArray) own = analysis_notes_invalidating(c->run_notes, NULL, NULL)
        ? analysis_notes_collect(r, ids) : analysis_notes_new();
    ANALYSIS_EACH(analysis_compared, m, c->metrics) {
        const analysis_note *note = analysis_notes_invalidating(own, NULL, m->name);
        if (!note)
            note = analysis_notes_invalidating(c->notes, c->policies[policy], m->name);
        m->cells[policy].invalid_note = note ? note->kind->id : NULL;
    }
}

void analysis_compare_add_notes(analysis_comparison *c, analysis_results *r,
                                const analysis_compare_options *o)
{
    g_autofree char *ids = analysis_compare_ids(c, G_MAXUINT);
    c->run_notes = analysis_notes_collect(r, ids);
    if (c->pairs->len == 1)
        analysis_compare_note(c, "one-replication", NULL, (double)analysis_fewest_runs(c->level));
    if (o->mix)
        note_mixture(c, r);
    note_earlier_release(c);
    note_unfinished(c, r);
    note_unsteady_samples(c);
    for (guint p = 0; p < c->n_policies; p++)
        mark_invalid_cells(c, r, p);
}

GPtrArray *analysis_compare_notes(const analysis_comparison *c, bool details)
{
    GPtrArray *notes = analysis_notes_new();
    analysis_notes_merge(notes, c->run_notes);
    analysis_notes_merge(notes, c->notes);
    if (details)
        return notes;
    g_autoptr(GPtrArray) shown = g_ptr_array_new();
    ANALYSIS_EACH(const analysis_compared, m, c->metrics)
        if (m->judged || m->is_price)
            g_ptr_array_add(shown, m->name);
    g_ptr_array_add(shown, NULL);
    analysis_notes_keep_for_metrics(notes, (const char *const *)shown->pdata);
    return notes;
}
