/* `steady-start` of [mobile-nodes]: the first nodes register with the agents at which the policy
 * would have placed them during a long past. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/hosts/flows.h"

typedef struct model_steady model_steady;

/* NULL if the run has no steady start. Call between model_mn_hosts_start and model_flows_start. */
model_steady *model_steady_new(const model_places *places, const model_flows *flows);
void model_steady_free(model_steady *steady);
