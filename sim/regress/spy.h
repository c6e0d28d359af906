/* A policy for the call test of agents. It adds each view that it gets to the fingerprint, because
 * a user's policy may depend on any part of a view. It then asks the episode's policy or, in some
 * episodes, makes a random choice, which may be invalid.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/regress/episode.h"

typedef struct sim_spy {
    mip6_policy policy;         /* an agent that runs it needs the spy as its policy_config */
    const sim_episode *episode;
    bool is_erratic;
} sim_spy;

sim_spy sim_spy_on(const sim_episode *e);
