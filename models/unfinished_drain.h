/* Finds the nodes that a draining agent still served when it stopped, and the setting that would
 * have let them leave. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/world_parts.h"

typedef struct model_unfinished_drain {
    bool has_dropped_advertisement;     /* The owner sets this when a full queue drops one. */
    uint64_t nodes;                     /* cut off in all drains, also in the warm-up */
    const char *remedy;                 /* for the last of these drains; interned */
} model_unfinished_drain;

/* Call it when an agent has lost its bindings, whatever the cause. */
void model_unfinished_drain_count(model_unfinished_drain *drain, const model_places *places,
                                  uint32_t agent);
/* Returns whether it has added a note. */
bool model_unfinished_drain_note(const model_unfinished_drain *drain, GArray *notes);
