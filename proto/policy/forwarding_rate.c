/* The draft's rule with another load figure: the forwarded bytes as a share of the capacity,
 * instead of the queue length. A queue grows only when it is nearly too late; the forwarding rate
 * shows the load earlier.
 *
 *   The load index of Faizan et al., 2005
 * SPDX-License-Identifier: BSD-2-Clause */

#include "policy/hybrid.h"

#include "mip6.h"

static const mip6_preset presets[] = {
    {"queue-signal", {MIP6_SIGNAL_RATE, MIP6_SIGNAL_RATE, MIP6_SIGNAL_RATE}},
    {"light", {600000, 600000, 600000}},
    /* As in hybrid.c. */
    {"queue-tau", {MIP6_SECOND_NS, MIP6_SECOND_NS, 10 * MIP6_SECOND_NS}},
    {"queue-full-scale", {1, 1, 4}},
    {"dwell", {0, 0, 0}},
    {"candidates", {MIP6_CANDIDATES_OLDEST, MIP6_CANDIDATES_OLDEST, MIP6_CANDIDATES_BY_RATE}},
};

const mip6_policy mip6_policy_forwarding_rate = {
    .abi = MIP6_POLICY_ABI,
    .name = "forwarding-rate",
    .help = "like hybrid, but with utilisation (offered rate divided by capacity) in place of "
            "queue length (Faizan 2005)",
    .advertises_load = true,
    .config_size = sizeof(mip6_hybrid_config),
    .keys = mip6_hybrid_keys,
    .n_keys = MIP6_HYBRID_N_KEYS,
    .presets = presets,
    .n_presets = sizeof presets / sizeof *presets,
    .look = mip6_hybrid_look,
    .may_move = mip6_hybrid_may_move,
};
