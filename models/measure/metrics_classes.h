/* Divides the downtime among the classes of nodes and the sites. These functions do nothing in a
 * scenario that has neither.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/measure/downtime.h"

/* A period without a path begins. It counts for the node's current site. */
void model_classes_begin_period(const model_measure *m, uint32_t node, bool to_node);
/* That period has ended. outage: NULL unless it was an outage of a failure. */
void model_classes_add_period(const model_measure *m, uint32_t node, bool to_node,
                              const model_downtime_sum *period, const model_outage *outage);
