/* The preference that an agent advertises falls as its load rises, so that DHAAD lists lightly
 * loaded agents first. No node is moved.
 *
 *   RFC 6275 sections 7.4 and 10.5
 * SPDX-License-Identifier: BSD-2-Clause */

#include "mip6_policy.h"

#define STEPS 16u

typedef struct preference_config {
    int64_t acceptable;
} preference_config;

typedef struct preference_state {
    uint8_t step;       /* step of the load that was last advertised, 0..16 */
    bool known;
} preference_state;

/* The load as a fraction: of the queue or, if that is larger, of the acceptable number of nodes. */
typedef struct load {
    uint64_t part, whole;
} load;

static load preference_load_of(const mip6_view *view)
{
    const preference_config *c = view->config;
    load queue = {view->queue, UINT16_MAX};
    load count = {(uint64_t)view->mn_count * view->mn_count_unit, (uint64_t)c->acceptable};
    return c->acceptable && count.part * queue.whole > queue.part * count.whole ? count : queue;
}

static bool reaches(const load *u, uint32_t sixteenths)
{
    return u->part * STEPS >= u->whole * sixteenths;
}

static uint8_t step_of(const load *u)
{
    uint8_t step = 0;
    while (step < STEPS && reaches(u, step + 1u))
        step++;
    return step;
}

/* The preference changes only when the load is 0, or a whole step outside the advertised one.
 * Otherwise a load between two steps could change the order of agents with each advertisement. */
static uint16_t dynamic_preference(const mip6_view *view, uint16_t configured)
{
    (void)configured;
    preference_state *state = view->state;
    load u = preference_load_of(view);
    uint8_t step = step_of(&u);
    bool above = reaches(&u, state->step + 2u);
    bool below = state->step > 0 && !reaches(&u, state->step - 1u), empty = u.part == 0;
    if (!state->known || above || below || empty) {
        state->step = step;
        state->known = true;
    }
    return state->step < STEPS ? (uint16_t)(STEPS - state->step) : 1;
}

static const mip6_key keys[] = {
    {"acceptable-nodes",
     "number of nodes at which an agent counts as full. An agent advertises a lower preference, "
     "and so attracts fewer new nodes, as its node count approaches this value or as its queue "
     "grows; 0: only the queue counts",
     MIP6_UNIT_NONE, 0, 1000000000, {0, 0, 0}, offsetof(preference_config, acceptable), NULL},
};

const mip6_policy mip6_policy_dynamic_preference = {
    .abi = MIP6_POLICY_ABI,
    .name = "dynamic-preference",
    .help = "the advertised preference falls as the load rises; no reassignment (RFC 6275 10.5)",
    .state_size = sizeof(preference_state),
    .config_size = sizeof(preference_config),
    .keys = keys,
    .n_keys = sizeof keys / sizeof *keys,
    .preference = dynamic_preference,
};
