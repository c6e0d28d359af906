/* An episode of a call test (calls.h): a policy with random settings, an environment for the
 * protocol library, and the fingerprint of the library's results.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "mip6.h"
#include "sim/regress/draws.h"

typedef struct sim_episode {
    sim_draws draws;
    const mip6_policy *policy;
    mip6_ha_tuning tuning;
    void *settings;             /* the policy's own */
    mip6_shared *shared;        /* its traces are added to the fingerprint */
    sim_hash128 *fingerprint;
    int64_t now_ns;
} sim_episode;

/* Returns the policy of a label such as "fair:safe" or "assign:random"; NULL if the library has no
 * such policy. */
const mip6_policy *sim_episode_policy(const char *label);
/* The episode must not be moved before sim_episode_end. */
void sim_episode_begin(sim_episode *e, const char *label, sim_draws draws,
                       sim_hash128 *fingerprint);
void sim_episode_end(sim_episode *e);

/* Add a result to the fingerprint. */
static inline void sim_episode_note(const sim_episode *e, uint64_t value)
{
    sim_hash128 *f = e->fingerprint;
    f->lo = ((f->lo << 23 | f->lo >> 41) ^ value) * SIM_K3 + SIM_K0;
    f->hi += sim_fold(f->lo, SIM_K1);
}

void sim_episode_note_all(const sim_episode *e, const uint64_t *values, size_t n);
/* Add several unsigned results. They may be evaluated in any order. */
#define SIM_EPISODE_NOTE(e, ...) \
    sim_episode_note_all(e, (const uint64_t[]){__VA_ARGS__}, \
                         sizeof (uint64_t[]){__VA_ARGS__} / sizeof(uint64_t))
void sim_episode_note_bytes(const sim_episode *e, const void *bytes, size_t len);
void sim_episode_note_action(const sim_episode *e, const mip6_action *action,
                             const uint8_t *packet);
/* Members of the choice that have no meaning are left out. */
void sim_episode_note_choice(const sim_episode *e, mip6_choice choice, bool has_candidate);

/* Addresses in the home prefix. Agents have numbers below 65536. */
mip6_addr sim_episode_agent_address(uint32_t agent);
mip6_addr sim_episode_home_address(uint32_t node);
/* Each cell has a prefix of its own. */
mip6_addr sim_episode_care_of(uint32_t cell, uint32_t node);
mip6_lladdr sim_episode_lladdr(uint32_t agent);

/* The time until the next step. Most are multiples of 250 ms, as the library's time-outs are, so
 * that calls often coincide with them. */
int64_t sim_episode_pause_ns(sim_draws step);
