/* The error of the load metrics where agents pass payload on without ESP (PROTOCOL 13).
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/measure/measure.h"

/* Loads include ESP's processing time for every packet, also for those that a secondary only passes
 * on to the primary. Returns the largest share of an agent's offered_load that is due to this. */
double model_measure_unspent_esp_share(const model_measure *m);
