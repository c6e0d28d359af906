/* A queue whose arrivals are a fluid: a diffusion approximation. See fluid.h.
 *
 * The workload, which is the time until the queue would be empty, is a Brownian motion between two
 * reflecting barriers: an empty and a full buffer. The work that the upper barrier pushes back is
 * lost. arrivals.c gives the drift and the variance.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "models/fluid/arrivals.h"
#include "models/fluid/speed.h"
#include "sim/engine/eventset.h"

/* Losses are recorded in slots of 8.4 ms. */
enum { SLOTS = 4096, SLOT_BITS = 23 };

static_assert((int64_t)(SLOTS - 2) << SLOT_BITS > MODEL_FLUID_LONGEST_NS, "steps fit");
static_assert(MODEL_FLUID_LONGEST_NS / 1000 <= SIM_LONGEST_SPAN_US, "steps fit");

/* A model_amount with fractions. */
typedef struct amount {
    double packets, bytes;
} amount;

struct model_fluid_queue {
    model_fluid_arrivals in;
    int64_t at_ns;              /* time up to which the state below is computed */
    uint64_t draw;              /* last random number */
    double level_ns;            /* the workload */
    double other_ns;            /* part of it that is other work (model_fluid_queue_work) */
    double held_ns;             /* mean service time of the packets in the buffer */
    double mix_ns;              /* see draw_mix */
    /* Single packets, such as signalling, may be smaller than the mean. This is the time that they
     * save in the queue; negative if they are larger. */
    double short_ns;
    double early_ns;            /* work of flows with equal gaps that came early; may be negative */
    double refused_ns;          /* integral of the share of the work that is lost, over time */
    amount arrived, taken;      /* not returned by model_fluid_queue_advance yet */
    /* The ends of the flows' current steps. The key is twice the rate, plus 1 for equal gaps; the
     * payload is the class. */
    sim_eventset *ends;
    double refused_before[SLOTS];       /* refused_ns at the end of each slot */
};

typedef model_fluid_queue queue;

queue *model_fluid_queue_new(const model_fluid_service *service, uint64_t seed, int64_t now_ns)
{
    queue *q = g_new(queue, 1);
    *q = (queue){.in.service = *service, .draw = seed, .at_ns = now_ns, .ends = sim_eventset_new()};
    return q;
}

void model_fluid_queue_free(queue *q)
{
    if (!q)
        return;
    model_fluid_forget_rates(&q->in);
    sim_eventset_free(q->ends);
    g_free(q);
}

void model_fluid_queue_clear(queue *q, int64_t now_ns)
{
    model_fluid_forget_rates(&q->in);
    sim_eventset_free(q->ends);
    *q = (queue){.in = q->in, .draw = q->draw, .at_ns = now_ns, .ends = sim_eventset_new()};
}

void model_fluid_queue_set_speed(queue *q, double byte_ns, double packet_ns)
{
    model_fluid_arrivals *in = &q->in;
    in->service.byte_ns = byte_ns;
    in->service.packet_ns = packet_ns;
    for (uint32_t k = 0; k < in->n_classes; k++)
        in->classes[k].work_ns = model_fluid_work_ns(&in->service, in->classes[k].bytes);
    in->described = false;
}

static double fluid_uniform(queue *q)
{
    q->draw = q->draw * UINT64_C(6364136223846793005) + 1442695040888963407;
    return ((double)(q->draw >> 12) + 0.5) * 0x1p-52;
}

static double fluid_normal(queue *q, double variance)
{
    return variance > 0 ? sqrt(variance) * model_normal_quantile(fluid_uniform(q)) : 0;
}

/* ---- the workload ---------------------------------------------------------------------------- */

static double fluid_wait_ns(const queue *q)
{
    const model_fluid_arrivals *in = &q->in;
    if (in->load == 0)
        return q->level_ns;
    /* The diffusion exceeds the wait of a discrete queue by a part of a service time. */
    double above_ns = in->service.exponential ? in->packet_ns
                                              : in->datagram_ns * (1 - in->smoothed) / 3;
    return MAX(0, q->level_ns - above_ns);
}

static double upper_barrier_ns(const queue *q)
{
    const model_fluid_arrivals *in = &q->in;
    const model_fluid_service *v = &in->service;
    double place_ns = q->held_ns + in->crowding_ns;
    double top = v->limit_packets > 0 ? (double)v->limit_packets * place_ns : INFINITY;
    double short_ns = q->short_ns;
    if (model_fluid_is_limited_in_bytes(in)) {
        top = MAX(1, floor((double)v->limit_bytes / in->packet_bytes)) * in->packet_ns;
        short_ns = 0;       /* A small packet takes less of such a buffer, not a whole place. */
    }
    top += v->exponential ? in->packet_ns : -in->datagram_ns / 6;
    return MAX(in->packet_ns, top - short_ns) + q->other_ns;
}

/* Changes the workload by `by`. With this variance it may cross the nearer barrier on the way:
 * draws how far, and pushes the workload back by as much. */
static void reflect(queue *q, double by, double variance, double top)
{
    double beyond = sqrt(by * by - 2 * variance * sim_log(fluid_uniform(q)));
    if (q->level_ns + by < top / 2) {
        double least = q->level_ns + (by - beyond) / 2;
        q->level_ns += by + MAX(0, -least);
    } else {
        double over = MAX(0, q->level_ns + (by + beyond) / 2 - top);
        q->level_ns = MAX(0, q->level_ns + by - over);
        q->refused_ns += over / q->in.load;
    }
}

/* Draws from an exponential distribution that is truncated at `top`. The decay may be negative. */
static double draw_below(queue *q, double decay, double top)
{
    double u = fluid_uniform(q), rate = fabs(decay);
    if (rate * top < 1e-6)
        return u * top;
    double x = -sim_log(1 - u * (1 - sim_exp(-rate * top))) / rate;
    return decay < 0 ? top - x : x;
}

/* So much time passes that the workload has its stationary distribution. */
static void draw_stationary(queue *q, double ns, double grain_ns, double top)
{
    double load = q->in.load, idle = 1 - load;
    double decay = 2 * idle / (load * grain_ns), power = decay * top;
    q->level_ns = draw_below(q, decay, top);
    if (fabs(power) < 1e-6)
        q->refused_ns += grain_ns * ns / (2 * top);
    else if (power < 700)
        q->refused_ns += idle * ns / (sim_exp(power) - 1) / load;
}

/* How far flows with equal gaps are ahead of their mean rate is a mean-reverting process. Draws how
 * much more work it brings in `ns`. */
static double draw_early(queue *q, double ns)
{
    double back = MIN(1, 3 * ns / q->in.gap_ns);
    double variance = q->in.load * q->in.even_ns * q->in.gap_ns / 6;
    double change = fluid_normal(q, variance * back * (2 - back)) - q->early_ns * back;
    q->early_ns += change;
    return change;
}

static void diffuse(queue *q, double ns, bool with_even)
{
    const model_fluid_arrivals *in = &q->in;
    double top = upper_barrier_ns(q), grain_ns = in->random_ns + (with_even ? in->even_ns : 0);
    double relaxation_ns = top * top / (in->load * grain_ns);
    if (ns > relaxation_ns) {
        draw_stationary(q, ns, grain_ns, top);
        return;
    }
    while (ns > 0) {
        double part_ns = MIN(ns, relaxation_ns / 16);
        double work_ns = in->load * part_ns;
        double by = work_ns - part_ns + fluid_normal(q, work_ns * in->random_ns);
        if (with_even)
            by += draw_early(q, part_ns);
        reflect(q, by, work_ns * grain_ns, top);
        ns -= part_ns;
    }
}

/* The wait in a buffer that is full of packets depends on their sizes. Draws by how much it exceeds
 * that for the mean size. staying: the share of the packets that were there at the last draw. */
static void draw_mix(queue *q, double staying)
{
    const model_fluid_arrivals *in = &q->in;
    const model_fluid_service *v = &in->service;
    double variance = (in->large_bytes - in->packet_bytes) * in->packet_bytes * v->byte_ns *
                      v->byte_ns * (1 - in->fragmented);
    q->mix_ns *= staying;
    if (v->limit_packets == 0 || variance < 1e-6 * in->packet_ns * in->packet_ns ||
        model_fluid_is_limited_in_bytes(in))
        return;
    /* Further from the limit, the workload itself has this variance. */
    double full = MIN(1, q->level_ns / upper_barrier_ns(q));
    if (full > 0.75)
        q->mix_ns += (4 * full - 3) * fluid_normal(q, variance * (double)v->limit_packets *
                                                      (1 - staying * staying));
}

static void advance_workload(queue *q, double ns)
{
    const model_fluid_arrivals *in = &q->in;
    double staying = ns < q->level_ns ? 1 - ns / q->level_ns : 0;   /* share of the buffer */
    q->other_ns = MAX(0, q->other_ns - ns);
    q->short_ns *= staying;
    model_fluid_describe(&q->in);
    if (in->load == 0) {
        q->level_ns = MAX(0, q->level_ns - ns);
        q->mix_ns *= staying;
        return;
    }
    q->held_ns = in->accepted_ns + (q->held_ns - in->accepted_ns) * staying;
    /* Flows with equal gaps repeat themselves, so only their last gap matters. */
    double even_ns = in->even_ns > 0 ? MIN(ns, in->gap_ns) : 0;
    if (even_ns < ns)
        diffuse(q, ns - even_ns, false);
    if (even_ns > 0)
        diffuse(q, even_ns, true);
    draw_mix(q, staying);
}

/* ---- the passage of time --------------------------------------------------------------------- */

static void note_refused(queue *q, double before_ns, int64_t from_ns)
{
    int64_t last = q->at_ns >> SLOT_BITS, slot = MAX(from_ns >> SLOT_BITS, last - SLOTS);
    double rate = (q->refused_ns - before_ns) / (double)(q->at_ns - from_ns);
    for (; slot < last; slot++)
        q->refused_before[slot % SLOTS] =
            before_ns + rate * (double)(((slot + 1) << SLOT_BITS) - from_ns);
}

static void advance_to(queue *q, int64_t to_ns)
{
    const model_fluid_arrivals *in = &q->in;
    int64_t from_ns = q->at_ns;
    double before_ns = q->refused_ns, ns = (double)(to_ns - from_ns);
    if (to_ns <= from_ns)
        return;
    advance_workload(q, ns);
    double open_ns = ns - (q->refused_ns - before_ns);
    q->arrived.packets += in->packets * ns;
    q->arrived.bytes += in->bytes * ns;
    q->taken.packets += in->packets * open_ns;
    q->taken.bytes += in->bytes * open_ns;
    q->at_ns = to_ns;
    note_refused(q, before_ns, from_ns);
}

/* The followers of a sample arrive from now until the end of its step. */
static void begin_step(queue *q, const sim_followers *f, uint32_t class_index)
{
    if (f->n == 0 || f->span_us == 0)
        return;
    int64_t span_us = MIN((int64_t)f->span_us, MODEL_FLUID_LONGEST_NS / 1000);
    int64_t rate = (int64_t)(f->n * (1e6 * MODEL_FLUID_UNIT) / (double)span_us);
    sim_eventset_push(q->ends, q->at_ns + span_us * 1000, (uint64_t)rate << 1 | f->evenly,
                      GUINT_TO_POINTER(class_index));
    model_fluid_add_rate(&q->in, class_index, rate, f->evenly);
}

/* Ends the next step if it is over by until_ns. Returns false if none is. */
static bool end_step(queue *q, int64_t until_ns)
{
    int64_t end_ns;
    uint64_t key;
    void *class_index;
    if (!sim_eventset_pop(q->ends, until_ns + 1, &end_ns, &key, &class_index))
        return false;
    advance_to(q, end_ns);
    model_fluid_add_rate(&q->in, GPOINTER_TO_UINT(class_index), -(int64_t)(key >> 1), key & 1);
    return true;
}

/* Takes the whole packets and bytes. What does not fit the result is left for the next call. */
static model_amount take_whole(amount *from)
{
    model_amount whole = {(uint32_t)CLAMP(from->packets, 0, UINT32_MAX),
                          (uint64_t)MAX(0, from->bytes)};
    from->packets -= whole.packets;
    from->bytes -= (double)whole.bytes;
    return whole;
}

model_fluid_passed model_fluid_queue_advance(queue *q, int64_t now_ns)
{
    /* Times are rounded, so a sample may come this much after the end of its step. */
    enum { AT_ONCE_NS = 1000 };
    if (now_ns <= q->at_ns)
        return (model_fluid_passed){0};
    while (end_step(q, now_ns - AT_ONCE_NS))
        continue;
    advance_to(q, now_ns);
    while (end_step(q, now_ns))
        continue;
    return (model_fluid_passed){take_whole(&q->arrived), take_whole(&q->taken)};
}

model_amount model_fluid_queue_length(const queue *q)
{
    const model_fluid_arrivals *in = &q->in;
    double wait = MAX(0, fluid_wait_ns(q) - q->other_ns);
    if (in->packet_ns == 0 || wait == 0)
        return (model_amount){0};
    double each_ns = model_fluid_is_limited_in_bytes(in) ? in->packet_ns : q->held_ns;
    double places = ceil((wait + q->short_ns) / each_ns);
    if (in->service.limit_packets > 0)
        places = MIN(places, (double)in->service.limit_packets);
    return (model_amount){(uint32_t)CLAMP(places, 1, UINT32_MAX),
                          (uint64_t)(ceil(wait / in->packet_ns) * in->packet_bytes)};
}

/* ---- a packet arrives ------------------------------------------------------------------------ */

/* Draws how many packets of a batch, which came in the last past_us, found the buffer full. */
static uint32_t refused_of_batch(queue *q, const sim_packet *packet, uint32_t class_index)
{
    if (q->refused_ns == 0)
        return 0;
    int64_t past_ns = MIN(packet->past_us * INT64_C(1000), MODEL_FLUID_LONGEST_NS);
    int64_t slot = MAX((q->at_ns - past_ns) >> SLOT_BITS, 1);   /* slot of the first packet */
    slot = MIN(slot - 1, (q->at_ns >> SLOT_BITS) - 1);
    double share = (q->refused_ns - (slot < 0 ? 0 : q->refused_before[slot % SLOTS])) /
                   (double)(q->at_ns - ((slot + 1) << SLOT_BITS) + 1);
    share = model_fluid_class_loss(&q->in, class_index, share);
    return (uint32_t)fmin(packet->count, share * packet->count + fluid_uniform(q));
}

/* Packets of one size leave the same part of a buffer in bytes unused, however full it is. */
static double unused_bytes(const model_fluid_arrivals *in)
{
    bool is_uniform = fabs(in->large_bytes - in->packet_bytes) < 0.01;
    return is_uniform && model_fluid_is_limited_in_bytes(in)
        ? fmod((double)in->service.limit_bytes, round(in->packet_bytes)) : 0;
}

/* Like refused_of_batch, for packets that all come now. The last place is free if a packet has been
 * served since the last one came: both times are drawn. */
static uint32_t refused_now(queue *q, const sim_packet *packet, uint32_t class_index)
{
    model_fluid_arrivals *in = &q->in;
    if ((double)packet->count * sim_packet_bytes(packet) <= unused_bytes(in))
        return 0;
    double served = in->load > 0 ? fluid_uniform(q) : 0.8;
    /* Packets that an earlier queue has smoothed come like those of one flow with equal gaps. */
    double regular = in->alone + (1 - in->alone) * in->smoothed;
    double came = in->load > 0 ? fluid_uniform(q) * regular / in->load : 0;
    double free_ns = upper_barrier_ns(q) - q->level_ns, full_ns = (served - came) * in->clump_ns;
    /* Near the limit it matters how much more often than others this class finds no room. */
    double share = MAX(0.01, 1 - 1 / MAX(in->load, 1));
    if (free_ns * share < in->clump_ns)
        full_ns *= model_fluid_class_loss(in, class_index, share) / share;
    double each_ns = model_fluid_is_limited_in_bytes(in) ? in->classes[class_index].work_ns
                                                         : q->held_ns;
    double room = 1 + (free_ns - full_ns) / each_ns;
    return packet->count - (uint32_t)CLAMP(room, 0, packet->count);
}

/* Until a flow has brought a rate, the first packet stands for all. That may be a small message,
 * which would give a buffer in bytes the wrong size, so a larger packet of a flow replaces it. */
static bool replaces_mean_packet(const model_fluid_arrivals *in, const sim_packet *packet)
{
    return in->packet_ns == 0 ||
           (in->load == 0 && in->service.limit_bytes > 0 && packet->flow != SIM_NO_FLOW &&
            packet->followers.n == 0 && sim_packet_bytes(packet) > in->packet_bytes);
}

static void assume_mean_packet(queue *q, const sim_packet *packet, int64_t work_ns)
{
    model_fluid_arrivals *in = &q->in;
    q->held_ns = in->packet_ns = in->datagram_ns = in->clump_ns = (double)work_ns;
    in->packet_bytes = sim_packet_bytes(packet);
}

model_fluid_fate model_fluid_queue_take(queue *q, sim_packet *packet, int64_t work_ns, bool first)
{
    model_fluid_arrivals *in = &q->in;
    model_fluid_fate fate = {0};
    const bool was_fluid = packet->past_us > 0, was_smoothed = packet->followers.outlet != 0;
    const uint32_t class_index = model_fluid_class_of(in, packet);
    const int64_t most = in->service.limit_bytes > 0 ? in->service.limit_bytes : INT64_MAX;
    begin_step(q, &packet->followers, class_index);
    if (replaces_mean_packet(in, packet))
        assume_mean_packet(q, packet, work_ns);
    if (!first)
        fate.refused = sim_packet_bytes(packet) > most ? packet->count      /* too large */
                       : was_fluid ? refused_of_batch(q, packet, class_index)
                                   : refused_now(q, packet, class_index);
    double before_ns = fluid_wait_ns(q);
    if (was_fluid) {
        /* The packets that were accepted have found a place for themselves, too. */
        before_ns = fmin(before_ns, upper_barrier_ns(q) - in->datagram_ns);
        before_ns = MAX(0, before_ns + q->mix_ns);
    }
    if (first)          /* It waits for the packet in service. */
        before_ns = fmin(before_ns, in->packet_ns * fluid_uniform(q));
    /* A fragment also waits for those before it, less the gap that an earlier queue has made. */
    if (was_fluid && packet->followers.fragment > 0)
        before_ns += packet->followers.fragment *
                     MAX(0, model_fluid_work_ns(&in->service, in->most_bytes) -
                            in->classes[class_index].upstream_ns);
    double own_ns = (double)work_ns * (was_fluid ? 1 : packet->count - fate.refused);
    /* Behind a server that is always busy, any packet takes the place of some of the fluid. */
    if (!was_fluid && !(in->is_fed_fully && was_smoothed)) {
        q->level_ns += own_ns;
        q->short_ns += first ? 0 : (packet->count - fate.refused) * q->held_ns - own_ns;
    }
    fate.leaves_ns = q->at_ns + (int64_t)(before_ns + own_ns);
    model_fluid_mark(in, class_index, packet);
    return fate;
}

void model_fluid_queue_work(queue *q, int64_t work_ns)
{
    q->level_ns += (double)work_ns;
    q->other_ns += (double)work_ns;
}
