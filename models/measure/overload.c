/* Records when each agent was overloaded. measure.c decides that at the end of every second, and
 * every display of overload reads what is written here or in the metric overloaded_seconds.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/measure/overload.h"
#include "models/measure/recorders.h"

static const model_metric rows[] = {
    {"overloaded_share", "time any is overloaded", "1", .better = -1, .negligible = 0.005,
     .share = true, .scaling = MODEL_INVARIANT, .families = "load",
     .omits = "stalled",
     .help = "fraction of the seconds at whose end at least one agent's offered load over the "
             "previous 10 s exceeded its capacity",
     .undefined = "the run ended within the warm-up"},
};

typedef struct overloads {
    const model_measure *measure;
    sim_row_overload *periods;      /* by agent: its current period; peak_load is 0 without one */
    uint64_t seconds;               /* after the warm-up */
    uint64_t overloaded_seconds;    /* those of `seconds` in which any agent was overloaded */
} overloads;

static void *overloads_begin(model_measure *m)
{
    overloads *o = g_new0(overloads, 1);
    o->measure = m;
    o->periods = g_new0(sim_row_overload, m->setup.n_agents);
    return o;
}

static void overloads_free(void *self)
{
    g_free(((overloads *)self)->periods);
    g_free(self);
}

static void close_period(const model_measure *m, sim_row_overload *period)
{
    if (period->peak_load > 0)
        sim_put(m->setup.sink, overload, period);
    period->peak_load = 0;
}

double model_measure_worst_overload(const model_measure *m)
{
    return m->worst_overload;
}

double model_measure_mean_nodes(const model_measure *m, uint32_t agent)
{
    const agent_track *a = &m->agents[agent];
    return a->up_seconds > 0 ? (double)a->mn_sum / (double)a->up_seconds : 0;
}

static void extend_period(const model_measure *m, uint32_t agent, int64_t second,
                          sim_row_overload *period)
{
    const model_measured_agent *of = &m->setup.agents[agent];
    double load = model_measure_window_load(m, agent);
    if (period->peak_load == 0)
        *period = (sim_row_overload){.node_id = of->id, .began_ns = second * SIM_SECOND_NS};
    period->ended_ns = (second + 1) * SIM_SECOND_NS;
    period->peak_load = MAX(period->peak_load, load);
}

static void overloads_second(void *self, int64_t second)
{
    overloads *o = self;
    const model_measure *m = o->measure;
    bool any = false;
    for (uint32_t i = 0; i < m->setup.n_agents; i++) {
        if (m->agents[i].is_overloaded)
            extend_period(m, i, second, &o->periods[i]);
        else
            close_period(m, &o->periods[i]);
        any = any || m->agents[i].is_overloaded;
    }
    if (second * SIM_SECOND_NS < m->setup.warm_up_ns)
        return;
    o->seconds++;
    o->overloaded_seconds += any;
}

static void overloads_finish(void *self, const model_measure *m)
{
    overloads *o = self;
    for (uint32_t i = 0; i < m->setup.n_agents; i++)
        close_period(m, &o->periods[i]);
    put_run(m, "overloaded_share",
            model_metric_ratio((double)o->overloaded_seconds, (double)o->seconds));
}

const model_recorder model_recorder_overload = {
    rows, G_N_ELEMENTS(rows), .begin = overloads_begin, .second = overloads_second,
    .finish = overloads_finish, .free = overloads_free};
