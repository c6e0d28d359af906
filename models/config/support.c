/* See support.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/support.h"

#include <math.h>
#include <string.h>

#include "models/config/config_nodes.h"
#include "models/config/support_conditions.h"
#include "models/traffic/traffic.h"

/* ---- declarations ---------------------------------------------------------------------------- */

static void declare_word(GHashTable *index, const char *header, const char *word,
                         const model_feature *row)
{
    g_auto(GStrv) parts = g_strsplit_set(word, "=,", -1);
    if (!parts[1])
        g_hash_table_insert(index, g_strconcat(header, word, NULL), (gpointer)row);
    for (char **value = parts + 1; *value; value++)
        g_hash_table_insert(index, g_strconcat(header, parts[0], "=", *value, NULL), (gpointer)row);
}

/* Maps "[section]key", "[section]key=value" and "[section]*" to their rows. */
static GHashTable *declarations_new(void)
{
    GHashTable *index = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    size_t n;
    const model_feature *rows = model_features(&n);
    for (const model_feature *row = rows; row < rows + n; row++) {
        g_auto(GStrv) words = g_strsplit(row->keys ? row->keys : "", " ", -1);
        const char *header = "";
        for (char **word = words; *word; word++) {
            if (**word == '[')
                header = *word;
            else
                declare_word(index, header, *word, row);
        }
    }
    return index;
}

static const model_feature *declaration_of(const char *group, const char *key, const char *value)
{
    static GHashTable *index;
    static gsize once;
    if (g_once_init_enter(&once)) {
        index = declarations_new();
        g_once_init_leave(&once, 1);
    }
    g_autofree char *name = g_strconcat("[", group, "]", key, value ? "=" : NULL, value, NULL);
    return g_hash_table_lookup(index, name);
}

static const model_feature *row_of_key(const char *group, const char *key, const char *value)
{
    const model_feature *row = value ? declaration_of(group, key, value) : NULL;
    return row ? row : declaration_of(group, key, NULL);
}

const model_feature *model_feature_of(const sim_group *group, const char *key, const char *value)
{
    const model_feature *row = row_of_key(group->name, key, value);
    /* A class of nodes has the models and keys of [mobility]. */
    if (!row && group == &model_nodes_group)
        row = row_of_key("mobility", key, value);
    return row ? row : declaration_of(group->name, "*", NULL);
}

/* ---- the keys in use ------------------------------------------------------------------------- */

typedef struct keys_in_use {
    GHashTable *first_by_row;   /* maps a model_feature to text such as "crowd of [mobile-nodes]" */
    char *undeclared;           /* the first key without a row, in the same form; may be NULL */
} keys_in_use;

static void use_key(keys_in_use *use, const sim_section *section, const char *key,
                    const char *value)
{
    const model_feature *row = model_feature_of(section->group, key, value);
    if (row ? g_hash_table_contains(use->first_by_row, row) : use->undeclared != NULL)
        return;
    char *text = g_strdup_printf("%s%s%s of [%s%s%s]", key, value ? " = " : "", value ? value : "",
                                 section->group->name, *section->name ? " " : "", section->name);
    if (row)
        g_hash_table_insert(use->first_by_row, (gpointer)row, text);
    else
        use->undeclared = text;
}

static bool selects_variant(const sim_group *group, const sim_key *key)
{
    return g_strcmp0(key->name, group->select) == 0 || g_strcmp0(key->name, group->select2) == 0;
}

/* A policy from a file has a row of its own, which covers its name and its own keys. */
static bool belongs_to_file(const sim_section *section, const sim_key *key, bool is_of_variant)
{
    if (!section->variant || !section->variant->file)
        return false;
    return is_of_variant ? key->offset >= sizeof(model_policy_data)
                         : strcmp(key->name, section->group->select) == 0;
}

static void use_section(keys_in_use *use, const sim_section *section)
{
    const sim_group *group = section->group;
    const size_t n = group->n_keys + (section->variant ? section->variant->n_keys : 0);
    for (size_t i = 0; i < n; i++) {
        const bool is_of_variant = i >= group->n_keys;
        const sim_key *key = is_of_variant ? &section->variant->keys[i - group->n_keys]
                                           : &group->keys[i];
        const char *data = is_of_variant ? section->variant_data : section->base;
        const void *value = data + key->offset;
        if (belongs_to_file(section, key, is_of_variant))
            continue;
        if (!is_of_variant && selects_variant(group, key))
            use_key(use, section, key->name, *(const char *const *)value);
        else if (section->changed[i])
            use_key(use, section, key->name,
                    key->kind == SIM_KEY_CHOICE ? key->choices[*(const int64_t *)value] : NULL);
    }
}

static keys_in_use keys_in_use_of(const sim_config *config)
{
    keys_in_use use = {.first_by_row = g_hash_table_new_full(NULL, NULL, NULL, g_free)};
    for (size_t i = 0; i < config->n_sections; i++)
        use_section(&use, &config->sections[i]);
    return use;
}

static void keys_in_use_clear(keys_in_use *use)
{
    g_hash_table_unref(use->first_by_row);
    g_free(use->undeclared);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(keys_in_use, keys_in_use_clear)

static bool has_feature(const model_settings *s, const keys_in_use *use, const model_feature *row)
{
    return row->applies ? row->applies(s) : g_hash_table_contains(use->first_by_row, row);
}

/* ---- the query ------------------------------------------------------------------------------- */

static void name_obstacle(GString *text, const char *feature, const char *key, const char *reason)
{
    g_string_append_printf(text, "%s%s", text->len > 0 ? "; " : "", feature);
    if (key)
        g_string_append_printf(text, " (%s)", key);
    if (reason)
        g_string_append_printf(text, ", because %s", reason);
}

char *model_obstacle(const model_settings *s, model_approximation approximation,
                     model_support *level)
{
    g_auto(keys_in_use) use = keys_in_use_of(s->config);
    GString *text = g_string_new(NULL);
    model_support worst = use.undeclared ? MODEL_UNSUPPORTED : MODEL_SUPPORTED;
    if (use.undeclared)
        name_obstacle(text, use.undeclared, NULL, NULL);
    size_t n;
    const model_feature *rows = model_features(&n);
    for (const model_feature *row = rows; row < rows + n; row++) {
        const model_support own = row->with[approximation].level;
        if (own == MODEL_SUPPORTED || own < worst || !has_feature(s, &use, row))
            continue;
        if (own > worst)
            g_string_truncate(text, 0);
        worst = own;
        name_obstacle(text, row->name, g_hash_table_lookup(use.first_by_row, row),
                      row->with[approximation].reason);
    }
    if (level)
        *level = worst;
    return g_string_free(text, worst == MODEL_SUPPORTED);
}

model_herding model_herding_of(const model_settings *s)
{
    g_auto(keys_in_use) use = keys_in_use_of(s->config);
    model_herding most = MODEL_NO_HERDING;
    size_t n;
    const model_feature *rows = model_features(&n);
    for (const model_feature *row = rows; row < rows + n; row++)
        if (row->herding > most && has_feature(s, &use, row))
            most = row->herding;
    return most;
}

bool model_policy_evens_out(const model_settings *s)
{
    g_auto(keys_in_use) use = keys_in_use_of(s->config);
    bool any = false;
    size_t n;
    const model_feature *rows = model_features(&n);
    for (const model_feature *row = rows; row < rows + n; row++)
        any |= row->evens_out && has_feature(s, &use, row);
    return any;
}

/* The last matching row of the support table counts. An assignment rule is listed after its
 * policy, so the rule's entry overrides the policy's. */
model_reach model_reach_of(const model_settings *s)
{
    g_auto(keys_in_use) use = keys_in_use_of(s->config);
    model_reach reach = {0};
    size_t n;
    const model_feature *rows = model_features(&n);
    for (const model_feature *row = rows; !model_has_policy_file(s) && row < rows + n; row++) {
        const model_reach *own = &row->reach;
        if ((own->spill_over_key || own->is_nearest_only) && has_feature(s, &use, row))
            reach = *own;
    }
    return reach;
}

bool model_is_approximated(const model_settings *s, model_approximation approximation)
{
    return approximation == MODEL_FLUID ? model_settings_step_ns(s) > 0
         : approximation == MODEL_SAMPLE ? s->mobile_nodes->scale > 1
                                         : s->mobile_nodes->steady_start;
}

/* ---- errors and notes ------------------------------------------------------------------------ */

/* The features for which an approximation of the scenario is refused, or NULL. */
static char *refused_features(const model_settings *s, model_approximation approximation)
{
    model_support level = MODEL_SUPPORTED;
    g_autofree char *features = model_is_approximated(s, approximation)
        ? model_obstacle(s, approximation, &level) : NULL;
    return level == MODEL_REFUSED ? g_steal_pointer(&features) : NULL;
}

/* The section whose `step` an error names. Elastic traffic is refused only in its own section. */
static const sim_section *blamed_fluid_section(const model_settings *s)
{
    const sim_section *traffic, *first = NULL;
    for (size_t i = 0; (traffic = model_settings_traffic(s, i)); i++) {
        if (((const model_traffic_settings *)traffic->base)->step_ns == 0)
            continue;
        if (((const model_traffic_class *)traffic->variant->impl)->gaps == MODEL_GAPS_OTHER)
            return traffic;
        first = first ? first : traffic;
    }
    return first;
}

bool model_support_check(const model_settings *s, GError **error)
{
    g_autofree char *by_sample = refused_features(s, MODEL_SAMPLE);
    if (by_sample)
        return sim_config_fail(sim_config_section(s->config, "mobile-nodes"), "scale", error,
                               "a sample of sessions cannot represent %s", by_sample);
    g_autofree char *by_fluid = refused_features(s, MODEL_FLUID);
    return !by_fluid ||
           sim_config_fail(blamed_fluid_section(s), "step", error,
                           "fluid mode cannot represent %s. This needs packet-level simulation: "
                           "remove step", by_fluid);
}

/* If the approximation is ignored, the features that it does not support are irrelevant. */
static void note_obstacles(const model_settings *s, model_approximation approximation,
                           GArray *notes)
{
    static const char *const unsupported[MODEL_N_APPROXIMATIONS] = {
        [MODEL_FLUID] = "fluid-unsupported",
        [MODEL_SAMPLE] = "sample-unsupported",
        [MODEL_STEADY_START] = "steady-start-unsupported"};
    model_support level;
    g_free(model_obstacle(s, approximation, &level));
    const char *id = level == MODEL_IGNORED ? "steady-start-ignored" : unsupported[approximation];
    g_auto(keys_in_use) use = keys_in_use_of(s->config);
    if (level == MODEL_UNSUPPORTED && use.undeclared)
        sim_notes_add(notes, id, use.undeclared, NAN);
    size_t n;
    const model_feature *rows = model_features(&n);
    for (const model_feature *row = rows; level != MODEL_SUPPORTED && row < rows + n; row++) {
        if (row->with[approximation].level != level || !has_feature(s, &use, row))
            continue;
        const char *key = g_hash_table_lookup(use.first_by_row, row);
        sim_notes_add(notes, id, key ? key : row->name, NAN);
    }
}

void model_support_notes(const model_settings *s, GArray *notes)
{
    for (model_approximation a = 0; a < MODEL_N_APPROXIMATIONS; a++)
        if (model_is_approximated(s, a))
            note_obstacles(s, a, notes);
}
