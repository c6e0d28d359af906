/* Fluid mode: a flow of a [traffic] section with a `step` sends only a sample of its packets, and
 * queues treat the others as a fluid. docs/fluid-mode.md has the formulas.
 *
 * A sample is an ordinary sim_packet that also stands for other packets of its flow:
 *   count      the batch: packets that share the sample's delay and fate;
 *   past_us    the time in which the batch was sent; 0 if no queue has had its arrival rate;
 *   followers  the packets until the next sample, which are the flow's arrival rate at each queue.
 *
 * If model_net.fluid is set, the packet path must do the following.
 *   - A flow gets each batch, and the time of its next sample, from model_fluid_sample.
 *   - Whatever counts packets or bytes multiplies by `count`, and keeps totals in 64 bits.
 *   - A server with a rate has a model_fluid_queue in place of its list of departures. Each packet
 *     goes through model_fluid_queue_take, signalling included. The server reports other work with
 *     model_fluid_queue_work, and its failure with model_fluid_queue_clear.
 *   - An agent's load is what model_fluid_queue_advance returns, plus packets with past_us = 0.
 *   - A link with random loss calls model_fluid_thin.
 *   - Whatever drops a part of a batch calls model_lose_some, which also reduces the followers.
 *   - Whatever holds a sample back outside a queue calls model_fluid_held_back.
 *   - State that any packet would change, such as a stale entry of the neighbour cache, must
 *     change for the followers, too.
 * A feature that cannot do this must be rejected in models/world_check.c.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/base/net.h"
#include "models/config/config.h"
#include "models/traffic/traffic.h"

/* The longest time between two samples for which queues get an arrival rate. */
#define MODEL_FLUID_LONGEST_NS (32 * SIM_SECOND_NS)

typedef struct model_fluid model_fluid;

/* Returns NULL if no section has a `step`. */
model_fluid *model_fluid_new(const model_settings *settings, uint32_t n_flows);
void model_fluid_free(model_fluid *fluid);

/* By what share of its maximum the demand changes after the warm-up, through a flash crowd, or the
 * schedule, start or stop of a section. The section that changes most counts. (swing.c) */
double model_fluid_demand_swing(const model_settings *settings);

/* ---- flows (sampler.c) ----------------------------------------------------------------------- */

/* The packets that a sample stands for: the members of sim_packet with these names. */
typedef struct model_batch {
    uint32_t count;
    uint32_t past_us;
    sim_followers followers;
} model_batch;

/* What the sampler must know of a flow. */
typedef struct model_fluid_flow {
    const model_flow *flow;
    uint32_t index;                 /* in model_net.flows */
    uint32_t largest_batch;         /* model_fluid_largest_batch of its section */
    const sim_section *section;     /* [traffic NAME] */
    const struct model_schedule *clock;     /* slows the clock of the source; may be NULL */
    int64_t begins_ns, ends_ns;     /* of the flow; SIM_NEVER: it lasts as long as the run */
    int64_t appears_ns;             /* when its node will appear; 0: the node is present */
    bool (*awaits_binding)(const model_flow *flow);     /* Has its node still to register? */
} model_fluid_flow;

/* The most packets between two samples of a flow of this section. */
uint32_t model_fluid_largest_batch(const model_settings *settings,
                                   const model_traffic_settings *traffic);
/* A sample is due at now_ns. Advances the source, and sets *next_ns to the time of the next one. */
model_batch model_fluid_sample(model_fluid *fluid, const model_fluid_flow *flow,
                               model_source *source, int64_t now_ns, int64_t *next_ns);
/* The memory that model_fluid_sample reads for a flow; for prefetching. */
const void *model_fluid_flow_state(const model_fluid *fluid, uint32_t flow);
/* Counts the packets from the flow's next sample until end_ns. The processor time for this does not
 * depend on the flow's rate. source: a copy, which is advanced. */
uint64_t model_fluid_packets_until(const model_fluid_flow *flow, model_source *source,
                                   int64_t end_ns);

/* ---- samples on their path (batch.c) --------------------------------------------------------- */

/* Loses each packet of a batch independently, with probability loss_ppm, and books the losses at
 * `sender`, which has booked the batch as sent. Returns true, and books nothing, if all are
 * lost. */
bool model_fluid_thin(model_net *net, model_account *sender, sim_packet *packet, int64_t loss_ppm);

/* A time in which all packets of some flows are held back, up to a limit. */
typedef struct model_fluid_hold {
    int64_t from_ns, until_ns;
    int64_t most_packets;
} model_fluid_hold;

/* The sample has been held back since its queued_ns, and is released now. */
void model_fluid_held_back(sim_packet *packet, const model_fluid_hold *hold);

/* ---- queues (queue.c) ------------------------------------------------------------------------ */

typedef struct model_fluid_queue model_fluid_queue;

/* A busy queue smooths the traffic that leaves it. Through this table, and sim_followers.outlet,
 * a queue finds the earlier queues of its arrivals. Free it with g_free. */
typedef struct model_fluid_outlets model_fluid_outlets;
model_fluid_outlets *model_fluid_outlets_new(void);
/* The table of a run; borrowed. */
model_fluid_outlets *model_fluid_outlets_of(const model_fluid *fluid);

/* The service time of a packet, and the size of the buffer. */
typedef struct model_fluid_service {
    double byte_ns, packet_ns;
    int64_t limit_packets, limit_bytes;     /* with the packet in service; 0: unlimited */
    bool exponential;
    /* NULL: the queue is alone. Queues that share a table must exist as long as one is in use. */
    model_fluid_outlets *outlets;
} model_fluid_service;

/* Packets that came as a fluid: all that have arrived, and those that found room. */
typedef struct model_fluid_passed {
    model_amount arrived, taken;
} model_fluid_passed;

/* What happens to a batch at a queue. */
typedef struct model_fluid_fate {
    uint32_t refused;           /* packets that found no room; the caller drops them */
    int64_t leaves_ns;          /* when the sample will have been served */
} model_fluid_fate;

model_fluid_queue *model_fluid_queue_new(const model_fluid_service *service, uint64_t seed,
                                         int64_t now_ns);
void model_fluid_queue_free(model_fluid_queue *queue);
/* The server has failed: empty the queue and forget the arrival rates. */
void model_fluid_queue_clear(model_fluid_queue *queue, int64_t now_ns);
/* Simulates the queue up to now_ns. Returns the packets that came since the last call. */
model_fluid_passed model_fluid_queue_advance(model_fluid_queue *queue, int64_t now_ns);
model_amount model_fluid_queue_length(const model_fluid_queue *queue);
/* A packet arrives that takes work_ns to serve. Call model_fluid_queue_advance before. first: the
 * packet goes to the head of the queue, even if the queue is full. */
model_fluid_fate model_fluid_queue_take(model_fluid_queue *queue, sim_packet *packet,
                                        int64_t work_ns, bool first);
/* The server does other work, which takes no place in the buffer. */
void model_fluid_queue_work(model_fluid_queue *queue, int64_t work_ns);
