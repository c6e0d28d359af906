/* See fluid_label.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/results/fluid_label.h"

char *analysis_fluid_label(analysis_results *r, const char *ids)
{
    g_autoptr(sqlite3_stmt) s = analysis_query(r, 0,
        "SELECT replace(group_concat(DISTINCT value), ',', ', '), count(DISTINCT run_id),"
        " (SELECT count(*) FROM run WHERE run_id IN (%s)) FROM run_param"
        " WHERE run_id IN (%s) AND key GLOB 'traffic*.step' AND value <> '0 s'", ids, ids);
    int fluid = s && analysis_row(r, s) ? sqlite3_column_int(s, 1) : 0;
    if (fluid == 0)
        return NULL;
    int all = sqlite3_column_int(s, 2);
    g_autofree char *some = fluid < all ? g_strdup_printf(" in %d of %d runs", fluid, all) : NULL;
    return g_strdup_printf("fluid mode (step %s)%s: results are approximate",
                           analysis_column(s, 0), some ? some : "");
}

void analysis_fluid_label_append(analysis_results *r, const char *ids, GString *text)
{
    g_autofree char *label = analysis_fluid_label(r, ids);
    if (label)
        g_string_append_printf(text, "%s%c%s.", text->len > 0 ? " " : "", g_ascii_toupper(*label),
                               label + 1);
}
