/* See oracle_policy.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/oracle_policy.h"

static const mip6_key keys[] = {
    {"interval", "interval, in whole seconds, at which the oracle assigns all nodes again. The "
     "oracle is an ideal central controller that knows future traffic; a shorter interval follows "
     "changes more closely",
     MIP6_UNIT_NS, MIP6_SECOND_NS, 86400 * MIP6_SECOND_NS,
     {10 * MIP6_SECOND_NS, 10 * MIP6_SECOND_NS, 10 * MIP6_SECOND_NS},
     offsetof(model_oracle_config, interval_ns), NULL},
};

const mip6_policy model_policy_oracle = {
    .abi = MIP6_POLICY_ABI,
    .name = "oracle",
    .help = "an idealised reference: assigns nodes with knowledge of their future traffic, without "
            "signalling",
    .config_size = sizeof(model_oracle_config),
    .keys = keys,
    .n_keys = sizeof keys / sizeof *keys,
};
