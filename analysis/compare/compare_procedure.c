/* The switch procedures of the compared policies. A procedure that interrupts service adds loss to
 * every reassignment, so a difference between two policies need not be due to their rules.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/compare/compare_private.h"

/* Only a policy that reassigns nodes, or tries to, uses its procedure. The oracle has no value of
 * these metrics. */
static const char *switch_procedure_of(analysis_results *r, const char *ids)
{
    g_autofree char *procedure = analysis_text(r,
        "SELECT p.value FROM metric m JOIN run_param p USING (run_id) WHERE run_id IN (%s)"
        " AND name IN ('moves_per_mn_hour', 'warm_up_moves', 'moves_failed') AND node_id IS NULL"
        " AND m.value > 0 AND key = 'policy.handover' LIMIT 1", ids);
    return g_intern_string(procedure);
}

const char **analysis_switch_procedures(analysis_results *r, const GPtrArray *columns)
{
    g_autofree const char **used = g_new0(const char *, columns->len);
    const char *first = NULL;
    bool differ = false;
    for (guint i = 0; i < columns->len; i++) {
        used[i] = switch_procedure_of(r, columns->pdata[i]);
        first = first ? first : used[i];
        differ |= used[i] && used[i] != first;
    }
    return differ ? g_steal_pointer(&used) : NULL;
}

void analysis_compare_read_procedures(analysis_comparison *c, analysis_results *r)
{
    g_autoptr(GPtrArray) columns = g_ptr_array_new_with_free_func(g_free);
    for (guint p = 0; p < c->n_policies; p++)
        g_ptr_array_add(columns, analysis_compare_ids(c, p));
    c->procedures = analysis_switch_procedures(r, columns);
}

const char *analysis_points_procedures(const GPtrArray *points)
{
    ANALYSIS_EACH(const analysis_point, point, points) {
        const analysis_comparison *c = point->c;
        if (!c->procedures)
            continue;
        g_autoptr(GString) list = g_string_new(NULL);
        for (guint p = 0; p < c->n_policies; p++)
            if (c->procedures[p])
                g_string_append_printf(list, "%s%s under %s", list->len ? ", " : "",
                                       c->procedures[p], analysis_policy_label(c, p));
        return g_intern_string(list->str);
    }
    return NULL;
}
