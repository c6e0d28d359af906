/* See differences.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/results/differences.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/results/versions.h"

static void run_settings_free(gpointer p)
{
    analysis_settings *s = p;
    g_ptr_array_unref(s->keys);
    g_ptr_array_unref(s->values);
    g_free(s);
}

static gpointer read_run_settings(analysis_results *r, const char *id)
{
    analysis_settings *s = g_new0(analysis_settings, 1);
    s->keys = g_ptr_array_new();
    s->values = g_ptr_array_new();
    g_autoptr(GChecksum) hash = g_checksum_new(G_CHECKSUM_MD5);
    g_autoptr(GChecksum) network = g_checksum_new(G_CHECKSUM_MD5);
    const GArray *keys = analysis_recorded_keys(r, g_ascii_strtoll(id, NULL, 10));
    ANALYSIS_EACH_IN(const analysis_recorded_key, k, keys) {
        if (k->of_one_run)
            continue;
        g_ptr_array_add(s->keys, (gpointer)k->key);
        g_ptr_array_add(s->values, (gpointer)k->value);
        GChecksum *sum = analysis_is_policy_key(k->key) ? hash : network;
        g_checksum_update(sum, (const guchar *)k->key, (gssize)strlen(k->key) + 1);
        g_checksum_update(sum, (const guchar *)k->value, (gssize)strlen(k->value) + 1);
    }
    s->network = g_intern_string(g_checksum_get_string(network));
    g_checksum_update(hash, (const guchar *)s->network, -1);
    s->hash = g_intern_string(g_checksum_get_string(hash));
    return s;
}

const analysis_settings *analysis_settings_of(analysis_results *r, int64_t run_id)
{
    static const analysis_fact fact = {read_run_settings, run_settings_free};
    return analysis_fact_of_run(r, &fact, run_id);
}

static int compare_with_setting(const void *key, const void *element)
{
    return strcmp(key, *(const char *const *)element);
}

const char *analysis_settings_value(const analysis_settings *s, const char *key)
{
    gpointer *found = !key || s->keys->len == 0 ? NULL
        : bsearch(key, s->keys->pdata, s->keys->len, sizeof *found, compare_with_setting);
    return found ? s->values->pdata[found - s->keys->pdata] : NULL;
}

bool analysis_is_same_section(const char *key, const char *other_key)
{
    const size_t n = (size_t)(analysis_key_name(key) - key);
    return strncmp(key, other_key, n + 1) == 0 && analysis_key_name(other_key) == other_key + n;
}

bool analysis_sweeps_key(analysis_swept_settings run, const char *key)
{
    ANALYSIS_EACH(const char, swept, run.swept)
        if (analysis_is_swept(swept, analysis_settings_value(run.settings, swept), key,
                              analysis_settings_value(run.settings, key)))
            return true;
    return false;
}

/* A run may lack a key because a sweep varies the `model` of its section. */
static bool sweep_explains_absence(analysis_swept_settings run, const char *key)
{
    ANALYSIS_EACH(const char, swept, run.swept)
        if (analysis_is_same_section(swept, key))
            return true;
    return analysis_sweeps_key(run, key);
}

static bool sweep_explains_difference(analysis_swept_settings a, analysis_swept_settings b,
                                      const char *key, bool both_have_key)
{
    return both_have_key ? analysis_sweeps_key(a, key) && analysis_sweeps_key(b, key)
                         : sweep_explains_absence(a, key) || sweep_explains_absence(b, key);
}

GPtrArray *analysis_differing_keys(analysis_swept_settings a, analysis_swept_settings b,
                                   analysis_key_scope scope, guint most)
{
    GPtrArray *keys = g_ptr_array_new();
    const GPtrArray *of_a = a.settings->keys, *of_b = b.settings->keys;
    for (guint i = 0, k = 0; keys->len < most && (i < of_a->len || k < of_b->len);) {
        const char *x = i < of_a->len ? of_a->pdata[i] : NULL;
        const char *y = k < of_b->len ? of_b->pdata[k] : NULL;
        const int order = x == y ? 0 : !x ? 1 : !y ? -1 : strcmp(x, y);
        const char *key = order <= 0 ? x : y;
        const bool same = order == 0 &&
                          a.settings->values->pdata[i] == b.settings->values->pdata[k];
        i += order <= 0;
        k += order >= 0;
        if (same || (scope == ANALYSIS_NETWORK_KEYS && analysis_is_policy_key(key)))
            continue;
        if (!sweep_explains_difference(a, b, key, order == 0))
            g_ptr_array_add(keys, (gpointer)key);
    }
    return keys;
}

bool analysis_settings_differ(const analysis_settings *a, const analysis_settings *b,
                              const GPtrArray *swept, analysis_key_scope scope)
{
    const bool are_equal = scope == ANALYSIS_ALL_KEYS ? a->hash == b->hash
                                                      : a->network == b->network;
    if (are_equal || swept->len == 0)
        return !are_equal;
    g_autoptr(GPtrArray) keys = analysis_differing_keys(
        (analysis_swept_settings){a, swept}, (analysis_swept_settings){b, swept}, scope, 1);
    return keys->len > 0;
}

GPtrArray *analysis_unswept_differences(analysis_results *r, const char *ids)
{
    g_autoptr(GPtrArray) swept = g_ptr_array_new();
    g_autoptr(sqlite3_stmt) keys = analysis_query(r, 0,
        "SELECT DISTINCT key FROM sweep_point WHERE run_id IN (%s) AND key NOT NULL", ids);
    while (analysis_row(r, keys))
        g_ptr_array_add(swept, (gpointer)analysis_column(keys, 0));
    /* Each configuration is compared with the first of its policy. Code versions are kept apart,
     * since a key that only one of them knows is no difference of settings. */
    g_autoptr(sqlite3_stmt) s = analysis_query(r, 0,
        "SELECT min(run_id), min(min(run_id)) OVER (PARTITION BY policy, code_version) FROM run"
        " WHERE run_id IN (%s) GROUP BY policy, code_version, config_sha256 ORDER BY 1", ids);
    GPtrArray *all = g_ptr_array_new();
    while (analysis_row(r, s)) {
        const analysis_swept_settings own = {analysis_settings_of(r, sqlite3_column_int64(s, 0)),
                                             swept};
        const analysis_swept_settings first = {analysis_settings_of(r, sqlite3_column_int64(s, 1)),
                                               swept};
        g_autoptr(GPtrArray) differing = analysis_differing_keys(own, first, ANALYSIS_ALL_KEYS,
                                                                 G_MAXUINT);
        ANALYSIS_EACH(char, key, differing)
            if (!g_ptr_array_find(all, key, NULL))
                g_ptr_array_add(all, key);
    }
    return all;
}
