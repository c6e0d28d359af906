/* See versions.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/results/versions.h"

#include <stdlib.h>
#include <string.h>

#include "analysis/results/programs.h"

/* Find the number that `table` has for a text; a new entry is 0. Takes ownership of the text. */
static int64_t *entry(GHashTable *table, char *text)
{
    int64_t *id = g_hash_table_lookup(table, text);
    if (id) {
        g_free(text);
        return id;
    }
    id = g_new0(int64_t, 1);
    g_hash_table_insert(table, text, id);
    return id;
}

/* Hashes of a run's settings. fixed: without those that may differ within a version. */
typedef struct settings {
    const char *all, *fixed;
} settings;

bool analysis_key_matches(const char *pattern, const char *key)
{
    if (!strpbrk(pattern, "*?"))
        return strcmp(pattern, key) == 0;
    const char *any_name = strstr(pattern, " *.");
    g_autofree char *unnamed = any_name
        ? g_strdup_printf("%.*s%s", (int)(any_name - pattern), pattern, any_name + 2) : NULL;
    return g_pattern_match_simple(pattern, key) || g_strcmp0(unnamed, key) == 0;
}

bool analysis_is_policy_key(const char *key)
{
    return g_str_has_prefix(key, "policy.") || g_str_has_prefix(key, "system.");
}

bool analysis_is_swept(const char *swept, const char *swept_value, const char *key,
                       const char *value)
{
    const bool lists_agents = strcmp(swept, "home-agents.count") == 0 &&
                              strcmp(key, "home-agents.names") == 0;
    return analysis_key_matches(swept, key) || lists_agents ||
           (strchr(key, ' ') && strcmp(analysis_key_name(swept), analysis_key_name(key)) == 0 &&
            g_strcmp0(swept_value, value) == 0);
}

static gpointer read_recorded_keys(analysis_results *r, const char *id)
{
    GArray *keys = g_array_new(FALSE, FALSE, sizeof(analysis_recorded_key));
    g_autoptr(sqlite3_stmt) s = analysis_query(r, g_ascii_strtoll(id, NULL, 10),
        "SELECT ifnull(key, ''), ifnull(value, ''), " ANALYSIS_OF_ONE_RUN " FROM run_param"
        " WHERE run_id = ?1 ORDER BY key");
    while (analysis_row(r, s)) {
        const analysis_recorded_key key = {analysis_column(s, 0), analysis_column(s, 1),
                                           sqlite3_column_int(s, 2) != 0};
        g_array_append_val(keys, key);
    }
    return keys;
}

const GArray *analysis_recorded_keys(analysis_results *r, int64_t run_id)
{
    static const analysis_fact fact = {read_recorded_keys, (GDestroyNotify)g_array_unref};
    return analysis_fact_of_run(r, &fact, run_id);
}

/* swept: keys; NULL for older files, which do not record them. */
static settings *hash_settings(analysis_results *r, int64_t run_id, const GPtrArray *swept)
{
    g_autoptr(GChecksum) a = g_checksum_new(G_CHECKSUM_MD5), b = g_checksum_new(G_CHECKSUM_MD5);
    g_autoptr(GPtrArray) values = g_ptr_array_new_with_free_func(g_free);
    for (guint i = 0; swept && i < swept->len; i++)
        g_ptr_array_add(values, analysis_recorded(r, run_id, swept->pdata[i]));
    static const char *const unhashed[] = {"policy.name", "scenario.name", "record.pcap",
                                           "scenario.replications", NULL};
    const GArray *keys = analysis_recorded_keys(r, run_id);
    ANALYSIS_EACH_IN(const analysis_recorded_key, k, keys) {
        if (k->of_one_run && g_strv_contains(unhashed, k->key))
            continue;
        g_autofree char *line = g_strconcat(k->key, "=", k->value, "\n", NULL);
        bool fixed = swept && !k->of_one_run;
        for (guint i = 0; fixed && i < swept->len; i++)
            fixed = !analysis_is_swept(swept->pdata[i], values->pdata[i], k->key, k->value);
        g_checksum_update(a, (const guchar *)line, -1);
        if (fixed)
            g_checksum_update(b, (const guchar *)line, -1);
    }
    const settings both = {g_intern_string(g_checksum_get_string(a)),
                           g_intern_string(g_checksum_get_string(b))};
    return g_memdup2(&both, sizeof both);
}

GArray *analysis_versions(analysis_results *r, const char *ids)
{
    GArray *versions = g_array_new(FALSE, FALSE, sizeof(analysis_version));
    /* For each run, a pointer to 1 + the index of the last complete run of its scenario and policy,
     * or to 0. */
    g_autoptr(GPtrArray) last = g_ptr_array_new();
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    g_autoptr(GPtrArray) keys = analysis_texts(r, "SELECT DISTINCT key FROM sweep_point");
    g_autoptr(GHashTable) known = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    bool recorded = analysis_has_table(r, "sweep_point");
    g_autoptr(sqlite3_stmt) s = analysis_query(r, 0,
        "SELECT run_id, scenario || char(10) || policy, code_version, config_sha256, seed,"
        " status = 'complete', " ANALYSIS_SERIES " FROM run WHERE run_id IN (%s) ORDER BY run_id",
        ids);
    while (analysis_row(r, s)) {
        analysis_version v = {.run_id = sqlite3_column_int64(s, 0),
                              .code = analysis_column(s, 2)};
        const char *of = (const char *)sqlite3_column_text(s, 1);
        g_autofree char *code = g_strdup_printf("%s\n%s %s", of, v.code, sqlite3_column_text(s, 6));
        /* Reading settings is slow, so do it once for each configuration. */
        char *config = g_strdup_printf("%s\n%s", code, sqlite3_column_text(s, 3));
        const settings *set = g_hash_table_lookup(known, config);
        if (!set)
            g_hash_table_insert(known, g_strdup(config), (gpointer)(
                set = hash_settings(r, v.run_id, recorded ? keys : NULL)));
        /* If settings and seed are the same but config_sha256 differs, a file has changed. */
        int64_t *now = entry(seen, g_strdup(code));
        int64_t *same = entry(seen, config);
        int64_t *like = entry(seen, g_strdup_printf("%s\n%s %s", code, sqlite3_column_text(s, 4),
                                                    set->all));
        v.build = *same ? *same : *like || !*now ? v.run_id : *now;
        *now = *same = *like = v.build;
        int64_t *version = entry(seen, g_strdup_printf("%" G_GINT64_FORMAT " %s", v.build,
                                                       set->fixed));
        v.version = *version = *version ? *version : v.run_id;
        g_array_append_val(versions, v);
        g_ptr_array_add(last, entry(seen, g_strdup(of)));
        if (sqlite3_column_int(s, 5))
            *(int64_t *)g_ptr_array_index(last, last->len - 1) = versions->len;
    }
    for (guint i = 0; i < versions->len; i++) {
        analysis_version *v = &g_array_index(versions, analysis_version, i);
        int64_t n = *(const int64_t *)g_ptr_array_index(last, i);
        const analysis_version *latest =
            n == 0 ? v : &g_array_index(versions, analysis_version, n - 1);
        v->newest_build = v->build == latest->build;
    }
    return versions;
}

static int by_run(const void *a, const void *b)
{
    int64_t x = ((const analysis_version *)a)->run_id, y = ((const analysis_version *)b)->run_id;
    return (x > y) - (x < y);
}

const analysis_version *analysis_version_of(const GArray *versions, int64_t run_id)
{
    const analysis_version key = {.run_id = run_id};
    return versions->len == 0 ? NULL
        : bsearch(&key, versions->data, versions->len, sizeof key, by_run);
}
