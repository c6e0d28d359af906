/* See hints.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/scenario/hints.h"

#include <string.h>

#include "sim/engine/nearest.h"
#include "sim/scenario/value.h"

G_GNUC_PRINTF(1, 2)
static const char *hint_text(const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    return g_intern_string(text);
}

static void add_once(GPtrArray *names, const char *name)
{
    if (!g_ptr_array_find_with_equal_func(names, name, g_str_equal, NULL))
        g_ptr_array_add(names, (gpointer)name);
}

/* ---- sections and keys --------------------------------------------------------------------- */

/* Obsolete keys are never suggested. */
static void add_key_names(GPtrArray *names, const sim_key *keys, size_t n)
{
    for (size_t i = 0; i < n; i++)
        if (*keys[i].def != '!')
            add_once(names, keys[i].name);
}

/* variant NULL: with the keys of all variants. */
static GPtrArray *key_names_of(const sim_group *group, const sim_variant *variant)
{
    GPtrArray *names = g_ptr_array_new();
    add_key_names(names, group->keys, group->n_keys);
    for (size_t v = 0; v < group->n_variants; v++)
        if (!variant || variant == &group->variants[v])
            add_key_names(names, group->variants[v].keys, group->variants[v].n_keys);
    return names;
}

static bool needs_name(const sim_group *group)
{
    return group->named && !group->with_default;
}

/* A named section's key is omitted if a section without a name has it, too: that is the usual
 * place. */
GPtrArray *sim_key_paths(const sim_group *const *groups, size_t n_groups)
{
    GPtrArray *paths = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GHashTable) usual = g_hash_table_new(g_str_hash, g_str_equal);
    for (int named = 0; named <= 1; named++)
        for (size_t i = 0; i < n_groups; i++) {
            g_autoptr(GPtrArray) names = key_names_of(groups[i], NULL);
            for (guint k = 0; needs_name(groups[i]) == named && k < names->len; k++) {
                if (!named)
                    g_hash_table_add(usual, names->pdata[k]);
                else if (g_hash_table_contains(usual, names->pdata[k]))
                    continue;
                g_ptr_array_add(paths, g_strconcat(groups[i]->name, named ? " NAME." : ".",
                                                   names->pdata[k], NULL));
            }
        }
    return paths;
}

const char *sim_hint_section(const sim_request *request, const char *word, const char *name)
{
    if (g_ascii_strcasecmp(word, "Config") == 0 && *name)
        return ": a file holds one scenario. For a variant, write another file that begins with "
               "`include = FILE`";
    if (g_regex_match_simple("^ha\\d+$", word, G_REGEX_RAW, 0))
        return hint_text("; did you mean [home-agent %s]?", word);
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    for (size_t i = 0; i < request->n_groups; i++)
        g_ptr_array_add(names, (gpointer)request->groups[i]->name);
    g_ptr_array_add(names, (gpointer)SIM_SWEEP_GROUP);
    g_ptr_array_add(names, (gpointer)SIM_REGRESS_GROUP);
    return sim_name_hint(word, names);
}

const char *sim_hint_unnamed_section(const sim_request *request, const char *word)
{
    for (size_t i = 0; i < request->n_groups; i++)
        if (!request->groups[i]->named && strstr(request->groups[i]->name, word))
            return hint_text(", or [%s] for all", request->groups[i]->name);
    return "";
}

/* "; did you mean `load` in [traffic]?" */
static const char *keys_elsewhere_text(const char *key, const GPtrArray *paths)
{
    g_autoptr(GString) text = g_string_new("; did you mean ");
    for (guint i = 0; i < paths->len; i++) {
        const char *path = paths->pdata[i], *dot = strrchr(path, '.');
        if (paths->len == 1 && strcmp(dot + 1, key) == 0)
            return hint_text(": it is a key of [%.*s]", (int)(dot - path), path);
        g_string_append_printf(text, "%s`%s` in [%.*s]", i > 0 ? " or " : "", dot + 1,
                               (int)(dot - path), path);
    }
    return hint_text("%s?", text->str);
}

const char *sim_hint_key(const sim_request *request, const sim_section *section, const char *key)
{
    if (g_regex_match_simple("^(include|import|extends)$", key, G_REGEX_CASELESS | G_REGEX_RAW, 0))
        return "; `include = FILE` must precede the first section";
    g_autoptr(GPtrArray) names = key_names_of(section->group, section->variant);
    g_autoptr(GPtrArray) paths = sim_key_paths(request->groups, request->n_groups);
    g_autoptr(GPtrArray) here = sim_nearest_names(key, names, SIM_NEAR_NAME);
    g_autoptr(GPtrArray) elsewhere = sim_nearest_names(key, paths, SIM_NEAR_NAME);
    const bool is_path = g_ptr_array_find_with_equal_func(paths, key, g_str_equal, NULL);
    if (here->len > 0 && !is_path)
        return sim_nearest_hint(key, names);
    if (elsewhere->len > 0)
        return keys_elsewhere_text(key, elsewhere);
    return sim_name_hint_see(key, names, hint_text("list keys %s", section->group->name));
}

const char *sim_hint_foreign_key(const sim_section *section, const char *key)
{
    g_autoptr(GPtrArray) names = key_names_of(section->group, section->variant);
    const char *hint = sim_nearest_hint(key, names);
    return *hint ? hint : hint_text("; change `%s`, or remove the key", section->group->select);
}

/* ---- models and policies ------------------------------------------------------------------- */

static const char *variant_head(const char *name)
{
    return hint_text("%.*s", (int)strcspn(name, ":"), name);
}

/* Add a variant that is chosen together with its `rule`, as "assign:random". */
static void add_rule_names(GPtrArray *names, const sim_variant *variant)
{
    const sim_key *rule = sim_key_find(variant->keys, variant->n_keys, "rule");
    for (size_t i = 0; rule && rule->choices && rule->choices[i]; i++)
        add_once(names, hint_text("%s:%s", variant_head(variant->name), rule->choices[i]));
}

const char *sim_hint_variant(const sim_group *group, const char *wanted, bool by_option)
{
    g_autoptr(GPtrArray) heads = g_ptr_array_new(), profiles = g_ptr_array_new();
    g_autoptr(GPtrArray) rules = g_ptr_array_new(), names = g_ptr_array_new();
    const char *head = group->select2 ? variant_head(wanted) : wanted;
    if (!by_option && strchr(wanted, ','))
        return hint_text("`%s`; a key takes one value. To run several, %slist them in [sweep], as "
                         "`%s.%s = A, B`", wanted, group->loads ? "give --policies A,B or " : "",
                         group->name, group->select);
    for (size_t v = 0; v < group->n_variants; v++) {
        const sim_variant *variant = &group->variants[v];
        add_once(heads, variant_head(variant->name));
        add_once(names, variant_head(variant->name));
        add_once(names, variant->name);
        add_rule_names(rules, variant);
        if (variant_head(variant->name) == head)
            add_once(profiles, variant->name);
    }
    g_ptr_array_extend(names, rules, NULL, NULL);
    const bool is_rule = g_ptr_array_find_with_equal_func(rules, wanted, g_str_equal, NULL);
    if (profiles->len > 0 && !is_rule)
        return hint_text("`%s`%s", wanted, sim_name_hint(wanted, profiles));
    if (group->loads && strchr(head, '.'))
        return hint_text("`%s`, nor such a file here; name a file by its path, as in ./%s", head,
                         head);
    const char *typed = is_rule ? wanted : head;
    g_autoptr(GPtrArray) near = sim_nearest_names(typed, names, SIM_NEAR_ANY);
    const char *best = near->len > 0 ? near->pdata[0] : NULL;
    if (best && !by_option && g_ptr_array_find(rules, best, NULL))
        return hint_text("`%s`; for %s, write `%s = %s` and `rule = %s`", typed, best,
                         group->select, variant_head(best), strchr(best, ':') + 1);
    const GPtrArray *among = near->len > 0 ? names : heads;
    return hint_text("`%s`%s", head, group->loads ? sim_name_hint_see(head, among, "list policies")
                                                  : sim_name_hint(head, among));
}

/* ---- values -------------------------------------------------------------------------------- */

static bool can_be_read(const sim_key *key, const char *value)
{
    g_autofree char *problem = NULL;
    g_autofree char *normal = sim_value_normalise(key, value, ".", &problem);
    return normal != NULL;
}

/* The value without the syntax of C++ or OMNeT++, if it can then be read; or NULL. */
static const char *repaired_value(const sim_key *key, const char *value)
{
    static const char *const repairs[][2] = {
        {"\\s*(//|;|#).*$", ""},
        {"^\\w*(Value|DataRate|Time)\\s*\\((.*)\\)$", "\\2"},
        {"^\\w*(Value|DataRate|Time)\\s*\\((.*)\\)$", "\\2"},     /* such calls may be nested */
        {"^\"(.*)\"$", "\\1"},
        {"^Seconds\\s*\\((.*)\\)$", "\\1 s"},
        {"^MilliSeconds\\s*\\((.*)\\)$", "\\1 ms"},
        {"^MicroSeconds\\s*\\((.*)\\)$", "\\1 us"},
        {"^Minutes\\s*\\((.*)\\)$", "\\1 min"},
        {"^Hours\\s*\\((.*)\\)$", "\\1 h"},
        {"^(\\d+)\\.0*$", "\\1"},
        {"^=\\s*", ""},
    };
    g_autofree char *text = g_strdup(value);
    for (size_t i = 0; i < G_N_ELEMENTS(repairs) && text; i++) {
        g_autoptr(GRegex) regex = g_regex_new(repairs[i][0], G_REGEX_RAW, 0, NULL);
        g_autofree char *before = text;
        text = g_regex_replace(regex, before, -1, 0, repairs[i][1], 0, NULL);
    }
    return text && *text && can_be_read(key, text) ? g_intern_string(text) : NULL;
}

/* A related key of the section that takes this value, as queue-limit-bytes does; or NULL. */
static const char *key_for_value(const sim_group *group, const sim_key *key, const char *value)
{
    for (size_t i = 0; i < group->n_keys; i++) {
        const sim_key *other = &group->keys[i];
        const bool is_related = g_str_has_prefix(other->name, key->name) ||
                                g_str_has_prefix(key->name, other->name) ||
                                (key->instead && g_strv_contains(key->instead, other->name));
        if (is_related && other->kind != key->kind && other->kind != SIM_KEY_STRING &&
            can_be_read(other, value))
            return other->name;
    }
    return NULL;
}

/* The named section that overrides this key for one instance, as [home-agent NAME]; or NULL. */
static const char *section_for_one(const sim_request *request, const sim_group *group,
                                   const sim_key *key)
{
    const char *follows = hint_text("=%s.%s", group->name, key->name);
    for (size_t i = 0; i < request->n_groups; i++) {
        const sim_group *other = request->groups[i];
        const sim_key *own = sim_key_find(other->keys, other->n_keys, key->name);
        if (other->named && own && strcmp(own->def, follows) == 0)
            return other->name;
    }
    return NULL;
}

static const char *several_values_hint(const sim_request *request, const sim_group *group,
                                       const sim_key *key)
{
    const char *one = section_for_one(request, group, key);
    if (strcmp(key->name, "replications") == 0 || strcmp(key->name, "seed") == 0)
        return "; for ten independent runs, give `--replications 10`";
    return hint_text("; a key takes one value%s. To run several, list them in [sweep], as `%s.%s = "
                     "A, B`", one ? hint_text(": give each its own in [%s NAME]", one) : "",
                     group->name, key->name);
}

const char *sim_hint_value(const sim_request *request, const sim_section *section,
                           const sim_key *key, const char *value)
{
    static const char several[] = "^\\$\\{|\\.\\.|[^\\d],|,\\s|,.*,|^\\[";
    static const char random[] = "RandomVariable|^(int|trunc|log)?(uniform|exponential|normal)\\b";
    if (*sim_quotes_hint(value))
        return "";
    const char *repaired = repaired_value(key, value);
    const char *other = key_for_value(section->group, key, value);
    if (repaired)
        return hint_text("; write `%s`%s", repaired,
                         strstr(value, "//") ? " (a comment begins with a blank and #)" : "");
    if (g_regex_match_simple("[,; ]\\s*[\\w-]+\\.[\\w-]+\\s*=", value, G_REGEX_RAW, 0))
        return "; give each setting a --set or a line of its own";
    if (other)
        return hint_text("; such a value belongs to the key `%s`", other);
    if (key->kind == SIM_KEY_CHOICE) {
        g_autoptr(GPtrArray) names = g_ptr_array_new();
        for (const char *const *choice = key->choices; *choice; choice++)
            g_ptr_array_add(names, (gpointer)*choice);
        return strchr(value, ',') ? several_values_hint(request, section->group, key)
                                  : sim_nearest_hint(value, names);
    }
    if (g_regex_match_simple(random, value, G_REGEX_RAW, 0))
        return hint_text("; give a plain value: distributions are chosen by other keys (see "
                         "`mip6sim list keys %s`)", section->group->name);
    const bool takes_list = key->kind == SIM_KEY_TIMES || key->kind == SIM_KEY_SCHEDULE;
    return !takes_list && g_regex_match_simple(several, value, G_REGEX_RAW, 0)
        ? several_values_hint(request, section->group, key) : "";
}
