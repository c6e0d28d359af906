/* See tied_keys.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/plot/tied_keys.h"

#include <string.h>

#include "analysis/base/format.h"

/* The text is interned, or NULL if the runs lack the key. */
static const char *interned_parameter(const analysis_subject *subject, const analysis_runs *runs,
                                      const char *key)
{
    g_autofree char *value = analysis_clock_parameter(subject->results, runs, key);
    return g_intern_string(value);
}

/* Returns NULL if `key` has several values, each of which occurs with one value of `other`. */
static const char *why_undetermined(const analysis_subject *subject, const char *key,
                                    const char *other)
{
    g_autoptr(GHashTable) partners = g_hash_table_new(NULL, NULL);
    ANALYSIS_EACH(const analysis_runs, runs, subject->groups) {
        const char *value = interned_parameter(subject, runs, key);
        const char *partner = interned_parameter(subject, runs, other);
        if (!value || !partner)
            continue;
        const char *earlier = g_hash_table_lookup(partners, value);
        if (earlier && earlier != partner)
            return analysis_print("%s = %s occurs with %s = %s and %s", key, value, other, earlier,
                                  partner);
        g_hash_table_insert(partners, (gpointer)value, (gpointer)partner);
    }
    if (g_hash_table_size(partners) == 0)
        return "no selected run has both keys";
    return g_hash_table_size(partners) == 1 ? "each has only one value in the selected runs" : NULL;
}

const char *analysis_why_not_tied(const analysis_subject *subject, const char *key,
                                  const char *other)
{
    if (g_str_equal(key, other))
        return "the same key is named twice";
    const char *why = why_undetermined(subject, key, other);
    if (!why)
        why = why_undetermined(subject, other, key);
    if (why)
        return why;
    ANALYSIS_EACH(const analysis_runs, runs, subject->groups)
        if (!interned_parameter(subject, runs, key) && interned_parameter(subject, runs, other))
            return analysis_print("%s has only %s, so name that key first", runs->policy, other);
    return NULL;
}

static const char *tied_option(const char *key, const char *other)
{
    const char *keys = analysis_print("%s,%s", key, other);
    /* Only the name of a section, which follows a blank, can have special characters. */
    g_autofree char *quoted = strchr(keys, ' ') ? g_shell_quote(keys) : g_strdup(keys);
    return analysis_print("--parameter %s", quoted);
}

/* Returns NULL unless exactly one key is tied to `key`. A further one would still give each point a
 * line of its own. */
static const char *only_tied_key(const analysis_subject *subject, const char *key)
{
    const char *found = NULL;
    for (char **other = subject->varying; *other; other++) {
        if (analysis_why_not_tied(subject, key, *other))
            continue;
        if (found)
            return NULL;
        found = *other;
    }
    return found;
}

static bool subject_sweeps(const analysis_subject *subject, const char *key)
{
    return analysis_any(subject->results,
                        "SELECT 1 FROM sweep_point WHERE run_id IN (%s) AND key = %s",
                        subject->ids, analysis_sql_text(key));
}

const char *analysis_find_tied_option(const analysis_subject *subject, const char *preferred)
{
    const char *option = NULL;
    for (char **key = subject->varying; *key; key++) {
        const char *other = subject_sweeps(subject, *key) ? only_tied_key(subject, *key) : NULL;
        if (other && subject_sweeps(subject, other) && (!option || g_str_equal(*key, preferred)))
            option = tied_option(*key, other);
    }
    return option;
}
