/* models/config/support: the table of features and approximations, and its query.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/start.h"
#include "models/config/support.h"
#include "world_fixture.h"

/* ---- the table ------------------------------------------------------------------------------- */

static void expect_declared(const sim_group *group, const char *key, const char *value)
{
    cr_expect(model_feature_of(group, key, value) != NULL,
              "%s%s%s of [%s] has no row in models/config/support_table.c", key, value ? " = " : "",
              value ? value : "", group->name);
}

static void expect_keys_declared(const sim_group *group, const sim_key *keys, size_t n)
{
    for (size_t k = 0; k < n; k++) {
        const sim_key *key = &keys[k];
        if (g_strcmp0(key->name, group->select) == 0 || g_strcmp0(key->name, group->select2) == 0)
            continue;
        if (key->kind != SIM_KEY_CHOICE)
            expect_declared(group, key->name, NULL);
        for (size_t i = 0; key->kind == SIM_KEY_CHOICE && key->choices[i]; i++)
            expect_declared(group, key->name, key->choices[i]);
    }
}

Test(models_support, every_key_and_model_is_declared)
{
    size_t n;
    const sim_group *const *groups = model_groups(&n);
    for (size_t i = 0; i < n; i++) {
        const sim_group *group = groups[i];
        expect_keys_declared(group, group->keys, group->n_keys);
        /* A new policy and its keys need no rows: without them they count as untested. */
        for (size_t v = 0; v < group->n_variants && strcmp(group->name, "policy") != 0; v++) {
            g_auto(GStrv) names = g_strsplit(group->variants[v].name, ":", 2);
            expect_declared(group, group->select, names[0]);
            if (names[1])
                expect_declared(group, group->select2, names[1]);
            expect_keys_declared(group, group->variants[v].keys, group->variants[v].n_keys);
        }
    }
}

static bool group_has_key(const sim_group *group, const char *key)
{
    bool has = sim_key_find(group->keys, group->n_keys, key) != NULL;
    for (size_t v = 0; v < group->n_variants; v++)
        has |= sim_key_find(group->variants[v].keys, group->variants[v].n_keys, key) != NULL;
    return has;
}

static bool supports_anything(const model_feature *row)
{
    bool any = false;
    for (int a = 0; a < MODEL_N_APPROXIMATIONS; a++)
        any |= row->with[a].level == MODEL_SUPPORTED;
    return any;
}

/* Simulations ignore [live], so it is the one section whose future keys may count as supported. */
Test(models_support, rows_declare_existing_keys_once_and_support_no_future_ones)
{
    size_t n, n_groups;
    const model_feature *rows = model_features(&n);
    const sim_group *const *groups = model_groups(&n_groups);
    for (const model_feature *row = rows; row < rows + n; row++) {
        cr_assert(row->keys || row->applies, "%s never applies", row->name);
        g_auto(GStrv) words = g_strsplit(row->keys ? row->keys : "", " ", -1);
        const sim_group *group = NULL;
        for (char **word = words; *word; word++) {
            g_auto(GStrv) parts = g_strsplit_set(*word, "[]=,", -1);
            if (**word == '[')
                group = sim_scenario_group(groups, n_groups, parts[1]);
            cr_assert_not_null(group, "%s: %s", row->name, *word);
            if (**word == '*')
                cr_expect(!supports_anything(row) || !strcmp(group->name, "live"), "%s", row->name);
            else if (**word != '[')
                cr_expect(group_has_key(group, parts[0]) &&
                          model_feature_of(group, parts[0], parts[1]) == row, "%s", *word);
        }
    }
}

/* ---- the query ------------------------------------------------------------------------------- */

#define POISSON "[traffic]\nmodel = poisson\n"

/* part: text that the obstacle must contain; NULL if there must be none. */
static void expect_support(const char *text, model_approximation approximation,
                           model_support expected, const char *part)
{
    g_autoptr(sim_config) config = config_from(text, NULL);
    model_settings *s = model_settings_new(config, NULL);
    cr_assert_not_null(s, "%s", text);
    model_support level;
    g_autofree char *obstacle = model_obstacle(s, approximation, &level);
    cr_expect_eq(level, expected, "%s: %s", text, obstacle ? obstacle : "no obstacle");
    cr_expect(part ? obstacle && strstr(obstacle, part) : !obstacle, "%s: %s", text,
              obstacle ? obstacle : "no obstacle");
    model_settings_free(s);
}

Test(models_support, a_key_counts_only_if_it_differs_from_its_default)
{
    expect_support("[traffic]\nphase = random\n", MODEL_FLUID, MODEL_SUPPORTED, NULL);
    expect_support("[traffic a]\nphase = zero\n", MODEL_FLUID, MODEL_UNSUPPORTED,
                   "(phase = zero of [traffic a])");
    expect_support(POISSON "[home-agent ha1]\nlegacy = off\n", MODEL_SAMPLE, MODEL_SUPPORTED, NULL);
    expect_support(POISSON "[home-agent ha1]\nlegacy = on\n", MODEL_SAMPLE, MODEL_UNSUPPORTED,
                   "legacy of [home-agent ha1]");
}

Test(models_support, a_default_model_counts_and_the_worst_level_wins)
{
    expect_support("[access]\nhome-cell = 0\n", MODEL_SAMPLE, MODEL_REFUSED, "model = cbr");
    expect_support("[access]\nhome-cell = 0\n[system]\nkind = active-standby\n", MODEL_STEADY_START,
                   MODEL_IGNORED, "active-standby");
    expect_support("[policy]\nname = fair\nqueue-signal = instantaneous\n", MODEL_FLUID,
                   MODEL_REFUSED, "instantaneous");
}

Test(models_support, an_undeclared_key_is_not_supported)
{
    g_autoptr(sim_config) config = config_from("[access]\nrouters = 2\n" POISSON, NULL);
    model_settings *s = model_settings_new(config, NULL);
    sim_section *access = (sim_section *)sim_config_section(config, "access");
    sim_group group = *access->group;
    g_autofree sim_key *keys = g_memdup2(group.keys, group.n_keys * sizeof *keys);
    keys[sim_key_find(keys, group.n_keys, "routers") - keys].name = "novelty";
    group.keys = keys;
    access->group = &group;
    for (model_approximation a = 0; a < MODEL_N_APPROXIMATIONS; a++) {
        model_support level;
        g_autofree char *obstacle = model_obstacle(s, a, &level);
        cr_expect_eq(level, MODEL_UNSUPPORTED);
        cr_expect_str_eq(obstacle, "novelty of [access]");
    }
    model_settings_free(s);
}

Test(models_support, a_steady_start_needs_a_quiet_warm_up)
{
#define WARM "[scenario]\nwarm-up = 30 s\n"
    static const char *const quiet[] = {
        WARM POISSON "start = 30 s\n", WARM POISSON "schedule = 0 s 60 %, 30 s 100 %\n",
        WARM "[home-agent ha1]\njoin = 30 s\n", WARM "[failure f]\nagent = ha1\nat = 28 s\n"};
    static const char *const changing[] = {
        WARM POISSON "start = 10 s\n", WARM POISSON "stop = 20 s\n",
        WARM POISSON "schedule = 10 s 0 %, 20 s 100 %\n", WARM "[home-agent ha1]\njoin = 10 s\n",
        WARM "[mobile-nodes]\ncrowd = 5\ncrowd-start = 20 s\n",
        WARM "[failure f]\nagent = ha1\nat = 10 s\n",
        WARM "[failure f]\nagent = ha1\nat = 26 s\nuntil = 29 s\n"};
    expect_support(WARM "[home-agents]\nmax-bindings = 5\n[home-agent ha1]\njoin = 30 s\n",
                   MODEL_STEADY_START, MODEL_UNSUPPORTED, "at their session limits");
    for (size_t i = 0; i < G_N_ELEMENTS(quiet); i++)
        expect_support(quiet[i], MODEL_STEADY_START, MODEL_SUPPORTED, NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(changing); i++)
        expect_support(changing[i], MODEL_STEADY_START, MODEL_UNSUPPORTED, "during the warm-up");
}

Test(models_support, all_approximations_support_what_operators_use)
{
    static const char *const policies[] = {
        "name = fair", "name = assign", "name = assign\nrule = least-load",
        "name = assign\nrule = nearest-with-room\nspill = 60 %"};
    for (size_t i = 0; i < G_N_ELEMENTS(policies); i++) {
        g_autofree char *text = g_strconcat(
            WARM "[home-agents]\nsignalling-priority = on\nmax-bindings = 100\n"
            "[site a]\nagents = 2\ncells = 0-2\ncapacity = 40 Mbit/s\nrate = 1 Gbit/s\n"
            "[site b]\nagents = 1\ncells = 3\n[failure f]\nsite = b\nat = 40 s\n"
            "[mobile-nodes]\nsession-length = 1 h\n" POISSON "schedule = 0 s 50 %, 1 min 100 %\n"
            "[policy]\n", policies[i], "\n", NULL);
        for (model_approximation a = 0; a < MODEL_N_APPROXIMATIONS; a++)
            expect_support(text, a, MODEL_SUPPORTED, NULL);
    }
}

/* ---- the start ------------------------------------------------------------------------------- */

static bool start_is_biased(const char *nodes, const char *rule)
{
    g_autofree char *text = g_strdup_printf(
        "[scenario]\nduration = 1 h\nwarm-up = 20 min\n[mobile-nodes]\n%s\n[policy]\n"
        "name = assign\nrule = %s\n", nodes, rule);
    g_autoptr(sim_config) config = config_from(text, NULL);
    model_settings *s = model_settings_new(config, NULL);
    const bool is_biased = model_start_is_rushed(s);
    model_settings_free(s);
    return is_biased;
}

Test(models_support, sessions_that_never_end_are_the_longest)
{
    cr_expect(!start_is_biased("session-length = 1 min", "least-load"));
    cr_expect(start_is_biased("session-length = 8 h", "least-load"));
    cr_expect(start_is_biased("", "least-load"));
    cr_expect(!start_is_biased("start-window = 10 min", "least-load"));
    cr_expect(!start_is_biased("steady-start = on", "least-load"));
    cr_expect(!start_is_biased("", "round-robin"));
}
