/* See step_change.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/measure/step_change.h"

#include "sim/engine/engine.h"

typedef struct step_times {
    int64_t warm_up_ns, first_ns, last_ns;
} step_times;

static void add_step_time(step_times *steps, int64_t at_ns)
{
    if (at_ns == 0 || at_ns < steps->warm_up_ns)
        return;
    steps->first_ns = MIN(steps->first_ns, at_ns);
    steps->last_ns = MAX(steps->last_ns, at_ns);
}

int64_t model_step_change_ns(const model_settings *s)
{
    /* Steps within one window of the load average cannot be told apart. */
    const int64_t same_step_ns = 10 * SIM_SECOND_NS;
    step_times steps = {.warm_up_ns = s->scenario->warm_up_ns, .first_ns = SIM_NEVER};
    if (s->mobile_nodes->crowd > 0)
        add_step_time(&steps, s->mobile_nodes->crowd_start_ns);
    for (uint32_t i = 0; i < s->n_agents; i++)
        add_step_time(&steps, s->agents[i].own.join_ns);
    const sim_section *section;
    for (size_t i = 0; (section = model_settings_traffic(s, i)); i++) {
        const model_traffic_settings *t = section->base;
        if (*section->name != '\0')
            add_step_time(&steps, t->start_ns);
    }
    return steps.last_ns - same_step_ns <= steps.first_ns ? steps.first_ns : SIM_NEVER;
}
