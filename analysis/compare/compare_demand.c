/* The offered traffic and the capacity in the heading of a comparison.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/compare/compare_private.h"
#include "analysis/results/run_values.h"

/* The lowest and the highest mean of any policy; NAN if there is none. */
typedef struct policy_range {
    double least, most;
} policy_range;

static void widen_policy_range(policy_range *range, double value)
{
    range->least = fmin(range->least, value);
    range->most = fmax(range->most, value);
}

/* Paired runs have the same demand, but a policy that loses packets on their way offers its agents
 * less. A small difference is not worth a range. */
static const char *policy_range_text(const policy_range *range, analysis_unit unit)
{
    const analysis_rounding s = analysis_rounding_for(unit, range->most);
    g_autofree char *least = analysis_rounded_like(range->least / s.by, range->most / s.by);
    g_autofree char *most = analysis_rounded_like(range->most / s.by, range->most / s.by);
    return range->least < (1 - ANALYSIS_TRIFLE_PERCENT / 100.0) * range->most
        ? analysis_print("%s to %s%s", least, most, s.unit) : analysis_print("%s%s", most, s.unit);
}

/* The sum of a metric over the agents, on average over a policy's runs. *n_known gets the number of
 * agents that have a value. */
static double mean_total_of_agents(analysis_results *r, const char *ids, const GPtrArray *agents,
                                   const char *metric, guint *n_known)
{
    const analysis_runs runs = {.ids = (char *)ids};
    double total = 0;
    *n_known = 0;
    ANALYSIS_EACH(const char, agent, agents) {
        const analysis_sample sample = analysis_agent_metric(r, &runs, agent, metric);
        total += sample.n > 0 ? sample.mean : 0;
        *n_known += sample.n > 0;
    }
    return *n_known > 0 ? total : NAN;
}

/* An agent's traffic is a mean over its time in service, so the sum over agents that replace each
 * other would count the same traffic twice. */
static bool has_absent_agents(const analysis_comparison *c, analysis_results *r)
{
    g_autofree char *ids = analysis_compare_ids(c, G_MAXUINT);
    return analysis_any(r, "SELECT 1 FROM failure WHERE run_id IN (%s)", ids) ||
           analysis_any(r, "SELECT 1 FROM run_param WHERE run_id IN (%s)"
                           " AND key GLOB 'home-agent *.join' AND value <> '0 s'", ids);
}

const char *analysis_compare_demand(const analysis_comparison *c, analysis_results *r)
{
    policy_range traffic = {NAN, NAN}, load = {NAN, NAN}, capacity = {NAN, NAN};
    bool has_capacity = true;
    for (guint policy = 0; policy < c->n_policies; policy++) {
        g_autofree char *ids = analysis_compare_ids(c, policy);
        const analysis_pairing *first = c->pairs->pdata[0];
        g_autoptr(GPtrArray) agents = analysis_agents(
            r, analysis_print("%" G_GINT64_FORMAT, first->run_ids[policy]));
        guint n;
        widen_policy_range(&traffic, mean_total_of_agents(r, ids, agents, "load_bps", &n));
        widen_policy_range(&capacity, mean_total_of_agents(r, ids, agents, "capacity_bps", &n));
        has_capacity = has_capacity && n > 0 && n == agents->len;
        widen_policy_range(&load, analysis_compare_mean(&(analysis_compare_side){c, policy},
                                                        "mean_load"));
    }
    const bool as_load = has_absent_agents(c, r);
    g_autoptr(GString) text = g_string_new(NULL);
    if (as_load && !isnan(load.most))
        g_string_printf(text, "offered load %s at the agents in service",
                        policy_range_text(&load, ANALYSIS_SHARE));
    else if (!as_load && !isnan(traffic.most))
        g_string_printf(text, "offered traffic %s at the agents",
                        policy_range_text(&traffic, ANALYSIS_RATE));
    if (has_capacity)
        g_string_append_printf(text, "%stotal capacity %s", text->len > 0 ? ", " : "",
                               policy_range_text(&capacity, ANALYSIS_RATE));
    return text->len > 0 ? g_intern_string(text->str) : NULL;
}
