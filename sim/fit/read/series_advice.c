/* See series_advice.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/read/series_advice.h"

#include "analysis/base/each.h"
#include "analysis/base/format.h"
#include "sim/fit/read/sessions.h"
#include "sim/fit/read/texts.h"
#include "sim/fit/read/titles.h"

GPtrArray *sim_series_columns(const GPtrArray *series)
{
    g_autoptr(GHashTable) seen = g_hash_table_new(NULL, NULL);
    GPtrArray *columns = g_ptr_array_new();
    gint likely = 0;
    ANALYSIS_EACH(const sim_throughput, one, series)
        if (g_hash_table_add(seen, (gpointer)one->column))
            g_ptr_array_insert(columns, sim_title_suggests_traffic(one->column) ? likely++ : -1,
                               (gpointer)one->column);
    return columns;
}

const char *sim_series_list(const GPtrArray *series)
{
    enum { MOST = 24 };
    g_autoptr(GPtrArray) names = sim_series_columns(series);
    if (names->len == 1) {
        g_ptr_array_set_size(names, 0);
        ANALYSIS_EACH(const sim_throughput, one, series)
            g_ptr_array_add(names, one->name);
    }
    g_autoptr(GString) out = g_string_new(NULL);
    for (guint i = 0; i < MIN(names->len, MOST); i++)
        g_string_append_printf(out, "%s`%s`", i > 0 ? ", " : "",
                               sim_fit_title_text(names->pdata[i], 60));
    if (names->len > MOST)
        g_string_append_printf(out, " and %u more", names->len - MOST);
    return g_intern_string(out->str);
}

const char *sim_series_unit_advice(double step_s)
{
    return analysis_print(".\n  If the values are rates, add --unit bit/s, or Mbit/s, B/s and so "
                          "on.\n  If each is the volume of its %s, or they are counters, add "
                          "--unit B, or MB, bit and so on",
                          step_s > 0 ? sim_fit_time_text(step_s) : "interval");
}

const char *sim_series_kind_advice(const sim_throughputs *all, guint n)
{
    return all->kind != SIM_SERIES_BY_TITLE || n <= SIM_MOST_GATEWAYS ? ""
        : ".\n  Say what each series measures, with --series gateways, --series sites "
          "or, for tunnels or users, --series sessions";
}

const char *sim_series_early_advice(const sim_throughputs *all, bool are_in_doubt)
{
    g_autoptr(GPtrArray) numeric = g_ptr_array_new();
    bool has_unit = false, lacks_unit = false, is_chosen = true;
    ANALYSIS_EACH(sim_throughput, series, all->all) {
        if (series->is_skipped || !series->has_values)
            continue;
        g_ptr_array_add(numeric, series);
        has_unit |= series->origin != SIM_UNIT_FROM_NOWHERE;
        lacks_unit |= series->origin == SIM_UNIT_FROM_NOWHERE &&
                      sim_title_suggests_traffic(series->column);
        is_chosen &= series->is_selected || sim_series_is_chosen(series);
    }
    if (numeric->len == 0 || (has_unit && !are_in_doubt))
        return "";
    g_autoptr(GPtrArray) columns = sim_series_columns(numeric);
    const char *choice = is_chosen || columns->len == 1 ? ""
        : analysis_print(".\n  If only some of %s are traffic, add --column rate=TITLE for each "
                         "of those", sim_series_list(numeric));
    return has_unit && !lacks_unit ? choice
        : analysis_print("%s.\n  %s%s", choice,
                         has_unit ? "Some columns have no unit" : "The unit is unknown, too",
                         sim_series_unit_advice(all->step_s));
}
