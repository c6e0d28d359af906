/* Metrics of each agent. SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "models/measure/recorders.h"

static const model_metric rows[] = {
    {"load_bps", "load", "bit/s", .per_agent = true, .scaling = MODEL_INVARIANT,
     .help = "tunnel traffic offered to this agent while it was in service or draining",
     .undefined = "it was never in service"},
    {"offered_load", "offered load", "1", .per_agent = true, .scaling = MODEL_INVARIANT,
     .help = "fraction of its time in service or draining that this agent would need to forward "
             "all traffic offered to it, including the processing time per packet; above 1, it is "
             "overloaded. With a limit in packets per second, the tighter limit counts",
     .undefined = "it was never in service, or its capacity is unlimited"},
    {"capacity_bps", "capacity", "bit/s", .per_agent = true, .scaling = MODEL_INVARIANT,
     .help = "bit rate that this agent can forward, not counting the processing time per packet. A "
             "limit in packets per second (`capacity-packets`) is converted to a bit rate with the "
             "scenario's mean packet size",
     .undefined = "it is unlimited"},
    {"limit_pps", "packet rate limit", "1/s", .per_agent = true, .scaling = MODEL_INVARIANT,
     .help = "most packets per second that this agent can forward, as set by the key "
             "`capacity-packets`",
     .undefined = "it has no such limit"},
    {"limit_bps", "bit rate limit", "bit/s", .per_agent = true, .scaling = MODEL_INVARIANT,
     .help = "most bits per second that this agent can forward, as set by the key `capacity`. It "
             "is recorded only if the agent also has a limit in packets per second "
             "(`capacity-packets`)",
     .undefined = "it lacks one of the two limits"},
    {"packet_cost", "cost of a packet", "bytes", .per_agent = true, .scaling = MODEL_INVARIANT,
     .help = "this agent's processing time per packet (the key `per-packet`), expressed as the "
             "bytes that it could forward in that time. These bytes are added to the size of each "
             "packet when the agent's load is computed"},
    {"peak_queue_packets", "peak queue", "packets", .per_agent = true, .better = -1,
     .help = "maximum queue length of this agent in packets"},
    {"peak_queue_bytes", "peak queue in bytes", "bytes", .per_agent = true, .better = -1,
     .help = "maximum queue length of this agent in bytes"},
    {"queue_mean_packets", "mean queue", "packets", .per_agent = true, .better = -1,
     .scaling = MODEL_INVARIANT,
     .help = "time-averaged queue length of this agent; time in which it was down counts as empty",
     .undefined = "the run ended within the warm-up"},
    {"mn_mean", "mean mobile nodes", "1", .per_agent = true, .scaling = MODEL_TIMES_SCALE,
     .help = "number of mobile nodes with a binding at this agent, averaged over the time in which "
             "the agent was up. Unlike in offered_load, this time includes a hang or a partition. "
             "After a join or a failure, the sum over the agents can "
             "exceed the number of nodes. A node with several bindings counts only at the agent "
             "that receives its traffic. A node that gave up its home address counts until its "
             "binding expires, whereas the figure `nodes` omits it. A run with `scale` omits this "
             "metric if the policy reassigns nodes",
     .undefined = "it was never in service"},
    {"mn_max", "peak mobile nodes", "1", .per_agent = true,
     .help = "maximum number of mobile nodes with a binding at this agent, counted as for mn_mean",
     .undefined = "it was never in service"},
    {"tunnelled_packets", "packets tunnelled", "packets", .per_agent = true,
     .scaling = MODEL_INVARIANT,
     .help = "packets to or from mobile nodes that this agent queued for forwarding; those dropped "
             "by a full queue do not count"},
    {"tunnelled_bytes", "bytes tunnelled", "bytes", .per_agent = true, .scaling = MODEL_INVARIANT,
     .help = "bytes of tunnelled packets as they leave the agent, including the outer header "
             "towards a node"},
    {"dropped_packets", "packets lost", "packets", .per_agent = true, .better = -1,
     .scaling = MODEL_INVARIANT,
     .help = "packets lost at this agent, signalling included, for any cause"},
    {"refused_registrations", "registrations refused", "1", .per_agent = true, .better = -1,
     .help = "Binding Updates that this agent rejected. Its reply to a deregistration without a "
             "binding (status 133) does not count"},
    {"overloaded_seconds", "time overloaded", "s", .per_agent = true, .better = -1,
     .scaling = MODEL_INVARIANT, .whole_seconds = true,
     .help = "number of seconds at whose end this agent's offered load over the previous 10 s "
             "exceeded its capacity"},
};

static void write_agent(const model_measure *m, uint32_t i)
{
    const agent_track *a = &m->agents[i];
    int64_t id = m->setup.agents[i].id;
    const model_server *server = &m->setup.agents[i].server;
    double up_s = (double)a->up_ns / 1e9, capacity = (double)server->capacity_bps;
    double bits = 8.0 * (double)a->offered_bytes;
    double work = 8 * model_server_work(server, (double)a->offered_packets, bits / 8);
    double seconds = (double)a->up_seconds;
    double measured_ns = (double)(sim_now(m->setup.net->engine) - m->setup.warm_up_ns);
    model_metric_put(m, id, "load_bps", model_metric_ratio(bits, up_s));
    model_metric_put(m, id, "offered_load", model_metric_ratio(work, up_s * capacity));
    model_metric_put(m, id, "capacity_bps", capacity > 0 ? capacity : NAN);
    model_metric_put(m, id, "limit_pps", server->limit_pps > 0 ? (double)server->limit_pps : NAN);
    model_metric_put(m, id, "limit_bps", server->limit_bps > 0 ? (double)server->limit_bps : NAN);
    model_metric_put(m, id, "packet_cost", (double)server->packet_cost);
    model_metric_put(m, id, "peak_queue_packets", MAX(a->peak_packets, a->before_packets));
    model_metric_put(m, id, "peak_queue_bytes", (double)MAX(a->peak_bytes, a->before_bytes));
    model_metric_put(m, id, "queue_mean_packets",
                     model_metric_ratio((double)a->packet_ns, measured_ns));
    model_metric_put(m, id, "mn_mean", model_metric_ratio((double)a->mn_sum, seconds));
    model_metric_put(m, id, "mn_max", a->up_seconds ? (double)a->mn_max : NAN);
    model_metric_put(m, id, "tunnelled_packets",
                     (double)(a->tunnelled_packets - a->at_warm_up_packets));
    model_metric_put(m, id, "tunnelled_bytes",
                     (double)(a->tunnelled_bytes - a->at_warm_up_bytes));
    model_metric_put(m, id, "dropped_packets",
                     (double)m->setup.agents[i].account->detail->lost_measured);
    model_metric_put(m, id, "refused_registrations", (double)a->refused);
    model_metric_put(m, id, "overloaded_seconds", (double)a->overloaded_seconds);
}

static void write_agent_metrics(void *self, const model_measure *m)
{
    (void)self;
    for (uint32_t i = 0; i < m->setup.n_agents; i++)
        write_agent(m, i);
}

const model_recorder model_recorder_agents = {rows, G_N_ELEMENTS(rows),
                                              .finish = write_agent_metrics};
