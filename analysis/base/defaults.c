/* See defaults.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/defaults.h"

#include "analysis/base/format.h"

static analysis_defaults known;

void analysis_use_defaults(analysis_defaults defaults)
{
    known = defaults;
}

analysis_defaults analysis_known_defaults(void)
{
    return known;
}

bool analysis_is_in_label(const char *key, const char *value, const char *label)
{
    static const char *const keys[] = {"policy.profile", "policy.rule", "system.kind", NULL};
    if (!g_strv_contains(keys, key))
        return false;
    g_auto(GStrv) words = g_strsplit_set(label, ":+", -1);
    return !*value || g_strv_contains((const char *const *)words, value);
}

bool analysis_is_idle_profile(analysis_results *r, int64_t run_id, const char *key)
{
    return g_strcmp0(key, "policy.profile") == 0 && !analysis_any(r,
        "SELECT 1 FROM run_param WHERE run_id = %" G_GINT64_FORMAT " AND ("
        "key = 'policy.name' AND value NOT IN ('static-dhaad', 'oracle')"
        " OR key = 'system.kind' AND value <> 'none' OR key GLOB 'threat *.kind'"
        " OR (key GLOB 'failure *.kind' OR key GLOB 'home-agent *.fail') AND value <> '')", run_id);
}

/* A key of [policy] with a value other than its default. */
typedef struct changed_key {
    const char *text;           /* "policy.margin = 40 %", interned */
    const char *policies;       /* "fair:safe, near:safe" */
} changed_key;

static void add_changed_key(GArray *all, const char *text, const char *policy)
{
    ANALYSIS_EACH_IN(changed_key, k, all)
        if (k->text == text) {
            k->policies = analysis_print("%s, %s", k->policies, policy);
            return;
        }
    const changed_key first = {text, policy};
    g_array_append_val(all, first);
}

static GArray *changed_keys_of(analysis_results *r, const char *ids)
{
    GArray *all = g_array_new(FALSE, FALSE, sizeof(changed_key));
    g_autoptr(sqlite3_stmt) s = analysis_query(r, 0,
        "SELECT key, value, policy, min(run_id) FROM run JOIN run_param USING (run_id)"
        " WHERE run_id IN (SELECT min(run_id) FROM run WHERE run_id IN (%s)"
        "  GROUP BY policy, config_sha256) AND key GLOB 'policy.*' AND key <> 'policy.name'"
        " GROUP BY policy, key HAVING count(DISTINCT value) = 1 ORDER BY key, 4", ids);
    while (analysis_row(r, s)) {
        const char *key = analysis_column(s, 0), *value = analysis_column(s, 1);
        const char *policy = analysis_column(s, 2);
        const int64_t run_id = sqlite3_column_int64(s, 3);
        if (!key || !value || !policy || analysis_is_in_label(key, value, policy) ||
            analysis_is_idle_profile(r, run_id, key))
            continue;
        g_autofree char *usual = known.of(r, run_id, key);
        if (usual && g_strcmp0(usual, value) != 0)
            add_changed_key(all, analysis_print("%s = %s", key, value), policy);
    }
    return all;
}

const char *analysis_changed_defaults_note(analysis_results *r, const char *ids)
{
    enum { MOST_KEYS = 4 };
    g_autoptr(GArray) all = known.of ? changed_keys_of(r, ids) : NULL;
    if (!all || all->len == 0)
        return NULL;
    const changed_key *k = &g_array_index(all, changed_key, 0);
    const guint n = MIN(all->len, MOST_KEYS);
    g_autoptr(GString) note = g_string_new("Changed defaults: ");
    for (guint i = 0; i < n; i++) {
        g_string_append_printf(note, "%s%s", i > 0 ? ", " : "", k[i].text);
        if (i + 1 == n || g_strcmp0(k[i].policies, k[i + 1].policies) != 0)
            g_string_append_printf(note, " (%s)", k[i].policies);
    }
    if (all->len > n)
        g_string_append_printf(note, ", and %u more", all->len - n);
    return analysis_print("%s", note->str);
}
