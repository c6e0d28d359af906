/* A fluid queue whose service time changes during a run (queue.c).
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/fluid/fluid.h"

/* Replaces these members of the queue's model_fluid_service. The workload stays as it is. */
void model_fluid_queue_set_speed(model_fluid_queue *queue, double byte_ns, double packet_ns);
