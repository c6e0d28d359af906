/* A flow, for the other files of models/hosts. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <assert.h>

#include "models/hosts/flows.h"
#include "models/traffic/traffic.h"

enum { MODEL_FLOW_HEADER = MIP6_IPV6_HEADER + MIP6_UDP_HEADER };

/* What flows with the same [traffic NAME], direction and correspondent share. */
typedef struct model_flow_template {
    _Alignas(SIM_LINE) const model_places *places;
    model_flows *flows;
    const sim_section *section;     /* [traffic NAME] */
    const model_traffic_settings *settings;
    const model_traffic_class *cls;
    const struct model_schedule *schedule;      /* may be NULL */
    struct model_transfers *transfers;  /* NULL: the group has no objects */
    uint32_t correspondent;
    uint32_t virtual_bytes;         /* payload of a packet */
    uint32_t most;                  /* most packets that one simulated packet may stand for */
    /* These are the reverse flows, which carry the acknowledgements of `transfers`. */
    bool answers;
    bool down;                      /* to the node */
    bool fits;                      /* packets need not be fragmented */
    uint8_t node_at;                /* offset of the node's interface identifier in `header` */
    uint8_t header[MODEL_FLOW_HEADER];  /* with interface identifier 0 for the node */
} model_flow_template;

static_assert(sizeof(model_flow) == SIM_LINE, "there may be a million");

/* Index in net->flows. */
uint32_t model_flow_index(const model_flow *flow);
/* Does the source follow the group's schedule by a clock that runs slower (schedule.h)? */
static inline bool model_flow_is_slowed(const model_flow_template *template)
{
    return template->schedule && !template->cls->pairs;
}
/* From when to when the flow sends; SIM_NEVER: as long as the run lasts. */
void model_flow_life(const model_flow *flow, int64_t *begins_ns, int64_t *ends_ns);
/* For sim_entity_class.name. */
char *model_flow_entity_name(const void *flow);
/* Send a packet whose payload begins with these 16 bytes; NULL: with zeros. id: the flow's
 * entity. */
void model_flow_send(model_flow *flow, sim_id id, const uint64_t payload[2], int64_t now_ns);
/* Set flow->next_ns to the time of the next packet or object; SIM_NEVER: there is none. */
void model_flow_draw_next(model_flow *flow, int64_t now_ns);
uint32_t model_flow_draw_object(model_flow *flow);
