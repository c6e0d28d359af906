/* Transfers: objects that mobile nodes download or upload, one after the other. Their senders
 * react to loss and delay (traffic/transport.h).
 *
 * A transfer uses two flows between the same node and correspondent: one for data, the other one
 * for acknowledgements and requests.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/hosts/places.h"

typedef struct model_transfers model_transfers;

/* The class of flows that carry objects. */
extern const sim_entity_class model_transfer_class;

/* The transfers of n nodes of a [traffic NAME] group, in one direction. Their data flows begin at
 * index `first` of net->flows, and the flows of acknowledgements follow. */
model_transfers *model_transfers_new(uint32_t first, uint32_t n);
void model_transfers_free(model_transfers *transfers);
/* Call once for each flow of a transfer, after flow->next_ns was drawn. id: the flow's entity. */
void model_transfers_start(model_flow *flow, sim_id id);
uint32_t model_transfers_missing(const model_flow *data);
/* A packet has reached its application. Call before it is consumed. */
void model_transfers_arrived(const model_places *places, const sim_packet *packet, int64_t now_ns);

/* At the end of the run: reports incomplete objects, as far as they have arrived. */
void model_transfers_finish(const model_transfers *transfers, const model_flow *flows);

/* Size of a packet with an acknowledgement. */
enum { MODEL_ANSWER_BYTES = 80 };
