/* Looks up values in a configuration, and makes errors that name file and line.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/engine/config.h"

#include <assert.h>
#include <string.h>

G_DEFINE_QUARK(sim-config-error-quark, sim_config_error)

/* Index of the first instance of a group; n_sections: none. */
static size_t first_of(const sim_config *config, const char *group)
{
    size_t i = 0;
    while (i < config->n_sections && strcmp(config->sections[i].group->name, group) != 0)
        i += 1 + config->sections[i].n_more;
    return i;
}

const sim_section *sim_config_section(const sim_config *config, const char *group)
{
    size_t i = first_of(config, group);     /* an instance without a name comes first */
    return i < config->n_sections && !*config->sections[i].name ? &config->sections[i] : NULL;
}

const sim_section *sim_config_instance(const sim_config *config, const char *group, size_t i)
{
    size_t first = first_of(config, group);
    if (i >= config->n_sections - first)
        return NULL;
    const sim_section *s = &config->sections[first + i];
    return strcmp(s->group->name, group) == 0 ? s : NULL;
}

const sim_key *sim_key_find(const sim_key *keys, size_t n, const char *name)
{
    for (size_t i = 0; i < n; i++)
        if (!strcmp(keys[i].name, name))
            return &keys[i];
    return NULL;
}

/* Index of a key in `files` and `lines`: keys of the group first, then those of the variant. */
static size_t section_index_of(const sim_section *s, const char *name)
{
    const sim_group *g = s->group;
    const sim_key *key = sim_key_find(g->keys, g->n_keys, name);
    if (key)
        return (size_t)(key - g->keys);
    key = s->variant ? sim_key_find(s->variant->keys, s->variant->n_keys, name) : NULL;
    assert(key);
    return g->n_keys + (size_t)(key - s->variant->keys);
}

const char *sim_section_giver(const sim_section *section, const char *key)
{
    size_t at = section_index_of(section, key);
    return section->files ? section->files[at] : NULL;
}

bool sim_section_given(const sim_section *section, const char *key)
{
    return sim_section_giver(section, key) != NULL;
}

/* Such as "FILE:LINE: [group NAME] key: ". If an included file gives the value, the including file
 * comes first, since the value can be changed there: "FILE: [group NAME] key (from INCLUDED:LINE):
 * ". */
static GString *section_place_of(const sim_section *s, const char *key)
{
    const char *file = s->file, *word = s->group->name;
    int line = s->line;
    if (key && sim_section_given(s, key)) {
        size_t at = section_index_of(s, key);
        file = s->files[at];
        line = s->lines[at];
        word = s->headers && s->headers[at] ? s->headers[at] : word;
    }
    GString *text = g_string_new(NULL);
    bool included = s->top && file && line > 0 && strcmp(file, s->top) != 0;
    if (included)
        g_string_append_printf(text, "%s: ", s->top);
    else if (file && line > 0)
        g_string_append_printf(text, "%s:%d: ", file, line);
    else if (file)
        g_string_append_printf(text, "%s: ", file);
    g_string_append_printf(text, "[%s%s%s]", word, *s->name ? " " : "", s->name);
    if (key)
        g_string_append_printf(text, " %s", key);
    if (included)
        g_string_append_printf(text, " (from %s:%d)", file, line);
    g_string_append(text, ": ");
    return text;
}

const char *sim_quotes_hint(const char *value)
{
    static const char marks[] = "\"'`\u201c\u201d\u201e\u2018\u2019\u00ab\u00bb";
    g_autofree char *quoted = g_strdup_printf("[%s].*[%s]$", marks, marks);
    return g_regex_match_simple(quoted, value, G_REGEX_DOTALL, 0) ? "; omit the quotes" : "";
}

/* sim_quotes_hint for a key with text; "" for other keys. */
static const char *hint_of(const sim_section *s, const char *key)
{
    const sim_key *k = sim_key_find(s->group->keys, s->group->n_keys, key);
    const char *data = k ? s->base : s->variant_data;
    if (!k && s->variant)
        k = sim_key_find(s->variant->keys, s->variant->n_keys, key);
    return data && k && (k->kind == SIM_KEY_STRING || k->kind == SIM_KEY_PATH)
        ? sim_quotes_hint(*(const char *const *)(const void *)(data + k->offset)) : "";
}

bool sim_config_fail(const sim_section *section, const char *key, GError **error,
                     const char *format, ...)
{
    GString *text = section_place_of(section, key);
    va_list args;
    va_start(args, format);
    g_string_append_vprintf(text, format, args);
    va_end(args);
    g_string_append(text, key ? hint_of(section, key) : "");
    g_set_error_literal(error, SIM_CONFIG_ERROR, SIM_ERROR_BAD, text->str);
    g_string_free(text, TRUE);
    return false;
}
