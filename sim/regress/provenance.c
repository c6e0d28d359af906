/* See provenance.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/regress/provenance.h"

#include <string.h>

#include "models/config/groups.h"
#include "sim/engine/file.h"
#include "sim/scenario/value.h"

#define OF_POLICY "policy."

/* path: "section.key". Paths of files depend on the directory, so `value` must not be one. */
static bool affects_runs(const char *path, const char *value)
{
    static const char *const others[] = {"scenario.name", "scenario.fuse", "scenario.replications",
                                         "record.pcap", NULL};
    return !g_str_has_prefix(path, "live.") && !g_strv_contains(others, path) && *value != '/';
}

static bool is_given_policy_key(const sim_plan *plan, const char *name)
{
    const sim_section *policy = sim_config_section(plan->config, "policy");
    for (size_t i = 0; i < sim_section_n_keys(policy); i++)
        if (strcmp(sim_section_key(policy, i)->name, name) == 0)
            return policy->files[i] != NULL;
    return false;
}

static const char *policy_settings_of(const sim_plan *plan, bool with_defaults)
{
    g_autoptr(GString) settings = g_string_new(NULL);
    for (char **p = (char **)plan->params->pdata; *p; p += 2) {
        if (!g_str_has_prefix(p[0], OF_POLICY) || !affects_runs(p[0], p[1]))
            continue;
        const char *name = p[0] + strlen(OF_POLICY);
        if (with_defaults || is_given_policy_key(plan, name))
            g_string_append_printf(settings, "%s%s=%s", settings->len ? "; " : "", name, p[1]);
    }
    return g_intern_string(settings->str);
}

/* This is only for comparison with old baselines, which have no scenario_sha256. It includes the
 * defaults of traffic and mobility models, so a new key of such a model changes it. */
static const char *former_hash_of(const sim_plan *plan)
{
    size_t n;
    const sim_group *const *groups = model_groups(&n);
    g_autoptr(GChecksum) hash = g_checksum_new(G_CHECKSUM_SHA256);
    for (char **p = (char **)plan->params->pdata; *p; p += 2) {
        const char *usual = sim_scenario_default_of(groups, n, p[0]);
        if (g_str_has_prefix(p[0], OF_POLICY) || !affects_runs(p[0], p[1]) ||
            g_strcmp0(usual, p[1]) == 0 || (usual && *usual == '='))
            continue;
        g_checksum_update(hash, (const guchar *)p[0], -1);
        g_checksum_update(hash, (const guchar *)p[1], -1);
    }
    return g_intern_string(g_checksum_get_string(hash));
}

static int by_line_text(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* The lines are sorted first, so that the order of a scenario's sections does not matter. */
static const char *hash_of_lines(GPtrArray *lines)
{
    g_autoptr(GChecksum) hash = g_checksum_new(G_CHECKSUM_SHA256);
    g_ptr_array_sort(lines, by_line_text);
    ANALYSIS_EACH(const char, line, lines)
        g_checksum_update(hash, (const guchar *)line, -1);
    return g_intern_string(g_checksum_get_string(hash));
}

/* Append a line to `given` for each key that the scenario sets outside [policy], and one to `files`
 * for each file that the section names. */
static bool add_section_inputs(const sim_section *s, GPtrArray *given, GPtrArray *files,
                               GError **error)
{
    if (s->variant && s->variant->contents)
        g_ptr_array_add(files, g_strdup_printf("%s = %s\n", s->group->name, s->variant->contents));
    if (*s->name)
        g_ptr_array_add(given, g_strdup_printf("[%s %s]\n", s->group->name, s->name));
    for (size_t i = 0; i < sim_section_n_keys(s); i++) {
        const sim_key *key = sim_section_key(s, i);
        if (!s->files[i] && key->kind != SIM_KEY_PATH)
            continue;
        g_autofree char *path = g_strjoin(".", s->group->name, key->name, NULL);
        g_autofree char *value = sim_value_print(key, sim_section_value(s, i));
        if (key->kind == SIM_KEY_PATH && *value && affects_runs(path, "")) {
            g_autofree char *hash = sim_file_hash(*(const char *const *)sim_section_value(s, i),
                                                  error);
            if (!hash)
                return false;
            g_ptr_array_add(files, g_strdup_printf("%s %s = %s\n", s->name, path, hash));
        } else if (s->files[i] && !g_str_has_prefix(path, OF_POLICY) && affects_runs(path, value)) {
            g_ptr_array_add(given, g_strdup_printf("%s %s = %s\n", s->name, path, value));
        }
    }
    return true;
}

bool sim_provenance_note(const sim_plan *plan, analysis_baseline_policy *to, GError **error)
{
    g_autoptr(GPtrArray) given = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GPtrArray) files = g_ptr_array_new_with_free_func(g_free);
    for (size_t i = 0; i < plan->config->n_sections; i++)
        if (!add_section_inputs(&plan->config->sections[i], given, files, error))
            return false;
    to->settings = policy_settings_of(plan, true);
    to->given_settings = policy_settings_of(plan, false);
    to->scenario_sha256 = hash_of_lines(given);
    to->files_sha256 = files->len > 0 ? hash_of_lines(files) : "";
    to->given_sha256 = former_hash_of(plan);
    return true;
}
