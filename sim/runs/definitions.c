/* See definitions.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/runs/definitions.h"

#include "analysis/base/format.h"
#include "analysis/results/results.h"
#include "models/config/config.h"
#include "sim/engine/file.h"
#include "sim/record/requests.h"

const char *sim_comparable_value(const char *value)
{
    const bool is_file = *value == '/' && g_file_test(value, G_FILE_TEST_IS_REGULAR);
    g_autofree char *sha256 = is_file ? sim_file_hash(value, NULL) : NULL;
    return g_intern_string(sha256 ? sha256 : value);
}

static void remember_defined_value(void *values, const char *key, const char *value)
{
    g_hash_table_insert(values, g_strdup(key), g_strdup(value));
}

/* Does key i set the chosen variant apart from its policy? So does a profile that the variant has
 * inherited, because its label does not show that. */
static bool is_own_key_of_variant(const sim_config *definition, const sim_section *s, size_t i)
{
    const bool is_in_its_section = s->headers[i] != NULL;
    const bool is_profile = g_str_equal(s->group->name, "policy") &&
                            g_str_equal(sim_section_key(s, i)->name, "profile");
    return is_in_its_section || (definition->policy_variant && is_profile && s->changed[i]);
}

/* A placeholder is recorded as it is written, so it outdates exactly the runs that took that key
 * from the file. */
static void add_definition_rows(const sim_config *definition, GArray *rows)
{
    static const char *const sections[] = {"policy", "system", NULL};
    g_autofree char *label = sim_policy_label(definition);
    g_autoptr(GHashTable) values = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    sim_scenario_each(definition, remember_defined_value, values);
    for (const char *const *section = sections; *section; section++) {
        const sim_section *s = sim_config_section(definition, *section);
        for (size_t i = 0; i < sim_section_n_keys(s); i++) {
            const char *key = analysis_print("%s.%s", *section, sim_section_key(s, i)->name);
            const char *placeholder = sim_section_placeholder(s, i);
            const char *value = placeholder ? placeholder : g_hash_table_lookup(values, key);
            if (!value)
                continue;
            const sim_row_experiment_variant row = {
                g_intern_string(label), key, sim_comparable_value(value),
                .is_own = is_own_key_of_variant(definition, s, i)};
            g_array_append_val(rows, row);
        }
    }
}

/* What --policy calls the plan's policy and system under a profile or variant, or with "" under
 * neither. Interned. */
static const char *choice_with_suffix(const sim_plan *plan, const char *suffix)
{
    const analysis_label label = analysis_label_parse(plan->policy);
    const char *file = sim_config_section(plan->config, "policy")->variant->file;
    const char *policy = file ? file : label.policy;
    const char *system = *label.system ? label.system : "none";
    return analysis_print("%s%s%s+%s", policy, *suffix ? ":" : "", suffix, system);
}

/* tried: the choices that were read already, since several plans may be of one policy. */
static void add_definition(const sim_plan *plan, const char *suffix, GHashTable *tried,
                           GArray *rows)
{
    const char *choice = choice_with_suffix(plan, suffix);
    if (!g_hash_table_add(tried, (gpointer)choice))
        return;
    g_autoptr(sim_config) definition = sim_inputs_definition(plan->config->file, choice, suffix);
    if (definition)
        add_definition_rows(definition, rows);
}

GArray *sim_definitions_of(const sim_task *tasks, size_t n)
{
    GArray *rows = g_array_new(FALSE, FALSE, sizeof(sim_row_experiment_variant));
    g_autoptr(GHashTable) labels = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) tried = g_hash_table_new(NULL, NULL);
    for (size_t i = 0; i < n; i++) {
        const sim_plan *plan = tasks[i].plan;
        if (!g_hash_table_add(labels, plan->policy) || !plan->config->policy_variants)
            continue;
        for (mip6_profile profile = 0; profile < MIP6_N_PROFILES; profile++)
            add_definition(plan, mip6_profile_name(profile), tried, rows);
        /* A label such as `oracle` hides its profile. The last rows for a label are kept, so it
         * gets the definition under the scenario's own profile. */
        add_definition(plan, "", tried, rows);
        for (const sim_policy_variant *v = plan->config->policy_variants; v; v = v->next)
            add_definition(plan, v->name, tried, rows);
    }
    return rows;
}
