/* Chooses the packets of a flow that are simulated. See fluid.h.
 *
 * A step is the time from one sample to the next. Steps are long while nothing changes, and short
 * near a change such as a failure, because a batch has only one fate.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/config_sites.h"
#include "models/config/start.h"
#include "models/fluid/fluid.h"
#include "models/traffic/schedule.h"

/* Limits of a batch: 1/PARTS of what the slowest queue serves in a `step`, MOST_STEPS times the
 * `step`, and 1/PARTS_OF_RUN of the run. A run that starts in the steady state is short and has no
 * initial transient, so it has fewer parts. */
enum { PARTS = 50, MOST_STEPS = 32, PARTS_OF_RUN = 40, PARTS_OF_STEADY_RUN = 10 };
/* A batch gets the loss of the past step, so loss is booked half a step late. That cancels only
 * while the demand is constant. If the demand swings by a share x, the measured time therefore has
 * x * PARTS_PER_SWING steps, up to MOST_PARTS. */
enum { PARTS_PER_SWING = 400, MOST_PARTS = 160 };
/* A flow has one rate for a whole step, in which its schedule may change by this share. */
static const double SCHEDULE_RESOLUTION = 0.05;
/* After a change, the first step lasts 1/FIRST_PART of a `step`. Later ones last up to GROWTH times
 * as long as the time since the change. */
enum { FIRST_PART = 64, GROWTH = 3 };
/* Until a new node has registered, a step lasts 1/JOINING_PART of the time since it appeared. */
enum { JOINING_PART = 4 };

typedef struct sampled_flow {
    int64_t appeared_ns;        /* when the flow's node last appeared; 0: there from the start */
    uint32_t span_us;           /* length of the current step; 0: queues have no rate for it */
    uint32_t packets;           /* of the current step; the last one is the next sample */
    uint32_t count;             /* those of them that belong to the next sample */
} sampled_flow;

struct model_fluid {
    model_fluid_outlets *outlets;
    GArray *failures;           /* int64_t: when agents join, fail and return, in order */
    guint next;                 /* index of the next element of `failures` */
    int64_t longest_ns;         /* of any step */
    int64_t longest_measured_ns;        /* of a step after the warm-up */
    int64_t longest_waiting_ns;         /* of a step of a node that has no binding */
    int64_t warm_up_ns;
    bool sends_single_packets;          /* a step of one packet gives the queues no rate */
    sampled_flow flows[];
};

static gint compare_times(gconstpointer a, gconstpointer b)
{
    int64_t x = *(const int64_t *)a, y = *(const int64_t *)b;
    return (x > y) - (x < y);
}

static void resolve_swing_of_demand(model_fluid *fluid, const model_settings *s)
{
    const int64_t parts = MIN((int64_t)(model_fluid_demand_swing(s) * PARTS_PER_SWING), MOST_PARTS);
    const int64_t measured_ns = s->scenario->duration_ns - s->scenario->warm_up_ns;
    fluid->longest_measured_ns = parts > 0 ? measured_ns / parts : MODEL_FLUID_LONGEST_NS;
    /* Such short steps may hold just one packet of a slow flow. A full queue prefers single packets
     * to the fluid, so with several sections they would shift loss from one to another. */
    fluid->sends_single_packets =
        fluid->longest_measured_ns < fluid->longest_ns && !model_settings_traffic(s, 1);
}

model_fluid *model_fluid_new(const model_settings *s, uint32_t n_flows)
{
    if (model_settings_step_ns(s) == 0)
        return NULL;
    model_fluid *fluid = g_malloc0(sizeof *fluid + n_flows * sizeof *fluid->flows);
    fluid->outlets = model_fluid_outlets_new();
    int64_t parts = model_start_is_steady(s) ? PARTS_OF_STEADY_RUN : PARTS_OF_RUN;
    fluid->longest_ns = MIN(s->scenario->duration_ns / parts, MODEL_FLUID_LONGEST_NS);
    resolve_swing_of_demand(fluid, s);
    /* The router holds the packets of such a node for a few of these intervals only. */
    fluid->longest_waiting_ns = s->home_link->neighbour.retrans_ns;
    fluid->warm_up_ns = s->scenario->warm_up_ns;
    fluid->failures = g_array_new(FALSE, FALSE, sizeof(int64_t));
    for (size_t i = 0; i < s->n_failures; i++) {
        g_array_append_val(fluid->failures, s->failures[i].at_ns);
        g_array_append_val(fluid->failures, s->failures[i].until_ns);
    }
    for (uint32_t i = 0; i < s->n_agents; i++)
        if (s->agents[i].own.join_ns > 0)
            g_array_append_val(fluid->failures, s->agents[i].own.join_ns);
    g_array_sort(fluid->failures, compare_times);
    return fluid;
}

void model_fluid_free(model_fluid *fluid)
{
    if (!fluid)
        return;
    g_array_unref(fluid->failures);
    g_free(fluid->outlets);
    g_free(fluid);
}

model_fluid_outlets *model_fluid_outlets_of(const model_fluid *fluid)
{
    return fluid->outlets;
}

const void *model_fluid_flow_state(const model_fluid *fluid, uint32_t flow)
{
    return &fluid->flows[flow];
}

/* ---- the length of a step -------------------------------------------------------------------- */

static int64_t served_ns(int64_t rate_bps, int64_t bytes)
{
    return rate_bps > 0 ? bytes * 8 * SIM_SECOND_NS / rate_bps : 0;
}

static int64_t slowest_ns(const model_settings *s, int64_t bytes)
{
    int64_t ns = MAX(served_ns(s->access->link.rate_bps, bytes),
                     served_ns(s->correspondents->link.rate_bps, bytes));
    ns = MAX(ns, served_ns(s->home_link->rate_bps, bytes));
    for (uint32_t i = 0; s->sites && i < s->sites->n; i++)
        ns = MAX(ns, served_ns(model_site(s->sites, i)->backhaul.rate_bps, bytes));
    for (uint32_t i = 0; i < s->n_agents; i++) {
        const model_home_agent_config *own = &s->agents[i].own;
        ns = MAX(ns, served_ns(own->capacity_bps, bytes) + own->per_packet_ns);
        ns = MAX(ns, own->capacity_pps > 0 ? SIM_SECOND_NS / own->capacity_pps : 0);
    }
    return ns;
}

uint32_t model_fluid_largest_batch(const model_settings *settings,
                                   const model_traffic_settings *traffic)
{
    int64_t each_ns = slowest_ns(settings, traffic->packet_bytes);
    if (traffic->step_ns == 0 || each_ns == 0)
        return SIM_MOST_PACKETS;
    return (uint32_t)CLAMP(traffic->step_ns / PARTS / each_ns, 1, SIM_MOST_PACKETS);
}

static const model_traffic_settings *sampled_traffic(const model_fluid_flow *f)
{
    return f->section->base;
}

static bool has_random_gaps(const model_fluid_flow *f)
{
    return ((const model_traffic_class *)f->section->variant->impl)->gaps == MODEL_GAPS_RANDOM;
}

/* The time that the clock of the flow's source shows at a time of the run. */
static int64_t source_clock_ns(const model_fluid_flow *f, int64_t run_ns)
{
    return f->clock ? model_schedule_source_ns(f->clock, run_ns) : run_ns;
}

/* Steps are short near these times, because the fate of packets may change there. */
typedef struct changes {
    int64_t begins_ns;              /* of the flow, or of its node */
    int64_t failed_ns;              /* when an agent last joined, failed or returned */
    int64_t next_ns;                /* the next change of any kind */
} changes;

static changes changes_of_flow(model_fluid *fluid, const model_fluid_flow *f, int64_t now)
{
    const int64_t *at = (const int64_t *)(const void *)fluid->failures->data;
    sampled_flow *own = &fluid->flows[f->index];
    changes c = {.begins_ns = f->begins_ns, .failed_ns = INT64_MIN / 2, .next_ns = f->ends_ns};
    if (f->appears_ns > 0) {
        own->appeared_ns = f->appears_ns;
        c.next_ns = MIN(c.next_ns, f->appears_ns);
    } else {
        c.begins_ns = MAX(c.begins_ns, own->appeared_ns);
    }
    while (fluid->next < fluid->failures->len && at[fluid->next] <= now)
        fluid->next++;
    if (fluid->next > 0)
        c.failed_ns = at[fluid->next - 1];
    if (fluid->next < fluid->failures->len)
        c.next_ns = MIN(c.next_ns, at[fluid->next]);
    return c;
}

/* How long the flow's next step may last. random: bits that differ from sample to sample. */
static int64_t longest_step_ns(const model_fluid *fluid, const model_fluid_flow *f,
                               const changes *c, uint64_t random, int64_t now)
{
    int64_t step_ns = sampled_traffic(f)->step_ns, least_ns = step_ns / FIRST_PART;
    int64_t ns = MIN(least_ns + GROWTH * (now - c->begins_ns), MOST_STEPS * step_ns);
    ns = MIN(ns, fluid->longest_ns);
    ns = MIN(ns, least_ns + (now - c->failed_ns) / 8);
    ns = MIN(ns, MAX(MAX(least_ns, fluid->longest_measured_ns), fluid->warm_up_ns - now));
    if (f->clock) {
        int64_t until_ns = model_schedule_changed_ns(f->clock, now, now + ns, SCHEDULE_RESOLUTION);
        ns = MIN(ns, MAX(least_ns, until_ns - now));
    }
    /* The fate of a new node's packets changes when it registers, at a time that is not known in
     * advance. This does not matter long before the end of the warm-up. */
    int64_t joining_ns =
        least_ns + MIN((now - c->begins_ns) / JOINING_PART, fluid->longest_waiting_ns);
    if (joining_ns < ns && now + ns >= fluid->warm_up_ns && f->appears_ns == 0 &&
        f->awaits_binding(f->flow))
        ns = joining_ns;
    /* Flows that begin together should not send at the same times. */
    ns -= ns / (f->flow->sent == 0 ? 1 : 4) * (int64_t)(random % 1024) / 1024;
    return MIN(ns, MAX(least_ns, (c->next_ns - now) / (GROWTH + 1) * GROWTH));
}

/* ---- batches --------------------------------------------------------------------------------- */

static int64_t to_nearest_change_ns(const changes *c, int64_t at_ns)
{
    return MIN(at_ns - MAX(c->begins_ns, c->failed_ns), ABS(c->next_ns - at_ns));
}

/* The packets of a step belong to the sample at one of its ends. Returns the share of the first. */
static double share_of_first(const model_fluid *fluid, const changes *c, int64_t from_ns,
                             int64_t to_ns)
{
    /* A batch is measured if its sample is, so divide the step where the warm-up ends. */
    if (from_ns < fluid->warm_up_ns && fluid->warm_up_ns <= to_ns)
        return (double)(fluid->warm_up_ns - 1 - from_ns) / (double)(to_ns - from_ns);
    /* The sample that is nearer to a change gets less than half. With halves, outages would seem
     * too long, because steps grow with the time since a change. */
    int64_t first_ns = to_nearest_change_ns(c, from_ns), second_ns = to_nearest_change_ns(c, to_ns);
    double near = (double)MAX(MIN(first_ns, second_ns), 1), far = (double)MAX(first_ns, second_ns);
    double share = 2 * near / (3 * near + far);
    return first_ns < second_ns ? share : 1 - share;
}

model_batch model_fluid_sample(model_fluid *fluid, const model_fluid_flow *f, model_source *source,
                               int64_t now, int64_t *next_ns)
{
    sampled_flow *own = &fluid->flows[f->index];
    model_batch batch = {.count = MAX(own->count, 1), .past_us = own->span_us};
    const changes c = changes_of_flow(fluid, f, now);
    const uint64_t random = model_identity_at(f->flow->identities, f->flow->sent);
    int64_t at = source_clock_ns(f, now);
    int64_t ns = source_clock_ns(f, now + longest_step_ns(fluid, f, &c, random, now)) - at;
    uint32_t most = (uint32_t)CLAMP(ns / source->interval_ns, 1, f->largest_batch);
    uint32_t n = model_source_pass(f->section, source, most, &at);
    if (f->clock)
        at = MAX(model_schedule_run_ns(f->clock, at), now + 1);
    *next_ns = at;
    /* If each packet is a sample, queues get the variance of the flow from the packets themselves.
     * With an arrival rate they would add it a second time. */
    if (f->largest_batch == 1 || (most == 1 && has_random_gaps(f) && fluid->sends_single_packets)) {
        own->span_us = own->packets = own->count = 0;
        return batch;
    }
    double part = n * share_of_first(fluid, &c, now, at);
    if (at > f->ends_ns && now < f->ends_ns) {      /* this is the last sample */
        n = (uint32_t)((double)n * (double)(f->ends_ns - now) / (double)(at - now));
        at = f->ends_ns;
        part = n;
    } else if (has_random_gaps(f)) {
        /* Rounding down suits equal gaps, whose packets come half a gap later on average. */
        part = MIN(part + (double)(random >> 54) / 1024, n - 1);
    }
    uint32_t nearer = own->span_us > 0 ? MIN((uint32_t)part, SIM_MOST_PACKETS - batch.count) : 0;
    batch.count += nearer;
    own->packets = n;
    own->count = n - nearer;
    own->span_us = n > 0 ? (uint32_t)(MIN(at - now, MODEL_FLUID_LONGEST_NS) / 1000) : 0;
    batch.followers = (sim_followers){
        .n = n & SIM_MOST_PACKETS, .span_us = own->span_us & SIM_LONGEST_SPAN_US,
        .evenly = !has_random_gaps(f)};
    return batch;
}

/* ---- packets that are not sampled ------------------------------------------------------------ */

uint64_t model_fluid_packets_until(const model_fluid_flow *f, model_source *source, int64_t end_ns)
{
    if (f->flow->next_ns >= end_ns)
        return 0;
    int64_t at = source_clock_ns(f, f->flow->next_ns), end = source_clock_ns(f, end_ns);
    uint64_t n = 1;
    while (at < end) {
        int64_t most = CLAMP((end - 1 - at) / source->interval_ns, 1, SIM_MOST_PACKETS);
        uint32_t more = model_source_pass(f->section, source, (uint32_t)most, &at);
        n += at < end ? MAX(more, 1) : 0;
    }
    return n;
}
