/* See added_traffic.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/runs/added_traffic.h"

#include <string.h>

#include "models/config/config.h"
#include "sim/engine/nearest.h"
#include "sim/scenario/lines.h"

/* The key that gives the section's rate, or NULL. These keys are `load` and its alternatives. */
static const char *given_rate_key(const sim_section *traffic)
{
    const sim_key *load = sim_key_find(traffic->group->keys, traffic->group->n_keys, "load");
    for (size_t i = 0; i < sim_section_n_keys(traffic); i++) {
        const char *name = sim_section_key(traffic, i)->name;
        if (traffic->files[i] && g_strv_contains(load->instead, name))
            return name;
    }
    return NULL;
}

static bool has_traffic_in_files(const sim_config *config)
{
    const sim_section *traffic;
    for (size_t i = 0; (traffic = sim_config_instance(config, "traffic", i)); i++)
        if (traffic->line > 0)
            return true;
    return false;
}

/* If no file has a [traffic] section, a plain one from an override stands for the default section,
 * and so does a single named one. */
static bool is_added_by_override(const sim_config *config, const sim_section *traffic)
{
    if (traffic->line > 0 || !traffic->file)
        return false;
    return has_traffic_in_files(config) ||
           (*traffic->name && sim_config_instance(config, "traffic", 1));
}

bool sim_traffic_is_added(const sim_config *config, const char *name)
{
    const sim_section *traffic;
    for (size_t i = 0; (traffic = sim_config_instance(config, "traffic", i)); i++)
        if (strcmp(traffic->name, name) == 0)
            return is_added_by_override(config, traffic);
    return false;
}

/* Does a file add this section to the traffic of a file that it includes? */
static bool is_added_by_file(const sim_config *config, const sim_section *traffic)
{
    const sim_section *other;
    if (traffic->line == 0 || strcmp(traffic->file, traffic->top) != 0)
        return false;
    for (size_t i = 0; (other = sim_config_instance(config, "traffic", i)); i++)
        if (other->line > 0 && strcmp(other->file, other->top) != 0)
            return true;
    return false;
}

/* "adds a new section [traffic vidoe]; did you mean `video`?" Free with g_free. */
static char *addition_text(const sim_config *config, const sim_section *added)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    const sim_section *other;
    for (size_t i = 0; (other = sim_config_instance(config, "traffic", i)); i++)
        if (other != added && *other->name)
            g_ptr_array_add(names, (gpointer)other->name);
    const char *hint = *added->name && names->len > 0 ? sim_nearest_hint(added->name, names) : "";
    return g_strdup_printf("adds a new section [traffic%s%s]%s%s", *added->name ? " " : "",
                           added->name, hint, g_str_has_suffix(hint, "?") ? "" : ".");
}

static const char *first_given_key(const sim_section *section)
{
    for (size_t i = 0; i < sim_section_n_keys(section); i++)
        if (section->files[i])
            return sim_section_key(section, i)->name;
    return "KEY";
}

/* A probe should add little load, but has the same default as any other traffic. */
static void warn_of_heavy_probe(sim_config *config, const sim_section *traffic)
{
    const model_traffic_settings *settings = traffic->base;
    if (!settings->probe || given_rate_key(traffic) || !sim_config_instance(config, "traffic", 1))
        return;
    g_autofree char *note = g_strdup_printf(
        SIM_WARNING "%s:%d the probe has no rate, so its default load comes on top of the other "
        "traffic. Give it a low `node-rate`, such as 8 kbit/s", traffic->file, traffic->line);
    sim_scenario_note(config, note);
}

bool sim_added_traffic_check(sim_config *config, GPtrArray *errors)
{
    const guint errors_before = errors->len;
    const sim_section *traffic;
    for (size_t i = 0; (traffic = sim_config_instance(config, "traffic", i)); i++) {
        const char *rate_key = given_rate_key(traffic);
        const bool by_override = is_added_by_override(config, traffic);
        if (!by_override && (rate_key || !is_added_by_file(config, traffic))) {
            warn_of_heavy_probe(config, traffic);
            continue;
        }
        g_autofree char *adds = addition_text(config, traffic);
        g_autofree char *note = NULL;
        if (rate_key)
            note = g_strdup_printf(SIM_WARNING "%s %s Its `%s` comes on top of the scenario's "
                                   "other traffic", traffic->file, adds, rate_key);
        else if (by_override)
            sim_lines_error(errors, SIM_ERROR_BAD, traffic->file, 0,
                            "%s To change the existing sections, write `traffic *.%s`; to add "
                            "traffic, give the new section a `load`, `rate` or `node-rate`", adds,
                            first_given_key(traffic));
        else
            note = g_strdup_printf(SIM_WARNING "%s:%d %s It has no rate, so its default load comes "
                                   "on top of the included traffic. To change the included "
                                   "sections, write [traffic *]",
                                   traffic->file, traffic->line, adds);
        if (note)
            sim_scenario_note(config, note);
    }
    return errors->len == errors_before;
}
