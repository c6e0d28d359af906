/* See trace_load.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/runs/trace_load.h"

#include "analysis/base/format.h"
#include "models/mobility/mobility.h"
#include "sim/common/notes.h"
#include "sim/runs/batch.h"
#include "sim/units/quantity.h"

/* The traffic of a section in bit/s, or 0 if the scenario gives it per node. */
static int64_t total_bps_of(const model_settings *s, const sim_section *traffic)
{
    return model_settings_traffic_bps(s, traffic, 0);
}

/* Appends the node-rate that gives each requested total of one [traffic] section, unless it has no
 * total. `points` holds model_settings. */
static void add_node_rates(const GPtrArray *points, size_t section, double senders, GString *advice)
{
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autoptr(GString) rates = g_string_new(NULL);
    const char *name = NULL;
    ANALYSIS_EACH(const model_settings, s, points) {
        const sim_section *traffic = model_settings_traffic(s, section);
        const model_traffic_settings *t = traffic ? traffic->base : NULL;
        if (!t || !g_hash_table_add(seen, g_strdup_printf("%" G_GINT64_FORMAT " %" G_GINT64_FORMAT,
                                                          t->load_ppm, t->rate_bps)))
            continue;
        const int64_t bps = total_bps_of(s, traffic);
        if (bps == 0)       /* A node-rate of 0 would not replace the scenario's own load. */
            continue;
        name = traffic->name;
        g_string_append_printf(rates, "%s%s", rates->len ? ", " : "",
                               sim_rate_text((double)bps / senders));
    }
    if (name)
        g_string_append_printf(advice, "%straffic%s%s.node-rate = %s", advice->len ? " and " : "",
                               *name ? " " : "", name, rates->str);
}

/* The advice gives the requested traffic when the most nodes are present. Returns whether there was
 * a warning. */
static bool warn_of_absent_nodes(const model_settings *s, const model_demands *d,
                                 const GPtrArray *points)
{
    static const double near_enough = 0.9;
    const double present = model_demand_most_present(d);
    if (present >= near_enough)
        return false;
    g_autoptr(GString) advice = g_string_new(NULL);
    const sim_section *traffic;
    for (size_t i = 0; (traffic = model_settings_traffic(s, i)); i++) {
        const double senders = present * model_demand_senders(d, traffic->base);
        if (senders > 0)
            add_node_rates(points, i, senders, advice);
    }
    if (advice->len > 0)
        sim_cli_tell_note("trace-lowers-load", advice->str, present);
    return advice->len > 0;
}

void sim_trace_load_tell(const model_settings *settings, const model_demands *demands)
{
    g_autoptr(GPtrArray) points = g_ptr_array_new();
    g_ptr_array_add(points, (gpointer)settings);
    warn_of_absent_nodes(settings, demands, points);
}

/* The values that decide which nodes of a trace are present; g_free. */
static char *presence_settings_of(const sim_plan *plan)
{
    GString *values = g_string_new(NULL);
    for (char **param = (char **)plan->params->pdata; *param; param += 2)
        if (g_str_has_prefix(*param, "mobility.") || g_str_equal(*param, "scenario.duration") ||
            g_str_equal(*param, "scenario.warm-up") || g_str_equal(*param, "mobile-nodes.count"))
            g_string_append_printf(values, "%s\n", param[1]);
    return g_string_free(values, FALSE);
}

/* Only the nodes of a trace have names of their own. */
static bool follows_trace(const sim_plan *plan)
{
    const model_mobility_class *cls = sim_config_section(plan->config, "mobility")->variant->impl;
    return cls->name != NULL;
}

void sim_trace_load_tell_plans(const GPtrArray *plans)
{
    g_autoptr(GPtrArray) points =
        g_ptr_array_new_with_free_func((GDestroyNotify)model_settings_free);
    /* Reading a trace is slow, so points with the same nodes are examined once. */
    g_autoptr(GPtrArray) examined = g_ptr_array_new();
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    ANALYSIS_EACH(const sim_plan, plan, plans) {
        model_settings *s = follows_trace(plan) ? model_settings_new(plan->config, NULL) : NULL;
        if (!s)
            continue;
        g_ptr_array_add(points, s);
        if (g_hash_table_add(seen, presence_settings_of(plan)))
            g_ptr_array_add(examined, s);
    }
    ANALYSIS_EACH(const model_settings, s, examined) {
        model_demands *d = model_demands_new(s);
        const bool has_warned = d && warn_of_absent_nodes(s, d, points);
        model_demands_free(d);
        if (has_warned)
            return;
    }
}
