/* Random numbers for call tests. Each is a function of a seed and a name, so it depends neither on
 * the order in which a compiler evaluates expressions, nor on which other numbers are drawn.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <stdbool.h>

#include "sim/engine/hash.h"

typedef struct sim_draws {
    uint64_t bits;
} sim_draws;

/* Independent draws for the element of a list, or for a step. */
static inline sim_draws sim_draws_at(sim_draws d, uint64_t index)
{
    return (sim_draws){sim_fold(d.bits ^ SIM_K0, (index + 1) * SIM_K3 ^ SIM_K1)};
}

/* These are always inlined, so that the compiler hashes constant names. */
#define SIM_DRAWS_INLINE static inline __attribute__((always_inline, flatten))

SIM_DRAWS_INLINE sim_draws sim_draws_for(sim_draws d, const char *name)
{
    return sim_draws_at(d, sim_hash_name(name));
}

/* A number in [0, n). */
SIM_DRAWS_INLINE uint32_t sim_draw_below(sim_draws d, const char *name, uint32_t n)
{
    return (uint32_t)((sim_draws_for(d, name).bits >> 32) * n >> 32);
}

SIM_DRAWS_INLINE bool sim_draw_one_in(sim_draws d, const char *name, uint32_t n)
{
    return sim_draw_below(d, name, n) == 0;
}

/* One of the values, as a `type`. To make a value more likely, list it several times. */
#define SIM_DRAW_FROM(type, d, name, ...) \
    ((const type[]){__VA_ARGS__}[ \
        sim_draw_below(d, name, sizeof (type[]){__VA_ARGS__} / sizeof(type))])
