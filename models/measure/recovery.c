/* Records how a network recovers from failures: how long each agent's failure lasted, and the
 * loss and the highest load in each second from the first failure on. Unlike outages of single
 * nodes, these results hold for a sample of the sessions too.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "models/measure/measure_failures.h"
#include "models/measure/recorders.h"

static const model_metric rows[] = {
    {"recovery_time", "recovery time", "s", .per_agent = true, .better = -1,
     .scaling = MODEL_INVARIANT,
     .help = "time from this agent's last failure until the last of its nodes is reachable again. "
             "A node that a surviving agent rejects, for example because it is full, stops "
             "counting at that rejection. Later interruptions extend the time if they are "
             "attributed to the failure, as those by reassignments or overload after a VRRP "
             "failover can be. If an outage is unfinished, the time is a lower bound. Outages at "
             "a VRRP failback do not count",
     .from = "the agent's last failure", .undefined = "it has not failed"},
};

/* A packet counts in the second in which it was sent, as it does for loss_ratio. The router drops
 * the packets that it holds for a failed agent in batches, which would look like blackouts. So a
 * row is complete only when the run ends. */
typedef struct recovery {
    const model_measure *measure;
    GArray *rows;               /* sim_row_failure_traffic; t_ns is 0 until its second has ended */
    int64_t first_second;       /* of rows[0]: that of the first failure, or else the current one */
} recovery;

static void *recovery_begin(model_measure *m)
{
    if (!m->failures)
        return NULL;
    recovery *r = g_new0(recovery, 1);
    r->measure = m;
    r->rows = g_array_new(FALSE, TRUE, sizeof(sim_row_failure_traffic));
    return r;
}

static void recovery_free(void *self)
{
    g_array_unref(((recovery *)self)->rows);
    g_free(self);
}

static sim_row_failure_traffic *row_of_second(recovery *r, int64_t second)
{
    const guint index = (guint)(second - r->first_second);
    if (index >= r->rows->len)
        g_array_set_size(r->rows, index + 1);
    return &g_array_index(r->rows, sim_row_failure_traffic, index);
}

/* Returns NULL for signalling, and for packets that were sent before the first row. */
static sim_row_failure_traffic *row_of_packet(recovery *r, const sim_packet *packet)
{
    const int64_t second = packet->created_ns / SIM_SECOND_NS;
    const bool counts = packet->flow != SIM_NO_FLOW && second >= r->first_second;
    return counts ? row_of_second(r, second) : NULL;
}

static void recovery_lost(void *self, sim_id where, const sim_packet *packet, unsigned cause)
{
    (void)where;
    (void)cause;
    sim_row_failure_traffic *row = row_of_packet(self, packet);
    if (row)
        row->lost_packets += packet->count;
}

static void recovery_delivered(void *self, const sim_packet *packet, bool to_node)
{
    (void)to_node;
    sim_row_failure_traffic *row = row_of_packet(self, packet);
    if (row)
        row->delivered_packets += packet->count;
}

static void recovery_in_flight(void *self, const sim_packet *packet)
{
    sim_row_failure_traffic *row = row_of_packet(self, packet);
    if (row)
        row->in_flight_packets += packet->count;
}

static void recovery_second(void *self, int64_t second)
{
    recovery *r = self;
    const model_measure *m = r->measure;
    sim_row_failure_traffic *row = row_of_second(r, second);
    row->t_ns = (second + 1) * SIM_SECOND_NS;
    row->busiest_load = NAN;
    for (uint32_t i = 0; i < m->setup.n_agents; i++) {
        const double capacity = (double)m->setup.agents[i].server.capacity_bps * LOAD_WINDOW_S;
        row->busiest_load = fmax(row->busiest_load, model_metric_ratio(
            8 * (double)m->agents[i].window_sum, capacity));
    }
    if (m->failures->all->len == 0) {
        g_array_remove_range(r->rows, 0, (guint)(second + 1 - r->first_second));
        r->first_second = second + 1;
    }
}

static void recovery_finish(void *self, const model_measure *m)
{
    recovery *r = self;
    sim_packet_pool_each(m->setup.net->packets, recovery_in_flight, r);
    for (guint i = 0; i < r->rows->len; i++) {
        const sim_row_failure_traffic *row = &g_array_index(r->rows, sim_row_failure_traffic, i);
        if (row->t_ns > 0)
            sim_put(m->setup.sink, failure_traffic, row);
    }
    for (uint32_t i = 0; i < m->setup.n_agents; i++) {
        const uint32_t number = m->failures->agents[i].last;
        const failed *f = number > 0 ? model_failed(m->failures, number) : NULL;
        model_metric_put(m, m->setup.agents[i].id, "recovery_time",
                         f ? (double)MAX(f->recovered_ns - f->began_ns, 0) / 1e9 : NAN);
    }
}

static const model_observer_class observer = {.lost = recovery_lost,
                                              .delivered = recovery_delivered};

const model_recorder model_recorder_recovery = {
    rows, G_N_ELEMENTS(rows), .begin = recovery_begin, .observer = &observer,
    .second = recovery_second, .finish = recovery_finish, .free = recovery_free};
