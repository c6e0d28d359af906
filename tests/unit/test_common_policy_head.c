/* The comments at the beginning of a policy that is a program.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <string.h>

#include "sim/policy_loader/policy_program.h"

/* Programs are static here, because a policy that was read is never freed. */

#define FIRST "#!/bin/x\n"

static const mip6_key *key_of(const sim_program *p, const char *name)
{
    for (size_t i = 0; i < p->policy.n_keys; i++)
        if (strcmp(p->policy.keys[i].name, name) == 0)
            return &p->policy.keys[i];
    cr_assert_fail("no key %s", name);
    return NULL;
}

Test(common_policy_head, defaults_show_units)
{
    static const char text[] =
        FIRST "# policy.gap = 12.5 %  # a share\n// policy.pause = 3 s\n"
        "-- policy.most = 7\n; policy.eager = on\n% policy.rate=5 /s\n# policy.net = ./w.json\n"
        "policy.none = 1\n# policy.light = 30 %\n# policy.every = 2 s\n";
    static const struct {
        const char *name;
        mip6_unit unit;
        int64_t value;
    } rows[] = {
        {"gap", MIP6_UNIT_PPM, 125000}, {"pause", MIP6_UNIT_NS, 3000000000},
        {"most", MIP6_UNIT_NONE, 7}, {"eager", MIP6_UNIT_BOOL, 1}, {"rate", MIP6_UNIT_PER_S, 5},
        {"every", MIP6_UNIT_NS, 2000000000},
    };
    static sim_program p;
    GError *error = NULL;
    cr_assert(sim_program_read_head(&p, "/x/3-My rule.py", text, &error), "%s",
              error ? error->message : "");
    cr_assert_str_eq(p.policy.name, "my-rule");
    cr_assert_eq(p.occasions, SIM_ON_MOVE);
    cr_assert_eq(p.policy.n_keys, SIM_PROGRAM_KEYS + 6);
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        const mip6_key *key = key_of(&p, rows[i].name);
        cr_assert_eq(key->unit, rows[i].unit, "%s", rows[i].name);
        cr_assert_eq(key->by_profile[MIP6_PROFILE_TUNED], rows[i].value, "%s", rows[i].name);
    }
    cr_assert_str_eq(key_of(&p, "gap")->help, "a share");
    cr_assert_str_eq(key_of(&p, "net")->names[0], "/x/w.json");
    const mip6_preset *last = &p.policy.presets[p.policy.n_presets - 1];
    while (strcmp(last->key, "light") != 0)
        cr_assert(last-- > p.policy.presets);
    cr_assert_eq(last->by_profile[MIP6_PROFILE_SAFE], 300000);
}

Test(common_policy_head, ordinary_words_name_settings)
{
    static const char *const words[] = {"limit", "high", "weight", "low", "rate", "gap",
                                        "threshold", "heavy", "wait", "window", "alpha", "eager"};
    g_autoptr(GString) text = g_string_new(FIRST);
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++)
        g_string_append_printf(text, "# policy.%s = 0.024\n", words[i]);
    static sim_program p;
    GError *error = NULL;
    cr_assert(sim_program_read_head(&p, "/x/r.py", text->str, &error), "%s",
              error ? error->message : "");
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++)
        cr_assert_eq(key_of(&p, words[i])->unit, MIP6_UNIT_REAL);
}

Test(common_policy_head, what_is_wrong_is_told_with_its_line)
{
    static const char *const rows[][2] = {
        {"# policy.ligth = 30 %", "r.py:2: policy.ligth: [policy] has no such key; did you mean"},
        {"# policy.light = 3 s", "policy.light: "},
        {"# policy.gap = wide", "`wide` is not a value"},
        {"# policy.a1 = 1\n# policy.a1 = 2", "r.py:3: policy.a1: is given twice"},
        {"# policy.questions = move, moves", "`moves` is not a question"},
    };
    static sim_program programs[G_N_ELEMENTS(rows)];
    for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
        GError *error = NULL;
        g_autofree char *text = g_strconcat(FIRST, rows[i][0], "\n", NULL);
        cr_assert_not(sim_program_read_head(&programs[i], "/x/r.py", text, &error), "%s", text);
        cr_assert(strstr(error->message, rows[i][1]), "%s", error->message);
        g_error_free(error);
    }
}
