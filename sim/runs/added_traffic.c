/* See added_traffic.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/runs/added_traffic.h"

#include <math.h>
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

/* Returns "; did you mean `video`?" for [traffic vidoe], or "". */
static const char *traffic_name_hint(const sim_config *config, const sim_section *added)
{
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    const sim_section *other;
    for (size_t i = 0; (other = sim_config_instance(config, "traffic", i)); i++)
        if (other != added && *other->name)
            g_ptr_array_add(names, (gpointer)other->name);
    return *added->name && names->len > 0 ? sim_nearest_hint(added->name, names) : "";
}

static void note_traffic(sim_config *config, const sim_section *traffic, const char *id)
{
    g_autofree char *place = sim_lines_place(traffic->file, traffic->line);
    g_autofree char *section = g_strdup_printf("%s: [traffic%s%s]", place,
                                               *traffic->name ? " " : "", traffic->name);
    sim_notes_add_detailed(sim_scenario_notes(config), id, section, NAN,
                           traffic_name_hint(config, traffic));
}

static const char *first_given_key(const sim_section *section)
{
    for (size_t i = 0; i < sim_section_n_keys(section); i++)
        if (section->files[i])
            return sim_section_key(section, i)->name;
    return "KEY";
}

static void refuse_added_traffic(const sim_config *config, const sim_section *added,
                                 GPtrArray *errors)
{
    const char *hint = traffic_name_hint(config, added);
    sim_lines_error(errors, SIM_ERROR_BAD, added->file, 0,
                    "adds a new section [traffic%s%s]%s%s To change the existing sections, write "
                    "`traffic *.%s`; to add traffic, give the new section a `load`, `rate` or "
                    "`node-rate`", *added->name ? " " : "", added->name, hint,
                    g_str_has_suffix(hint, "?") ? "" : ".", first_given_key(added));
}

bool sim_added_traffic_check(sim_config *config, GPtrArray *errors)
{
    const guint errors_before = errors->len;
    const sim_section *traffic;
    for (size_t i = 0; (traffic = sim_config_instance(config, "traffic", i)); i++) {
        const bool has_rate = given_rate_key(traffic) != NULL;
        const bool by_override = is_added_by_override(config, traffic);
        const bool is_probe = ((const model_traffic_settings *)traffic->base)->probe;
        if (by_override && !has_rate)
            refuse_added_traffic(config, traffic, errors);
        else if (by_override || (!has_rate && is_added_by_file(config, traffic)))
            note_traffic(config, traffic, "added-traffic");
        else if (is_probe && !has_rate && sim_config_instance(config, "traffic", 1))
            note_traffic(config, traffic, "probe-without-rate");
    }
    return errors->len == errors_before;
}
