/* Metrics of threats and defences. SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <stdio.h>

#include "models/measure/recorders.h"
#include "models/threats/threats.h"

#define NO_NODE "no node existed"

static const model_metric rows[] = {
    {"unserved_share", "nodes without service", "1", .better = -1, .share = true,
     .families = "loss",
     .help = "unavailability: mean fraction of the nodes that cannot be reached because their "
             "agent has no binding for their current address, sampled every second. It is recorded "
             "only with an attack or an enabled defence",
     .undefined = NO_NODE},
    {"unserved_peak", "peak without service", "1", .better = -1, .share = true, .families = "loss",
     .statistic = MODEL_MAXIMUM,
     .help = "largest fraction of the nodes that, in the same second, could not be reached because "
             "their agent had no binding for their current address. It is recorded only with an "
             "attack or an enabled defence",
     .undefined = NO_NODE},
    {"unserved_after", "unserved after an attack", "s", .better = -1, .families = "loss",
     .help = "lasting harm of an attack: time for which nodes still had no valid binding at their "
             "agent after the attack had ended, summed over nodes",
     .from = "the end of the last attack",
     .undefined = "there was no attack, or the last one lasted to the end"},
    {"threat_packets", "attack packets", "packets",
     .help = "messages that attackers sent; they are not counted as signalling",
     .from = MODEL_WHOLE_RUN},
    {"threat_bytes", "attack bytes", "bytes",
     .help = "bytes of the messages that attackers sent", .from = MODEL_WHOLE_RUN},
    {"threat_refused", "attack packets refused", "packets",
     .help = "attackers' messages that were dropped, whether by a defence, by the receiver's "
             "checks or by a full queue. The nearer this is to threat_packets, the less of the "
             "attack got through. Each cause of loss has its own count, such as "
             "threat_refused_ra-guard",
     .from = MODEL_WHOLE_RUN},
    {"send_messages", "signed messages", "packets",
     .help = "Neighbor Discovery messages that agents signed, with Secure Neighbor Discovery (send "
             "= on in [defence])",
     .from = MODEL_WHOLE_RUN},
    {"send_overhead_bytes", "bytes of signatures", "bytes", .better = -1,
     .help = "bytes that signatures added to neighbour discovery messages",
     .from = MODEL_WHOLE_RUN},
};

static void put_refused(const model_measure *m, const model_threats *all)
{
    uint64_t sum = 0;
    for (unsigned cause = 0; cause < MODEL_N_CAUSES; cause++) {
        sum += all->refused[cause];
        g_autofree char *name = g_strconcat("threat_refused_", model_cause_name(cause), NULL);
        model_metric_put_part(m, name, all->refused[cause], "packets");
    }
    put_run(m, "threat_refused", (double)sum);
}

static void write_threat_metrics(void *self, const model_measure *m)
{
    const model_threats *all = m->setup.places ? m->setup.places->threats : NULL;
    (void)self;
    if (!all)
        return;
    const model_service *s = &all->service;
    bool ended = all->n > 0 && all->until_ns < m->setup.end_ns;
    put_run(m, "unserved_share", model_metric_ratio((double)s->unserved, (double)s->present));
    put_run(m, "unserved_peak", s->present > 0 ? s->peak : NAN);
    put_run(m, "unserved_after", ended ? (double)s->unserved_after : NAN);
    put_run(m, "threat_packets", (double)all->packets);
    put_run(m, "threat_bytes", (double)all->bytes);
    put_refused(m, all);
    if (!m->setup.places->run->settings->defence->send)
        return;
    put_run(m, "send_messages", (double)all->signed_messages);
    put_run(m, "send_overhead_bytes", (double)all->signed_bytes);
}

const model_recorder model_recorder_threats = {rows, G_N_ELEMENTS(rows),
                                               .finish = write_threat_metrics};
