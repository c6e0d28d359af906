/* See start.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/start.h"

#include <math.h>

#include "models/config/demand.h"
#include "models/config/server.h"
#include "models/config/support.h"
#include "models/config/support_conditions.h"

static const mip6_ha_tuning *start_tuning(const model_settings *s)
{
    const model_policy_data *data = s->policy->variant_data;
    return &data->tuning;
}

bool model_start_is_steady(const model_settings *s)
{
    model_support level;
    if (!s->mobile_nodes->steady_start)
        return false;
    g_free(model_obstacle(s, MODEL_STEADY_START, &level));
    return level < MODEL_IGNORED;
}

int64_t model_start_report_lag_ns(const model_settings *s)
{
    return start_tuning(s)->queue_tau_ns + 2 * s->home_agents->ra_min_ns;
}

int64_t model_start_reported_ns(const model_settings *s)
{
    const model_mobile_nodes_config *nodes = s->mobile_nodes;
    return model_settings_start_ns(s) + nodes->start_window_ns + nodes->setup_ns +
           3 * (start_tuning(s)->queue_tau_ns + s->home_agents->ra_min_ns);
}

/* The first time after the start at which an agent joins, fails or returns. */
static int64_t start_first_change_ns(const model_settings *s)
{
    int64_t start_ns = model_settings_start_ns(s), first_ns = INT64_MAX;
    for (uint32_t i = 0; i < s->n_agents; i++)
        if (s->agents[i].own.join_ns > start_ns)
            first_ns = MIN(first_ns, s->agents[i].own.join_ns);
    for (size_t i = 0; i < s->n_failures; i++) {
        const model_failure *f = &s->failures[i];
        if (f->until_ns > start_ns)
            first_ns = MIN(first_ns, f->at_ns > start_ns ? f->at_ns : f->until_ns);
    }
    return first_ns;
}

int64_t model_start_placed_until_ns(const model_settings *s)
{
    int64_t ns = MIN(model_start_reported_ns(s), s->scenario->warm_up_ns);
    return MIN(ns, start_first_change_ns(s));
}

/* ---- a rushed start ---------------------------------------------------------------------- */

/* Does the policy send all sessions between two load reports to the same agents? A policy that
 * assigns no sessions cannot, even if it is from a file. */
static bool start_herds(const model_settings *s)
{
    return s->policy_class->policy->first_bu &&
           model_herding_of(s) >= (s->sites ? MODEL_HERDS_WITH_SITES : MODEL_HERDS);
}

/* The highest demand, in multiples of the capacity of the smallest agent; 0 if unknown. */
static double start_relative_demand(const model_settings *s)
{
    model_demands *demands = model_demands_new(s);
    model_demand least, most;
    bool is_known = demands && model_demand_range(demands, &least, &most);
    model_demands_free(demands);
    if (!is_known)
        return 0;
    double all_bps = 0, smallest_bps = INFINITY;
    for (uint32_t i = 0; i < s->n_agents; i++) {
        if (!model_agent_in_service(&s->agents[i], most.at_ns))
            continue;
        double bps = (double)model_settings_server(s, &s->agents[i].own).capacity_bps;
        all_bps += bps;
        smallest_bps = fmin(smallest_bps, bps);
    }
    return all_bps > 0 && smallest_bps > 0 ? most.load * all_bps / smallest_bps : 0;
}

/* During the lag of the reports an agent gets lag / window of the demand too much. That excess ends
 * at the rate at which sessions do, so it lasts for about the square of `ramp_ns` over the window.
 * If sessions never end, only reassignments can remove it. */
bool model_start_is_rushed(const model_settings *s)
{
    static const double HARMLESS_EXCESS = 0.1;      /* of the smallest agent's capacity */
    const model_mobile_nodes_config *nodes = s->mobile_nodes;
    const bool is_permanent = nodes->session_ns == 0;
    const double length_ns = (double)(is_permanent ? MODEL_PERMANENT_NS : nodes->session_ns);
    const double window_ns = (double)nodes->start_window_ns;
    const double warm_up_ns = (double)s->scenario->warm_up_ns;
    /* The nodes of a trace enter when the trace says so. */
    if (nodes->steady_start || s->n_agents < 2 || model_has_trace(s) ||
        (!is_permanent && warm_up_ns >= length_ns) || !start_herds(s))
        return false;
    const double excess_ns = (double)model_start_report_lag_ns(s) * start_relative_demand(s);
    if (is_permanent && !s->policy_class->policy->look)
        return excess_ns > HARMLESS_EXCESS * window_ns;
    const double ramp_ns = sqrt(length_ns * excess_ns);
    return warm_up_ns < fmin(length_ns, fmax(ramp_ns, ramp_ns * ramp_ns / window_ns / 2));
}
