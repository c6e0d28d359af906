/* Conditions under which an approximation is known to err, and which only a run reveals. Those that
 * the scenario reveals are in models/config/support_table.c. hazards.c passes its events on.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/hosts/places.h"
#include "sim/engine/note.h"

/* Signalling messages that full queues have dropped. */
typedef struct model_dropped_signalling {
    uint64_t updates, acknowledgements;
    uint64_t redundancy;            /* VRRP advertisements, and messages between peers */
} model_dropped_signalling;

/* Counts of the time after the warm-up. Initialise to 0. */
typedef struct model_weaknesses {
    uint64_t updates;               /* Binding Updates that agents have received */
    model_dropped_signalling signalling;            /* at agents and links */
    uint64_t dropped_at_agents, dropped_at_links;           /* packets of flows, by full queues */
    uint64_t dropped_early;         /* those of them whose batch's step began in the warm-up */
    double early_steps_ns;          /* the length of that step, summed over these packets */
    double worst_overload;          /* see model_measure_worst_overload */
    /* Reassignments from agent i to j, less those from j to i, at [i * agents + j]. Borrowed; it
     * has model_weaknesses_pairs elements. */
    int32_t *net_reassignments;
} model_weaknesses;

size_t model_weaknesses_pairs(const model_settings *settings);
void model_weaknesses_traced(model_weaknesses *counts, const model_places *places,
                             const model_traced *traced);
void model_weaknesses_lost(model_weaknesses *counts, const sim_packet *packet, unsigned cause,
                           int64_t warm_up_ns);
/* Appends a sim_note for each kind of condition that was met. */
void model_weaknesses_notes(const model_weaknesses *counts, const model_places *places,
                            GArray *notes);
