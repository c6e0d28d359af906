/* See effort.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/common/effort.h"

#include <math.h>

#include "analysis/base/format.h"
#include "models/config/demand.h"
#include "models/mobility/mobility.h"
#include "models/traffic/traffic.h"

/* Measured costs, in seconds. */
static const double PACKET_S = 0.45e-6;         /* an application packet, with few nodes */
static const double FLUID_STEP_S = 0.8e-6;      /* a flow and step of fluid mode, with few nodes */
static const double REGISTRATION_S = 12e-6, REFRESH_S = 3e-6;
static const double REPORT_S = 0.5e-6;          /* an agent receives the load report of another */
static const double AGENT_SECOND_S = 1.5e-6;    /* timers and samples of an agent */

/* Packets cost more once the nodes no longer fit into the processor's caches. */
static double cache_factor(double nodes)
{
    return 1 + 0.55 * log10(fmax(nodes / 300, 1));
}

/* The next two return the processor time for a simulated second. */

static double traffic_cost(const model_settings *s, const model_demands *d, int64_t at_ns)
{
    const sim_section *section;
    const double scale = (double)s->mobile_nodes->scale;
    double cost = 0;
    for (size_t i = 0; (section = model_settings_traffic(s, i)); i++) {
        const model_traffic_settings *t = section->base;
        const model_traffic_class *cls = section->variant->impl;
        const double flows =
            model_demand_senders(d, t) / scale * (t->direction == MODEL_DIRECTION_BOTH ? 2 : 1);
        const double acknowledged = cls->object ? 1.5 : 1;
        const double packets = model_demand_packets(d, section, at_ns) * acknowledged * PACKET_S;
        cost += t->step_ns > 0 ? fmin(packets, flows * FLUID_STEP_S * 1e9 / (double)t->step_ns)
                               : packets;
    }
    return cost * cache_factor(model_demand_nodes(d) / scale);
}

static double signalling_cost(const model_settings *s, double nodes)
{
    const model_mobile_nodes_config *c = s->mobile_nodes;
    const double agents = s->n_agents;
    const double refresh_s = (double)c->lifetime_ns / 1e9 * (double)c->refresh_ppm / 1e6;
    const double arrivals = c->session_ns > 0 ? nodes * 1e9 / (double)c->session_ns : 0;
    return nodes / refresh_s * REFRESH_S + arrivals * REGISTRATION_S + agents * AGENT_SECOND_S +
           agents * agents * REPORT_S * 1e9 / (double)s->home_agents->ra_min_ns;
}

static void estimate_effort(const model_settings *s, const model_demands *d, sim_effort *e)
{
    const model_mobility_class *mobility = s->mobility->variant->impl;
    const double duration_ns = (double)s->scenario->duration_ns;
    const double nodes = model_demand_nodes(d) / (double)s->mobile_nodes->scale +
                         (double)s->mobile_nodes->crowd;
    e->has_trace = mobility->name != NULL;
    e->starting_s = nodes * REGISTRATION_S;
    e->starts = (double)model_settings_start_ns(s) / duration_ns;
    e->started = e->starts + (double)s->mobile_nodes->start_window_ns / duration_ns;
    for (int i = 0; i < SIM_EFFORT_STEPS; i++) {
        const int64_t at_ns = (int64_t)(duration_ns * (i + 0.5) / SIM_EFFORT_STEPS);
        const double cost = traffic_cost(s, d, at_ns) + signalling_cost(s, nodes);
        e->until_s[i + 1] = e->until_s[i] + cost * duration_ns / 1e9 / SIM_EFFORT_STEPS;
    }
}

sim_effort sim_effort_of(const sim_config *config)
{
    sim_effort effort = {0};
    model_settings *s = model_settings_new(config, NULL);
    model_demands *d = s ? model_demands_new(s) : NULL;
    if (d)
        estimate_effort(s, d, &effort);
    model_demands_free(d);
    model_settings_free(s);
    return effort;
}

double sim_effort_until(const sim_effort *e, double share)
{
    const double steps = CLAMP(share, 0, 1) * SIM_EFFORT_STEPS;
    const int step = MIN((int)steps, SIM_EFFORT_STEPS - 1);
    const double started = e->started > e->starts ? (share - e->starts) / (e->started - e->starts)
                                                  : 0;
    return e->until_s[step] + (steps - step) * (e->until_s[step + 1] - e->until_s[step]) +
           e->starting_s * CLAMP(started, 0, 1);
}

double sim_effort_left_s(double total_s, double done_s, double wall_s)
{
    /* Assume that a little of the work has gone at the expected speed, so that a slow first moment
     * is not extrapolated to all the rest. */
    const double prior_s = 0.03 * total_s;
    return total_s > 0 ? fmax(total_s - done_s, 0) * (wall_s + prior_s) / (done_s + prior_s) : NAN;
}

const char *sim_effort_text(double seconds)
{
    const double unit_s = seconds < 100 ? 1 : seconds < 6000 ? 60 : 3600;
    const double n = seconds / unit_s, step = n >= 20 ? 5 : n >= 3 || unit_s == 1 ? 1 : 0.5;
    return analysis_print("%g %s", fmax(round(n / step) * step, 1),
                          unit_s == 1 ? "s" : unit_s == 60 ? "min" : "h");
}
