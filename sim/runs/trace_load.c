/* See trace_load.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/runs/trace_load.h"

#include "analysis/base/format.h"
#include "sim/common/notes.h"
#include "sim/runs/batch.h"
#include "sim/units/quantity.h"

/* The node-rate that gives a section's total when the most nodes are present. NULL if the total is
 * 0, since a node-rate of 0 would not replace the scenario's own load. */
static const char *advised_node_rate(const model_settings *s, const sim_section *traffic,
                                     const model_demands *d)
{
    /* Traffic that the scenario gives per node is 0 without nodes. */
    const int64_t total_bps = model_settings_traffic_bps(s, traffic, 0);
    const double senders = model_demand_most_present(d) * model_demand_senders(d, traffic->base);
    return total_bps > 0 && senders > 0 ? sim_rate_text((double)total_bps / senders) : NULL;
}

/* Appends a node-rate for each `load` or `rate` that one [traffic] section has at these points
 * (model_settings). Returns false if the right node-rate also depends on another swept key. */
static bool add_node_rates(const GPtrArray *points, size_t section, const model_demands *d,
                           GString *advice)
{
    g_autoptr(GHashTable) rates = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    bool suits_all = true;
    ANALYSIS_EACH(const model_settings, s, points) {
        const sim_section *traffic = model_settings_traffic(s, section);
        const char *rate = traffic ? advised_node_rate(s, traffic, d) : NULL;
        if (!rate)
            continue;
        const model_traffic_settings *t = traffic->base;
        g_autofree char *total =
            g_strdup_printf("%" G_GINT64_FORMAT " %" G_GINT64_FORMAT, t->load_ppm, t->rate_bps);
        const char *earlier = g_hash_table_lookup(rates, total);
        if (earlier) {
            suits_all = suits_all && g_str_equal(earlier, rate);
            continue;
        }
        if (g_hash_table_size(rates) > 0)
            g_string_append_printf(advice, ", %s", rate);
        else
            g_string_append_printf(advice, "%straffic%s%s.node-rate = %s",
                                   advice->len ? " and " : "", *traffic->name ? " " : "",
                                   traffic->name, rate);
        g_hash_table_insert(rates, g_steal_pointer(&total), (gpointer)rate);
    }
    return suits_all;
}

/* Returns whether there was a warning. */
static bool warn_of_absent_nodes(const model_settings *s, const model_demands *d,
                                 const GPtrArray *points)
{
    static const double near_enough = 0.9;
    const double present = model_demand_most_present(d);
    if (present >= near_enough)
        return false;
    g_autoptr(GString) advice = g_string_new(NULL);
    bool suits_all = true;
    for (size_t i = 0; model_settings_traffic(s, i); i++)
        suits_all &= add_node_rates(points, i, d, advice);
    if (!suits_all)
        g_string_append(advice, " (for the first value of each other swept key)");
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

void sim_trace_load_tell_plans(const GPtrArray *plans)
{
    g_autoptr(GPtrArray) points =
        g_ptr_array_new_with_free_func((GDestroyNotify)model_settings_free);
    /* Reading a trace is slow, so points with the same nodes are examined once. */
    g_autoptr(GPtrArray) examined = g_ptr_array_new();
    g_autoptr(GHashTable) seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    ANALYSIS_EACH(const sim_plan, plan, plans) {
        model_settings *s =
            model_follows_trace(plan->config) ? model_settings_new(plan->config, NULL) : NULL;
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
