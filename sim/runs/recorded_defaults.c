/* See recorded_defaults.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/runs/recorded_defaults.h"

#include <string.h>

#include "models/config/groups.h"
#include "models/config/static_dhaad_keys.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/value.h"

/* The recorded value of another key in the section of `path`, or NULL. Free with g_free. */
static char *recorded_beside(analysis_results *results, int64_t run_id, const char *path,
                             const char *key)
{
    g_autofree char *other = g_strdup_printf("%.*s.%s", (int)(analysis_key_name(path) - path), path,
                                             key);
    return analysis_recorded(results, run_id, other);
}

/* The built-in policy or model that the section of `path` chose, or NULL. */
static const sim_variant *recorded_variant(analysis_results *results, int64_t run_id,
                                           const char *path, const sim_group *group)
{
    g_autofree char *head = recorded_beside(results, run_id, path, group->select);
    g_autofree char *tail = group->select2 ? recorded_beside(results, run_id, path, group->select2)
                                           : NULL;
    g_autofree char *name = g_strjoin(":", head, tail && *tail ? tail : NULL, NULL);
    for (size_t v = 0; v < group->n_variants; v++)
        if (!group->variants[v].file && strcmp(group->variants[v].name, name) == 0)
            return &group->variants[v];
    return NULL;
}

static const sim_key *recorded_key(analysis_results *results, int64_t run_id, const char *path)
{
    size_t n;
    const sim_group *const *groups = model_groups(&n);
    g_autofree char *word = g_strndup(path, strcspn(path, " ."));
    const sim_group *group = sim_scenario_group(groups, n, word);
    const char *dot = strrchr(path, '.');
    if (!group || !dot)
        return NULL;
    const sim_key *key = sim_key_find(group->keys, group->n_keys, dot + 1);
    if (key || !group->select)
        return key;
    const sim_variant *variant = recorded_variant(results, run_id, path, group);
    return variant ? sim_key_find(variant->keys, variant->n_keys, dot + 1) : NULL;
}

char *sim_recorded_default(analysis_results *results, int64_t run_id, const char *path)
{
    const sim_key *key = recorded_key(results, run_id, path);
    if (!key)
        return NULL;
    if (sim_key_may_be_not_set(key))
        return g_strdup(sim_value_not_set(key));
    if (*key->def == '=')
        return analysis_recorded(results, run_id, key->def + 1);
    if (*key->def == '?')
        return g_strdup("default");
    const char *text = key->def + (*key->def == '!');
    g_autofree char *problem = NULL;
    char *value = *text ? sim_value_normalise(key, text, NULL, &problem) : NULL;
    return value ? value : g_strdup(text);
}

bool sim_recorded_key_is_used(analysis_results *results, int64_t run_id, const char *path)
{
    static const char *const conditions[] = {
        [MODEL_STATIC_NEVER] = "0",
        [MODEL_STATIC_ALWAYS] = "1",
        [MODEL_STATIC_IF_SWITCHED] = ("value IN ('leave', 'haha', 'forged-switch')"
                                      " AND (key GLOB '*.kind' OR key GLOB '*.failure')"),
        [MODEL_STATIC_IF_HAHA] = "key = 'system.kind' AND value = 'haha'"};
    if (!g_str_has_prefix(path, "policy."))
        return true;
    g_autoptr(sqlite3_stmt) s = analysis_query(results, run_id,
        "SELECT 1 FROM run_param WHERE run_id = ?1"
        " AND (key = 'policy.name' AND value <> 'static-dhaad' OR %s)",
        conditions[model_static_dhaad_use(analysis_key_name(path) + 1)]);
    return analysis_row(results, s);
}
