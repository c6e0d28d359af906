/* See rates.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/steady/rates.h"

#include "models/hosts/flow.h"
#include "models/hosts/mn_host.h"
#include "models/traffic/schedule.h"

/* The part of its nominal rate that a flow sends at this time. */
static double flow_activity(const model_flow_template *y, int64_t at_ns)
{
    const model_traffic_settings *t = y->settings;
    if (at_ns < t->start_ns || (t->stop_ns != 0 && at_ns >= t->stop_ns))
        return 0;
    double share = y->schedule ? model_schedule_share(y->schedule, at_ns) : 1;
    return y->schedule && y->cls->share ? y->cls->share(y->section->variant_data, share) : share;
}

model_node_rate *model_node_rates_new(const model_places *places, const model_flows *flows,
                                      int64_t at_ns)
{
    const model_settings *s = places->run->settings;
    model_node_rate *rates = g_new0(model_node_rate, places->n_nodes);
    for (uint32_t i = 0; i < model_flows_n(flows); i++) {
        const model_flow *f = &places->net->flows[i];
        int64_t packet_bytes = f->template->settings->packet_bytes, bytes;
        uint64_t fragments = f->template->answers
            ? 1 : (uint64_t)model_settings_fragments(s, packet_bytes, &bytes);
        double datagrams = (double)model_flows_nominal_bps(flows, i) / 8 / (double)packet_bytes *
                           flow_activity(f->template, at_ns);
        /* Route-optimised packets pass no agent. */
        if (places->nodes[f->node].optimises)
            datagrams *= 1 - (double)s->correspondents->route_optimise_ppm / 1e6;
        rates[f->node].packets += (float)(datagrams * (double)fragments);
        rates[f->node].bytes +=
            (float)(datagrams * (double)model_flows_queue_bytes(flows, i, fragments));
    }
    return rates;
}
