/* See transfers.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/hosts/transfers.h"

#include <string.h>

#include "models/hosts/flow.h"
#include "models/hosts/mn_host.h"
#include "models/traffic/transport.h"
#include "sim/engine/block.h"

/* The transfers of one data flow, one after the other. */
typedef struct transfer {
    _Alignas(SIM_LINE) model_transport transport;
    int64_t began_ns;
    int64_t heard_ns;           /* when the time-out began */
    int64_t free_ns;            /* when the sender may send again (pacing) */
    int64_t due_ns;             /* when the timer expires, if it is armed */
    sim_timer timer;            /* for the next object, the next packets, or a time-out */
    sim_id data, answers;       /* entities of the two flows */
} transfer;

static_assert(sizeof(transfer) == 2 * SIM_LINE, "there may be a million");

struct model_transfers {
    uint32_t first, n;
    transfer *all;              /* by data flow */
    uint32_t *early;            /* by data flow: packets of its object that came in the warm-up */
};

static transfer *transfer_of(const model_flow *data)
{
    const model_transfers *group = data->template->transfers;
    return &group->all[model_flow_index(data) - group->first];
}

static uint32_t *early_packets_of(const model_flow *data)
{
    const model_transfers *group = data->template->transfers;
    return &group->early[model_flow_index(data) - group->first];
}

static const model_transport_settings *settings_of(const model_flow *data)
{
    return data->template->section->variant_data;
}

/* ---- messages ------------------------------------------------------------------------------- */

/* The content of an acknowledgement. A request for an object says that nothing has arrived. */
typedef struct answer {
    model_arrivals arrived;
    int64_t sent_ns;            /* when the acknowledged packet was sent */
} answer;

static void send_answer(model_flow *data, const transfer *t, int64_t sent_ns, int64_t now_ns)
{
    const model_arrivals *a = &t->transport.arrived;
    const uint64_t payload[] = {GUINT64_TO_BE((uint64_t)a->next << 32 | a->n),
                                GUINT64_TO_BE((uint64_t)sent_ns)};
    model_flow_send(data + data->template->transfers->n, t->answers, payload, now_ns);
}

/* The UDP payload is found from the end of the packet, because headers vary. */
static answer read_answer(const sim_packet *packet)
{
    enum { PAYLOAD = MODEL_ANSWER_BYTES - MODEL_FLOW_HEADER };
    uint64_t payload[2];
    memcpy(payload, packet->bytes + packet->head + sim_packet_length(packet) - PAYLOAD,
           sizeof payload);
    uint64_t arrived = GUINT64_FROM_BE(payload[0]);
    return (answer){.arrived = {.next = (uint32_t)(arrived >> 32), .n = (uint32_t)arrived},
                    .sent_ns = (int64_t)GUINT64_FROM_BE(payload[1])};
}

/* ---- the sender ----------------------------------------------------------------------------- */

/* Make the timer expire by at_ns. It may expire too early: its handler then sets it again, which is
 * cheaper than moving it at each acknowledgement. */
static void wake(const model_flow *data, transfer *t, int64_t at_ns)
{
    if (at_ns == SIM_NEVER || (sim_timer_armed(&t->timer) && t->due_ns <= at_ns))
        return;
    sim_engine *engine = data->template->places->net->engine;
    t->due_ns = MAX(at_ns, sim_now(engine) + 1);
    sim_timer_set(engine, &t->timer, t->data, 0, t->due_ns);
}

/* Sends up to two packets at a time, for fewer events. */
static void send_window(model_flow *data, transfer *t, int64_t now_ns)
{
    enum { AT_ONCE = 2 };
    uint32_t room = model_transport_room(&t->transport, settings_of(data), data->sent);
    while (room > 0 && t->free_ns <= now_ns) {
        uint32_t n = MIN(room, AT_ONCE);
        for (uint32_t i = 0; i < n; i++)
            model_flow_send(data, t->data, NULL, now_ns);
        t->free_ns = now_ns + n * model_transport_gap_ns(&t->transport, settings_of(data));
        room -= n;
    }
    if (room > 0)
        wake(data, t, t->free_ns);
}

static void answered(model_flow *data, transfer *t, const answer *a, int64_t now_ns)
{
    bool is_request = a->arrived.next == t->transport.first && a->arrived.n == 0;
    if (t->transport.n == 0 || (!is_request && a->arrived.next <= t->transport.acked.next))
        return;             /* an old answer */
    model_transport_acked(&t->transport, settings_of(data), a->arrived, a->sent_ns, data->sent,
                          now_ns);
    t->heard_ns = now_ns;
    send_window(data, t, now_ns);
}

/* ---- objects -------------------------------------------------------------------------------- */

static void transfer_ask(model_flow *data, transfer *t, int64_t now_ns)
{
    if (data->template->down)
        send_answer(data, t, now_ns, now_ns);
    else
        send_window(data, t, now_ns);
}

static void transfer_begin(model_flow *data, transfer *t, int64_t now_ns)
{
    model_transport_start(&t->transport, settings_of(data), model_flow_draw_object(data),
                          data->sent);
    t->began_ns = t->heard_ns = t->free_ns = now_ns;
    *early_packets_of(data) = 0;
    transfer_ask(data, t, now_ns);
}

static void transfer_notify(const model_flow *data, const transfer *t)
{
    const model_transport *done = &t->transport;
    const model_flow_template *y = data->template;
    const model_transferred what = {
        .node = data->node, .group = y->section->name, .began_ns = t->began_ns,
        .bytes = (uint64_t)done->arrived.n * (uint64_t)y->settings->packet_bytes,
        .early_bytes = (uint64_t)*early_packets_of(data) * (uint64_t)y->settings->packet_bytes,
        .packets = done->n, .lost = done->arrived.next - done->first - done->arrived.n,
        .complete = done->arrived.n == done->n};
    MODEL_NOTIFY(&y->places->net->observers, transferred, &what);
}

static void transfer_end(model_flow *data, transfer *t, int64_t now_ns)
{
    transfer_notify(data, t);
    t->transport.n = 0;
    model_flow_draw_next(data, now_ns);
    wake(data, t, data->next_ns);
}

static void timed_out(model_flow *data, transfer *t, int64_t now_ns)
{
    model_transport_timed_out(&t->transport);
    t->heard_ns = now_ns;
    if (data->sent == t->transport.acked.next)
        transfer_ask(data, t, now_ns);
    else
        model_flow_send(data, t->data, NULL, now_ns);
}

/* The node has left, so its current object remains unfinished. */
static void transfer_abandon(const model_flow *data, transfer *t)
{
    if (t->transport.n > 0)
        transfer_notify(data, t);
    t->transport.n = 0;
}

static void due(model_flow *data, transfer *t, int64_t now_ns)
{
    if (!model_mn_exists(&data->template->places->nodes[data->node])) {
        transfer_abandon(data, t);
        model_flow_draw_next(data, now_ns);
    } else if (t->transport.n == 0) {
        if (now_ns >= data->next_ns)
            transfer_begin(data, t, now_ns);
    } else if (now_ns >= t->heard_ns + model_transport_timeout_ns(&t->transport)) {
        timed_out(data, t, now_ns);
    } else {
        send_window(data, t, now_ns);
    }
}

static void transfer_handle(void *self, const sim_event *event)
{
    model_flow *data = self;
    transfer *t = transfer_of(data);
    sim_timer_fired(data->template->places->net->engine, &t->timer, event);
    if (data->template->places->nodes[data->node].gone) {
        transfer_abandon(data, t);
        return;
    }
    due(data, t, event->time_ns);
    wake(data, t, t->transport.n == 0 ? data->next_ns
                                      : t->heard_ns + model_transport_timeout_ns(&t->transport));
}

void model_transfers_arrived(const model_places *places, const sim_packet *packet, int64_t now_ns)
{
    model_flow *flow = &places->net->flows[packet->flow];
    const model_transfers *group = flow->template->transfers;
    if (!group)
        return;
    if (flow->template->answers) {
        answer a = read_answer(packet);
        answered(flow - group->n, transfer_of(flow - group->n), &a, now_ns);
        return;
    }
    transfer *t = transfer_of(flow);
    if (t->transport.n == 0 || !model_transport_arrived(&t->transport, packet->number))
        return;
    if (now_ns < places->net->warm_up_ns)
        *early_packets_of(flow) = t->transport.arrived.n;
    send_answer(flow, t, packet->created_ns, now_ns);
    if (t->transport.arrived.n == t->transport.n)
        transfer_end(flow, t, now_ns);
}

const sim_entity_class model_transfer_class = {
    .kind = "flow", .handle = transfer_handle, .name = model_flow_entity_name};

/* ---- life ----------------------------------------------------------------------------------- */

model_transfers *model_transfers_new(uint32_t first, uint32_t n)
{
    model_transfers *group = g_new(model_transfers, 1);
    *group = (model_transfers){first, n, sim_block_new(n, sizeof *group->all), g_new0(uint32_t, n)};
    return group;
}

void model_transfers_free(model_transfers *group)
{
    sim_block_free(group->all);
    g_free(group->early);
    g_free(group);
}

void model_transfers_start(model_flow *flow, sim_id id)
{
    if (flow->template->answers) {
        transfer_of(flow - flow->template->transfers->n)->answers = id;
        return;
    }
    transfer *t = transfer_of(flow);
    t->data = id;
    wake(flow, t, flow->next_ns);
}

uint32_t model_transfers_missing(const model_flow *data)
{
    const model_transport *t = &transfer_of(data)->transport;
    return t->n - MIN(t->arrived.n, t->n);
}

void model_transfers_finish(const model_transfers *group, const model_flow *flows)
{
    for (uint32_t i = 0; i < group->n; i++)
        if (group->all[i].transport.n > 0)
            transfer_notify(&flows[group->first + i], &group->all[i]);
}
