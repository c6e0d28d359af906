/* Metrics of delay, of the run and of each agent. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/measure/recorders.h"

#define NO_PACKET "no packet was delivered through a tunnel"
#define NONE "no packet that it tunnelled was delivered"

static const model_metric rows[] = {
    {"delay_mean", "delay mean", "s", .better = -1, .negligible = 1e-3, .role = MODEL_BENEFIT,
     .per_class = true, .scaling = MODEL_INVARIANT, .families = "delay",
     .statistic = MODEL_MEAN, .omits = "lost queued stalled",
     .help = "mean end-to-end delay (one-way latency) of packets delivered through an agent's "
             "tunnel",
     .undefined = NO_PACKET},
    {"delay_p50", "delay p50", "s", .better = -1, .negligible = 1e-3, .role = MODEL_BENEFIT,
     .scaling = MODEL_INVARIANT, .families = "delay", .statistic = MODEL_MEDIAN,
     .omits = "lost queued stalled",
     .help = "median end-to-end delay of tunnelled packets", .undefined = NO_PACKET},
    {"delay_p90", "delay p90", "s", .better = -1, .negligible = 1e-3,
     .by_compare = true, .scaling = MODEL_INVARIANT, .families = "delay",
     .omits = "lost queued stalled",
     .help = "90th percentile of the end-to-end delay of tunnelled packets, from the histogram",
     .undefined = "no packet was delivered through a tunnel, or histograms are off"},
    {"delay_p99", "delay p99", "s", .better = -1, .negligible = 1e-3, .role = MODEL_BENEFIT,
     .primary = true, .per_class = true, .scaling = MODEL_INVARIANT,
     .families = "delay", .statistic = MODEL_TAIL, .omits = "lost queued stalled growth",
     .help = "99th percentile of the end-to-end delay of tunnelled packets",
     .undefined = NO_PACKET},
    {"delay_p999", "delay p99.9", "s", .better = -1, .negligible = 1e-3,
     .by_compare = true, .families = "delay", .statistic = MODEL_TAIL,
     .omits = "lost queued stalled",
     .help = "99.9th percentile of the end-to-end delay of tunnelled packets, from the histogram",
     .undefined = "no packet was delivered through a tunnel, or histograms are off"},
    {"delay_max", "delay max", "s", .better = -1, .negligible = 1e-3, .role = MODEL_BENEFIT,
     .families = "delay", .statistic = MODEL_MAXIMUM,
     .omits = "lost queued stalled growth",
     .help = "maximum end-to-end delay of tunnelled packets", .undefined = NO_PACKET},
    {"delay_mean", "delay mean", "s", .per_agent = true, .better = -1, .scaling = MODEL_INVARIANT,
     .help = "mean end-to-end delay of delivered packets that this agent "
             "tunnelled", .undefined = NONE},
    {"delay_p50", "delay p50", "s", .per_agent = true, .better = -1, .scaling = MODEL_INVARIANT,
     .help = "median end-to-end delay of packets that this agent tunnelled", .undefined = NONE},
    {"delay_p99", "delay p99", "s", .per_agent = true, .better = -1, .scaling = MODEL_INVARIANT,
     .help = "99th percentile of the end-to-end delay of packets that this agent "
             "tunnelled", .undefined = NONE},
    {"delay_max", "delay max", "s", .per_agent = true, .better = -1,
     .help = "maximum end-to-end delay of packets that this agent tunnelled", .undefined = NONE},
};

static void put_delay(const model_measure *m, int64_t node_id, const model_histogram *h)
{
    model_metric_put(m, node_id, "delay_mean", model_mean_s(h));
    model_metric_put(m, node_id, "delay_p50", model_quantile_s(h, 500000));
    model_metric_put(m, node_id, "delay_p99", model_quantile_s(h, 990000));
    model_metric_put(m, node_id, "delay_max", model_quantile_s(h, 1000000));
}

static void write_delay_metrics(void *self, const model_measure *m)
{
    (void)self;
    model_histogram all = {0};
    for (uint32_t i = 0; i < m->setup.n_agents; i++) {
        put_delay(m, m->setup.agents[i].id, &m->agents[i].delay);
        model_histogram_merge(&all, &m->agents[i].delay);
    }
    put_delay(m, SIM_NO_NODE, &all);
    model_histogram_clear(&all);
}

const model_recorder model_recorder_delay = {rows, G_N_ELEMENTS(rows),
                                             .finish = write_delay_metrics};
