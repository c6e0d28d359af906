/* libFuzzer: the tables of a policy from a shared object fit, or it is said why not. Where they
 * fit, its defaults lie within its configuration.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <string.h>

#include "mip6_policy.h"
#include "sim/policy_loader/policy_file.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

enum { MAX_KEYS = 4, MAX_NAMES = 3, MAX_TEXT = 16 };

/* What is left of the input; zeros follow it. */
typedef struct bytes {
    const uint8_t *at;
    size_t len;
} bytes;

static void take(bytes *b, void *to, size_t n)
{
    size_t have = MIN(n, b->len);

    memset(to, 0, n);
    memcpy(to, b->at, have);
    b->at += have;
    b->len -= have;
}

static uint8_t take_byte(bytes *b)
{
    uint8_t byte;

    take(b, &byte, 1);
    return byte;
}

/* Mostly small numbers, because others are refused at once. */
static int64_t take_number(bytes *b)
{
    int64_t number;

    if (take_byte(b) & 1)
        return take_byte(b);
    take(b, &number, sizeof number);
    return number;
}

/* NULL where a byte is 0. */
static const char *take_text(bytes *b, char text[MAX_TEXT])
{
    bool there = take_byte(b) > 0;

    take(b, text, MAX_TEXT - 1);
    text[MAX_TEXT - 1] = '\0';
    return there ? text : NULL;
}

typedef struct tables {
    mip6_policy policy;
    mip6_key keys[MAX_KEYS];
    mip6_preset presets[2];
    const char *names[MAX_NAMES + 1];
    char texts[MAX_KEYS + MAX_NAMES + 2][MAX_TEXT];
} tables;

static mip6_choice look(const mip6_view *view)
{
    (void)view;
    return (mip6_choice){ .branch = MIP6_BRANCH_NONE };
}

static void take_key(bytes *b, tables *t, int i)
{
    mip6_key *key = &t->keys[i];

    *key = (mip6_key){ .name = take_text(b, t->texts[i]), .help = "x",
                       .unit = (mip6_unit)take_number(b), .min = take_number(b),
                       .max = take_number(b), .offset = (size_t)take_number(b),
                       .names = t->names };
    for (int p = 0; p < MIP6_N_PROFILES; p++)
        key->by_profile[p] = take_number(b);
}

static void take_tables(bytes *b, tables *t)
{
    static const char *const of_all[] = { "light", "queue-signal", "no-such-key", NULL };

    for (int i = 0; i < MAX_NAMES; i++)
        t->names[i] = take_text(b, t->texts[MAX_KEYS + i]);
    t->names[MAX_NAMES] = NULL;
    for (int i = 0; i < MAX_KEYS; i++)
        take_key(b, t, i);
    for (int i = 0; i < 2; i++) {
        t->presets[i].key = of_all[take_byte(b) % 4];
        for (int p = 0; p < MIP6_N_PROFILES; p++)
            t->presets[i].by_profile[p] = take_number(b);
    }
    t->policy = (mip6_policy){
        .abi = MIP6_POLICY_ABI, .name = take_text(b, t->texts[MAX_KEYS + MAX_NAMES]), .help = "x",
        .advertises_load = true, .look = look, .state_size = (size_t)take_number(b),
        .config_size = (size_t)take_number(b), .keys = t->keys, .n_keys = take_byte(b) % 5,
        .presets = t->presets, .n_presets = take_byte(b) % 3,
    };
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    bytes b = { data, size };
    tables t;

    take_tables(&b, &t);

    g_autofree char *problem = sim_policy_problem(&t.policy);

    for (int p = 0; problem == NULL && p < MIP6_N_PROFILES; p++) {
        g_autofree void *config = g_malloc0(t.policy.config_size);

        mip6_policy_defaults(&t.policy, (mip6_profile)p, config);
    }
    return 0;
}
