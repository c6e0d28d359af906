/* The switch procedures of the compared policies. A procedure that interrupts service adds loss to
 * every reassignment, so a difference between two policies need not be due to their rules.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/compare/compare_private.h"

/* Only a policy that reassigns nodes, or tries to, uses its procedure. The oracle has no value of
 * these metrics. */
static bool uses_switch_procedure(const analysis_comparison *c, guint policy)
{
    static const char *const counts[] = {"moves_per_mn_hour", "warm_up_moves", "moves_failed"};
    for (size_t i = 0; i < G_N_ELEMENTS(counts); i++)
        if (analysis_compare_mean(&(analysis_compare_side){c, policy}, counts[i]) > 0)
            return true;
    return false;
}

void analysis_compare_read_procedures(analysis_comparison *c, analysis_results *r)
{
    const analysis_pairing *pair = g_ptr_array_index(c->pairs, 0);
    g_autofree const char **used = g_new0(const char *, c->n_policies);
    const char *first = NULL;
    bool differ = false;
    for (guint p = 0; p < c->n_policies; p++) {
        g_autofree char *procedure = uses_switch_procedure(c, p)
            ? analysis_recorded(r, pair->run_ids[p], "policy.handover") : NULL;
        used[p] = g_intern_string(procedure);
        first = first ? first : used[p];
        differ |= used[p] && used[p] != first;
    }
    c->procedures = differ ? g_steal_pointer(&used) : NULL;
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
