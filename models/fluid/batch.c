/* What happens to a batch outside queues. See fluid.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "models/fluid/fluid.h"

/* The quantile u of the binomial distribution. For a large mean the normal one is close enough. */
static uint32_t binomial_quantile(uint32_t n, double p, double u)
{
    bool mirrored = p > 0.5;
    if (mirrored) {
        p = 1 - p;
        u = 1 - u;
    }
    double mean = n * p;
    uint32_t k = 0;
    if (mean > 30) {
        double x = mean + sqrt(mean * (1 - p)) * model_normal_quantile(u) + 0.5;
        k = (uint32_t)CLAMP(x, 0, n);
    } else {
        for (double mass = sim_pow(1 - p, n); k < n && u > mass && mass > 0; k++) {
            u -= mass;
            mass *= (n - k) * p / ((k + 1) * (1 - p));
        }
    }
    return mirrored ? n - k : k;
}

bool model_fluid_thin(model_net *net, model_account *sender, sim_packet *packet, int64_t loss_ppm)
{
    uint64_t bits = sim_stream_at2(&net->loss, packet->identity, packet->hops);
    if (packet->count == 1 && packet->followers.n <= 1)     /* the draw of a packet-level run */
        return (int64_t)sim_below(bits, 1000000) < loss_ppm;
    double p = (double)loss_ppm / 1e6;
    uint32_t lost = binomial_quantile(packet->count, p, ((double)(bits >> 24) + 0.5) * 0x1p-40);
    if (lost == packet->count)
        return true;
    /* The followers shrink by the mean loss, because queues add the variance themselves. The
     * divisor makes up for the followers of samples that are lost with their whole batch. */
    double followers = packet->followers.n * (1 - p) / (1 - sim_pow(p, packet->count));
    if (lost > 0) {
        sender->forwarded -= lost;
        model_lose_some(net, sender, packet, lost, MODEL_CAUSE_LINK_LOSS);
    }
    followers += (double)(bits & 0xffffff) * 0x1p-24;       /* rounds without bias */
    packet->followers.n = (uint32_t)followers & SIM_MOST_PACKETS;
    return false;
}

void model_fluid_held_back(sim_packet *packet, const model_fluid_hold *hold)
{
    sim_followers *f = &packet->followers;
    const double waited_us = (double)(hold->until_ns - packet->queued_ns) / 1000;
    const double past_us = packet->past_us, span_us = f->span_us;
    /* If most of the batch has waited, too, it comes at once. */
    const bool is_burst = 2 * waited_us > past_us;
    if (is_burst)
        packet->past_us = 0;
    if (waited_us + 1 >= span_us) {
        f->n = 0;
        f->span_us = 0;
        return;
    }
    /* A burst has the packets of half a step on either side of its sample. Others that have waited
     * join the followers, so that queues get all the work. */
    const double earlier_us = fmin(past_us / 2, (double)(packet->queued_ns - hold->from_ns) / 1000);
    const double joining_us = waited_us + (is_burst ? -span_us / 2 : earlier_us);
    const double per_us = f->n / span_us, left_us = span_us - waited_us;
    const double n = per_us * left_us + fmin(per_us * joining_us, (double)hold->most_packets);
    f->n = (uint32_t)CLAMP(n + 0.5, 0, SIM_MOST_PACKETS) & SIM_MOST_PACKETS;
    f->span_us = (uint32_t)left_us & SIM_LONGEST_SPAN_US;
}
