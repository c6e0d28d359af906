/* How much the demand changes during the measured time. See fluid.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/config_nodes.h"
#include "models/fluid/fluid.h"
#include "models/traffic/schedule.h"

static double swing_of_section(const model_scenario_config *run, const model_traffic_settings *t)
{
    const int64_t from_ns = run->warm_up_ns, to_ns = run->duration_ns;
    if ((t->start_ns >= from_ns && t->start_ns > 0 && t->start_ns < to_ns) ||
        (t->stop_ns > from_ns && t->stop_ns < to_ns))
        return 1;
    if (t->schedule.n == 0)
        return 0;
    g_autofree model_schedule *schedule =
        model_schedule_new(&t->schedule, run->clock_start_ns, to_ns);
    double least, most;
    model_schedule_range(schedule, from_ns, to_ns, &least, &most);
    return most > 0 ? 1 - least / most : 0;
}

double model_fluid_demand_swing(const model_settings *s)
{
    const model_mobile_nodes_config *nodes = s->mobile_nodes;
    const double crowd = (double)nodes->crowd;
    double swing = 0;
    if (crowd > 0 && nodes->crowd_start_ns + nodes->crowd_window_ns >= s->scenario->warm_up_ns)
        swing = crowd / (crowd + model_nodes_present(s->config));
    const sim_section *traffic;
    for (size_t i = 0; (traffic = model_settings_traffic(s, i)); i++) {
        const model_traffic_settings *t = traffic->base;
        swing = MAX(swing, t->probe ? 0 : swing_of_section(s->scenario, t));
    }
    return swing;
}
