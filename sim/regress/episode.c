/* See episode.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/regress/episode.h"

#include "models/base/effect.h"

#define MS MIP6_MS_NS

/* ---- settings ------------------------------------------------------------------------------- */

/* Values that a key takes in place of its default. Keys are listed by name, so that a new key stays
 * at its default and changes no fingerprint. */
typedef struct other_values {
    const char *key;
    int64_t values[3];
} other_values;

static const other_values varied_keys[] = {
    {"load-option", {MIP6_LOAD_OPTION_8, MIP6_LOAD_OPTION_253, MIP6_LOAD_OPTION_253}},
    {"reference-packets", {5, 100, 65535}},
    {"reference-bytes", {10, 5000, 1000000}},
    {"light", {0, 1000, 500000}},
    {"mn-count-unit", {1, 2, 3}},
    {"queue-signal", {MIP6_SIGNAL_INSTANTANEOUS, MIP6_SIGNAL_EWMA, MIP6_SIGNAL_RATE}},
    {"queue-tau", {4 * MS, 4000 * MS, 16000 * MS}},
    {"advertise-capacity", {0, 1, 1}},
    {"reg-timeout-floor", {0, 250 * MS, 2000 * MS}},
    {"reg-timeout-max", {250 * MS, 1000 * MS, 3000 * MS}},
    {"switch-rate-limit", {MIP6_RATE_UNLIMITED, MIP6_RATE_FIXED, MIP6_RATE_ADAPTIVE}},
    {"switch-rate", {2, 4, 20}},
    {"switch-rate-max", {1, 2, 4}},
    {"one-unanswered", {0, 0, 1}},
    {"dwell", {0, 1, 2}},
    {"resend", {0, 1, 1}},
    {"resend-first", {250 * MS, 1000 * MS, 8000 * MS}},
    {"resend-max", {500 * MS, 2000 * MS, 6000 * MS}},
    {"resend-count", {0, 1, 255}},
    {"handover", {MIP6_HANDOVER_REGISTER, MIP6_HANDOVER_DEREGISTER, MIP6_HANDOVER_YIELD}},
    {"handoff-lifetime", {1000 * MS, 5000 * MS, 60000 * MS}},
    {"handoff-end", {MIP6_HANDOFF_END_EXPIRY, MIP6_HANDOFF_END_EXPIRY, MIP6_HANDOFF_END_MOVE}},
    {"handoff-bound", {1, 2, 5}},
    {"switch-message", {MIP6_SWITCH_DHAAD_REPLY, MIP6_SWITCH_HOME_AGENT, MIP6_SWITCH_HOME_AGENT}},
    {"drain-time", {0, 2000 * MS, 6000 * MS}},
    {"queue-full-scale", {1, 2, 4}},
    {"candidates", {MIP6_CANDIDATES_OLDEST, MIP6_CANDIDATES_BY_RATE, MIP6_CANDIDATES_BY_RATE}},
    {"retry-dropped", {0, 250 * MS, 1000 * MS}},
    /* The keys of policies. */
    {"margin", {0, 200000, 1000000}},
    {"surplus", {0, 0, 200}},
    {"far", {0, 400000, 1000000}},
    {"spill", {0, 400000, 1000000}},
    {"reserve", {0, 500000, 1000000}},
    {"slack", {0, 250000, 500000}},
    {"project-load", {0, 0, 1}},
    {"redirect-new", {0, 1, 1}},
    {"top-share", {0, 500000, 1000000}},
    {"count-top", {0, 1, 1}},
    {"count-gap", {-1, 0, 1}},
    {"count-gap-share", {0, 250000, 500000}},
    {"normalise-count", {0, 1, 1}},
    {"count-target", {0, 1, 2}},
    {"information", {0, 1, 2}},
    {"target-choice", {0, 1, 1}},
    {"target-below-self", {0, 0, 1}},
    {"binding-choice", {0, 1, 2}},
    {"high", {0, 200000, 1000000}},
    {"low", {0, 400000, 1000000}},
    {"acceptable-total", {1, 6, 20}},
    {"acceptable-nodes", {1, 4, 16}},
    {"chooser", {0, 1, 1}},
};

static void store_setting(void *settings, const mip6_key *key, int64_t value)
{
    value = CLAMP(value, key->min, key->max);
    memcpy((char *)settings + key->offset, &value, sizeof value);
}

/* Each varied key keeps its default in half of the episodes. */
static void vary_settings(sim_draws draws, const mip6_key *keys, size_t n, void *settings)
{
    for (size_t i = 0; i < G_N_ELEMENTS(varied_keys); i++) {
        const other_values *other = &varied_keys[i];
        uint32_t drawn = sim_draw_below(draws, other->key, 2 * G_N_ELEMENTS(other->values));
        for (size_t k = 0; k < n && drawn < G_N_ELEMENTS(other->values); k++)
            if (strcmp(keys[k].name, other->key) == 0)
                store_setting(settings, &keys[k], other->values[drawn]);
    }
}

const mip6_policy *sim_episode_policy(const char *label)
{
    g_autofree char *name = g_strndup(label, strcspn(label, ":"));
    return mip6_policy_find(name);
}

/* A label ends with a profile, or with a rule, which is a value of the policy's first key. */
static void set_defaults_of_label(sim_episode *e, const char *label)
{
    const char *colon = strchr(label, ':');
    int named = colon ? mip6_profile_from_name(colon + 1) : MIP6_PROFILE_SAFE;
    mip6_profile profile = named < 0 ? MIP6_PROFILE_SAFE : (mip6_profile)named;
    mip6_ha_tuning_under(e->policy, profile, &e->tuning);
    mip6_policy_defaults(e->policy, profile, e->settings);
    for (int64_t rule = 0; named < 0 && e->policy->keys->names[rule]; rule++)
        if (strcmp(e->policy->keys->names[rule], colon + 1) == 0)
            store_setting(e->settings, e->policy->keys, rule);
}

/* ---- the environment ------------------------------------------------------------------------ */

static void *episode_alloc(void *user, size_t size)
{
    (void)user;
    return g_malloc(size);
}

static void episode_free(void *user, void *memory, size_t size)
{
    (void)user;
    (void)size;
    g_free(memory);
}

static uint64_t episode_random64(void *user, uint64_t cookie, mip6_random purpose, uint64_t key)
{
    const sim_episode *e = user;
    (void)cookie;
    return sim_draws_at(sim_draws_at(sim_draws_for(e->draws, "library"), purpose), key).bits;
}

static void episode_trace(void *user, uint64_t cookie, const mip6_trace *trace)
{
    uint8_t bytes[MODEL_EFFECT_MAX];
    (void)cookie;
    sim_episode_note(user, (uint64_t)trace->now_ns);
    sim_episode_note_bytes(user, bytes, model_effect_of_trace(trace, bytes));
}

void sim_episode_begin(sim_episode *e, const char *label, sim_draws draws,
                       sim_hash128 *fingerprint)
{
    const mip6_policy *policy = sim_episode_policy(label);
    *e = (sim_episode){.draws = draws, .policy = policy, .fingerprint = fingerprint,
                       .settings = g_malloc0(policy->config_size)};
    size_t n;
    const mip6_key *keys = mip6_ha_keys(&n);
    set_defaults_of_label(e, label);
    vary_settings(draws, keys, n, &e->tuning);
    vary_settings(draws, policy->keys, policy->n_keys, e->settings);
    if (e->tuning.handover == MIP6_HANDOVER_REGISTER)
        e->tuning.switch_message = MIP6_SWITCH_DHAAD_REPLY;     /* the library allows no other */
    const mip6_env env = {.user = e, .alloc = episode_alloc, .free = episode_free,
                          .sha1 = mip6_sha1, .hmac_sha1 = mip6_hmac_sha1,
                          .random64 = episode_random64, .trace = episode_trace};
    e->shared = mip6_shared_init(g_malloc(mip6_shared_size()), &env, NULL);
}

void sim_episode_end(sim_episode *e)
{
    mip6_shared_free(e->shared);
    g_free(e->shared);
    g_free(e->settings);
}

/* ---- results -------------------------------------------------------------------------------- */

void sim_episode_note_all(const sim_episode *e, const uint64_t *values, size_t n)
{
    for (size_t i = 0; i < n; i++)
        sim_episode_note(e, values[i]);
}

void sim_episode_note_bytes(const sim_episode *e, const void *bytes, size_t len)
{
    sim_episode_note(e, sim_hash(bytes, len, 0).lo);
}

void sim_episode_note_action(const sim_episode *e, const mip6_action *action, const uint8_t *packet)
{
    SIM_EPISODE_NOTE(e, action->kind, action->mtu);
    sim_episode_note_bytes(e, &action->addr, sizeof action->addr);
    sim_episode_note_bytes(e, &action->peer, sizeof action->peer);
    if (action->kind == MIP6_ACTION_SEND)
        sim_episode_note_bytes(e, packet, action->len);
    if (action->has_lladdr)
        sim_episode_note_bytes(e, &action->dst, sizeof action->dst);
}

void sim_episode_note_choice(const sim_episode *e, mip6_choice choice, bool has_candidate)
{
    sim_episode_note(e, choice.branch);
    if (choice.branch != MIP6_BRANCH_NONE)
        SIM_EPISODE_NOTE(e, choice.peer, has_candidate ? choice.candidate : 0);
}

/* ---- addresses and time --------------------------------------------------------------------- */

/* 2001:db8:0:SUBNET::KIND:NUMBER */
static mip6_addr episode_address(uint32_t subnet, uint8_t kind, uint32_t number)
{
    mip6_addr a = {{0x20, 0x01, 0x0d, 0xb8, [13] = kind}};
    mip6_put16(a.b + 6, (uint16_t)subnet);
    mip6_put16(a.b + 14, (uint16_t)number);
    return a;
}

mip6_addr sim_episode_agent_address(uint32_t agent)
{
    return episode_address(1, 0xa, agent);
}

mip6_addr sim_episode_home_address(uint32_t node)
{
    return episode_address(1, 0xb, node);
}

mip6_addr sim_episode_care_of(uint32_t cell, uint32_t node)
{
    return episode_address(2 + cell, 0xc, node);
}

mip6_lladdr sim_episode_lladdr(uint32_t agent)
{
    mip6_lladdr ll = {{0x02}};
    mip6_put16(ll.b + 4, (uint16_t)agent);
    return ll;
}

int64_t sim_episode_pause_ns(sim_draws step)
{
    if (sim_draw_one_in(step, "long pause", 200))
        return SIM_DRAW_FROM(int64_t, step, "pause", 5, 10, 30, 100) * MIP6_SECOND_NS;
    return SIM_DRAW_FROM(int64_t, step, "pause", 0, 0, 0, 0, 0, 250, 250, 250, 500, 1000) * MS;
}
