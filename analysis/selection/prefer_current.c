/* See prefer_current.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/selection/prefer_current.h"

/* Would x's command make the run y if it were repeated? Only a single point can do without the
 * swept values, which an unswept run lacks. */
static bool is_counterpart(const analysis_edits *edits, const analysis_experiment_run *x,
                           const analysis_experiment_run *y)
{
    const bool is_unswept = edits->options->where_keys &&
                            (x->experiment->keys->len == 0 || y->experiment->keys->len == 0);
    const analysis_dimension d = is_unswept ? ANALYSIS_AT_SEEDS : ANALYSIS_AT_PAIR;
    if (x->at[ANALYSIS_AT_POLICY] != y->at[ANALYSIS_AT_POLICY] || x->at[d] != y->at[d])
        return false;
    g_autoptr(GPtrArray) none = g_ptr_array_new();
    const analysis_swept_settings a = {analysis_settings_of(edits->results, x->run_id), none};
    const analysis_swept_settings b = {analysis_settings_of(edits->results, y->run_id), none};
    g_autoptr(GPtrArray) keys = analysis_differing_keys(a, b, ANALYSIS_ALL_KEYS, G_MAXUINT);
    ANALYSIS_EACH(const char, key, keys)
        if (analysis_settings_value(a.settings, key) && analysis_settings_value(b.settings, key) &&
            !(analysis_takes_from_file(edits, x, key) && analysis_takes_from_file(edits, y, key)))
            return false;
    return a.settings->network == b.settings->network;
}

/* Maps outdated runs to their counterparts in the experiments from `e` backwards. All have the
 * version of the first one that is found, whose experiment is returned; or NULL. */
static const analysis_experiment *find_counterparts(const analysis_edits *edits,
                                                    const analysis_experiment *e,
                                                    const GPtrArray *outdated, GHashTable *found)
{
    const analysis_experiment_run *any = outdated->pdata[0], *first = NULL;
    const analysis_experiment *own = any->experiment;
    for (; e; e = e->previous) {
        const analysis_experiment_run *version =
            analysis_run_of_policy(e->first_runs, any->at[ANALYSIS_AT_POLICY]);
        if (!version || !e->name || e->code != own->code || e->inputs != own->inputs ||
            !analysis_may_share_file(e, own) || (first && first->maker != version->maker) ||
            analysis_edit_since(edits, version, NULL))
            continue;
        analysis_experiment_locate(edits->results, e);
        ANALYSIS_EACH(analysis_experiment_run, y, e->runs)
            ANALYSIS_EACH(analysis_experiment_run, x, outdated)
                if (is_counterpart(edits, x, y) && !g_hash_table_contains(found, x)) {
                    g_hash_table_insert(found, x, y);
                    first = first ? first : y;
                }
    }
    return first ? first->experiment : NULL;
}

bool analysis_prefer_current(const analysis_edits *edits, const GPtrArray *outdated,
                             analysis_run_set *t)
{
    const char *policy = ((analysis_experiment_run *)outdated->pdata[0])->at[ANALYSIS_AT_POLICY];
    for (const analysis_experiment *e = edits->newest; e; e = e ? e->previous : NULL) {
        g_autoptr(GHashTable) found = g_hash_table_new(NULL, NULL);
        e = find_counterparts(edits, e, outdated, found);
        g_autoptr(GPtrArray) runs = g_ptr_array_new(), replaced = g_ptr_array_new();
        ANALYSIS_EACH(analysis_experiment_run, x, t->runs) {
            analysis_experiment_run *y = g_hash_table_lookup(found, x);
            if (y)
                g_ptr_array_add(replaced, x);
            if (y || x->at[ANALYSIS_AT_POLICY] != policy)
                g_ptr_array_add(runs, y ? y : x);
        }
        if (e && !analysis_brings_new(outdated, replaced, ANALYSIS_AT_POINT)) {
            g_ptr_array_unref(t->runs);
            t->runs = g_steal_pointer(&runs);
            return true;
        }
    }
    return false;
}
