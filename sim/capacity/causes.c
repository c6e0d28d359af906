/* See causes.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/causes.h"

#include <math.h>
#include <string.h>

#include "sim/capacity/judge.h"
#include "sim/capacity/ranking.h"
#include "sim/capacity/values.h"

/* Does this loss remain however much capacity the agents and links have? */
static bool is_inherent(analysis_reason reason)
{
    analysis_occasion occasion = analysis_reasons[reason].occasion;
    return (occasion != ANALYSIS_OVERLOAD && occasion != ANALYSIS_OTHERWISE) ||
           reason == ANALYSIS_REASON_LEFT || reason == ANALYSIS_REASON_RADIO ||
           reason == ANALYSIS_REASON_SCRIPT;
}

/* Format a share in percent, rounded up to two digits. */
static char *limit_text(double share)
{
    double percent = 100 * share, step = pow(10, floor(log10(percent)) - 1);
    return g_strdup_printf("%.6g %%", ceil(percent / step) * step);
}

/* A requirement on loss that also allows `besides`. */
static analysis_requirement *relaxed_limit_of(const analysis_requirement *r, double besides)
{
    g_autofree char *limit = limit_text(fmin(r->value + besides, 1));
    g_autofree char *text = g_strdup_printf("%s%s%s%s%s", r->policy ? r->policy : "",
                                            r->policy ? ":" : "", r->metric, r->op, limit);
    return analysis_requirement_parse(text, NULL);
}

/* Limits that allow the inherent loss as well. NULL if the other loss alone is too much, or if so
 * much would be allowed that the requirement means nothing. */
static GPtrArray *relaxed_limits(const capacity_policy *p, const capacity_losses *losses)
{
    static const double MOST = 0.25;
    double inherent = 0;
    for (int i = 0; i < ANALYSIS_N_REASONS; i++)
        inherent += is_inherent((analysis_reason)i) ? losses->by[i] : 0;
    g_autoptr(GPtrArray) limits =
        g_ptr_array_new_with_free_func((GDestroyNotify)analysis_requirement_free);
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements) {
        if (!capacity_is_limit_on(r, "loss_ratio"))
            continue;
        if (inherent > MOST || !analysis_requirement_allows(r, fmax(losses->lost - inherent, 0)))
            return NULL;
        g_ptr_array_add(limits, relaxed_limit_of(r, inherent));
    }
    return limits->len > 0 ? g_steal_pointer(&limits) : NULL;
}

/* The site whose link dropped most packets, or NULL; g_free. The links are named
 * "backhaul-SITE-up" and "backhaul-SITE-down". */
static char *narrowest_site(analysis_results *recorded, int64_t run_id)
{
    g_autofree char *link = analysis_text(recorded,
        "SELECT name FROM node_loss JOIN node USING (run_id, node_id) WHERE run_id = %"
        G_GINT64_FORMAT " AND kind = 'backhaul' GROUP BY name ORDER BY sum(packets) DESC", run_id);
    const char *first = link ? strchr(link, '-') : NULL, *last = link ? strrchr(link, '-') : NULL;
    return first != last ? g_strndup(first + 1, (gsize)(last - first - 1)) : NULL;
}

bool capacity_explain(capacity_policy *p, analysis_results *recorded, int64_t run_id,
                      GError **error)
{
    const capacity_try *t = capacity_nearest(p);
    const double warm_up_s = analysis_warm_up_s(recorded, run_id);
    int64_t packets[ANALYSIS_N_REASONS], all = 0;
    if (!analysis_explain_reasons(recorded, run_id, warm_up_s, INFINITY, packets, NULL, error))
        return false;
    for (int i = 0; i < ANALYSIS_N_REASONS; i++)
        all += packets[i];
    capacity_losses *losses = g_new0(capacity_losses, 1);
    losses->index = t->index;
    losses->lost = capacity_mean(t, "loss_ratio");
    for (int i = 0; i < ANALYSIS_N_REASONS; i++) {
        if (packets[i] == 0)
            continue;
        losses->by[i] = losses->lost * (double)packets[i] / (double)all;
        losses->advice[i] = analysis_advice(recorded, run_id, ANALYSIS_ALL_NODES,
                                            (analysis_reason)i);
    }
    losses->site = narrowest_site(recorded, run_id);
    losses->requirements = capacity_only_loses(p, t) ? relaxed_limits(p, losses) : NULL;
    capacity_forget_losses(p);
    p->losses = losses;
    capacity_judge(p);
    return true;
}

double capacity_lost_on(const capacity_losses *losses, analysis_occasion occasion)
{
    double lost = 0;
    for (int i = 0; i < ANALYSIS_N_REASONS; i++)
        lost += analysis_reasons[i].occasion == occasion ? losses->by[i] : 0;
    return lost;
}

analysis_reason capacity_main_reason(const capacity_losses *losses)
{
    int most = 0;
    double lost = 0;
    for (int i = 0; i < ANALYSIS_N_REASONS; i++) {
        const bool queued = analysis_reasons[i].occasion == ANALYSIS_OVERLOAD;
        const double own = queued ? capacity_lost_on(losses, ANALYSIS_OVERLOAD) : losses->by[i];
        if (own > lost || (own == lost && losses->by[i] > losses->by[most])) {
            most = i;
            lost = own;
        }
    }
    return (analysis_reason)most;
}
