/* Records how a network recovers from failures: how long each agent's failure cost packets, and the
 * loss and the highest load in each second from the first failure on. Unlike outages of single
 * nodes, these results hold for a sample of the sessions too.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "models/measure/measure_failures.h"
#include "models/measure/recorders.h"

static const model_metric rows[] = {
    {"recovery_time", "recovery time", "s", .per_agent = true, .better = -1,
     .scaling = MODEL_INVARIANT,
     .help = "time from this agent's last failure until the last packet that was lost because of "
             "it, which is when the last of its nodes is served again. A node that a surviving "
             "agent rejects, for example because it is full, stops counting at that rejection. "
             "If an outage is unfinished, the time is a lower bound. Losses at a VRRP failback do "
             "not count",
     .from = "the agent's last failure", .undefined = "it has not failed"},
};

typedef struct recovery {
    const model_measure *measure;
    sim_row_failure_second row;     /* of the current second */
} recovery;

static void *recovery_begin(model_measure *m)
{
    if (!m->failures)
        return NULL;
    recovery *r = g_new0(recovery, 1);
    r->measure = m;
    return r;
}

static void recovery_lost(void *self, sim_id where, const sim_packet *packet, unsigned cause)
{
    (void)where;
    (void)cause;
    if (packet->flow != SIM_NO_FLOW)
        ((recovery *)self)->row.lost_packets += packet->count;
}

static void recovery_delivered(void *self, const sim_packet *packet, bool to_node)
{
    (void)to_node;
    ((recovery *)self)->row.delivered_packets += packet->count;
}

static void recovery_second(void *self, int64_t second)
{
    recovery *r = self;
    const model_measure *m = r->measure;
    r->row.t_ns = (second + 1) * SIM_SECOND_NS;
    r->row.busiest_load = NAN;
    for (uint32_t i = 0; i < m->setup.n_agents; i++) {
        const double capacity = (double)m->setup.agents[i].server.capacity_bps * LOAD_WINDOW_S;
        r->row.busiest_load = fmax(r->row.busiest_load, model_metric_ratio(
            8 * (double)m->agents[i].window_sum, capacity));
    }
    if (m->failures->all->len > 0)
        sim_put(m->setup.sink, failure_second, &r->row);
    r->row = (sim_row_failure_second){0};
}

static void recovery_finish(void *self, const model_measure *m)
{
    (void)self;
    for (uint32_t i = 0; i < m->setup.n_agents; i++) {
        const uint32_t number = m->failures->agents[i].last;
        const failed *f = number > 0 ? model_failed(m->failures, number) : NULL;
        model_metric_put(m, m->setup.agents[i].id, "recovery_time",
                         f ? (double)MAX(f->last_loss_ns - f->began_ns, 0) / 1e9 : NAN);
    }
}

static const model_observer_class observer = {.lost = recovery_lost,
                                              .delivered = recovery_delivered};

const model_recorder model_recorder_recovery = {
    rows, G_N_ELEMENTS(rows), .begin = recovery_begin, .observer = &observer,
    .second = recovery_second, .finish = recovery_finish, .free = g_free};
