/* See set.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/regress/set.h"

#include <string.h>

#include "models/config/config.h"
#include "sim/engine/engine.h"
#include "sim/regress/calls.h"
#include "sim/regress/suite.h"
#include "sim/scenario/shipped.h"
#include "sim/scenario/value.h"

#define FOLDER "scenarios"

enum { REPLICATIONS = 20 };
static const int64_t short_ns = 60 * SIM_SECOND_NS;

static const char *const usual_policies[] = {"static-dhaad", "hybrid:safe", "hybrid:tuned"};

static void regress_case_free(gpointer p)
{
    sim_regress_case *c = p;
    g_free(c->label);
    g_free(c->policy);
    sim_plan_free(c->plan);
    g_free(c->skipped);
    g_strfreev(c->options);
    g_free(c);
}

static void regress_item_free(gpointer p)
{
    sim_regress_item *item = p;
    g_free(item->file);
    g_free(item->name);
    g_free(item->skipped);
    g_free(item->path);
    g_ptr_array_free(item->cases, TRUE);
    g_ptr_array_free(item->unblessed, TRUE);
    analysis_baseline_free(item->old);
    analysis_baseline_free(item->now);
    analysis_baseline_free(item->replicated);
    g_free(item);
}

static sim_regress_item *regress_item_new(const sim_regress_choice *choice, const char *name)
{
    sim_regress_item *item = g_new0(sim_regress_item, 1);
    item->name = sim_safe_name(name);
    g_autofree char *file = g_strconcat(item->name, ".txt", NULL);
    item->path = choice->baselines ? g_build_filename(choice->baselines, file, NULL) : NULL;
    item->cases = g_ptr_array_new_with_free_func(regress_case_free);
    item->unblessed = g_ptr_array_new_with_free_func(regress_case_free);
    item->replications = 1;
    return item;
}

const sim_regress_item *sim_regress_item_named(const GPtrArray *items, const char *name)
{
    ANALYSIS_EACH(const sim_regress_item, item, items)
        if (strcmp(item->name, name) == 0)
            return item;
    g_assert_not_reached();
}

const sim_regress_case *sim_regress_case_of(const sim_regress_item *item, const char *label)
{
    ANALYSIS_EACH(const sim_regress_case, c, item->cases)
        if (strcmp(c->label, label) == 0)
            return c;
    return NULL;
}

bool sim_regress_is_from_file(const sim_regress_case *c)
{
    if (!c->plan)
        return c->skipped != NULL;
    return sim_config_section(c->plan->config, "policy")->variant->file != NULL;
}

const analysis_baseline_policy *sim_regress_old_entry(const sim_regress_item *item,
                                                      const char *label)
{
    return item->old ? analysis_baseline_find(item->old, label) : NULL;
}

char *sim_regress_duration_text(const sim_regress_item *item)
{
    const sim_regress_case *c = g_ptr_array_index(item->cases, 0);
    return sim_section_text(sim_config_section(c->plan->config, "scenario"), "duration");
}

/* ---- the settings of the runs --------------------------------------------------------------- */

static void add_item_override(GArray *list, const char *section, const char *key, const char *value)
{
    const sim_override o = {.section = section, .instance = "", .key = key, .value = value,
                            .option = "[" SIM_REGRESS_GROUP "]"};
    g_array_append_val(list, o);
}

static void add_item_time(GArray *list, const char *key, int64_t ns)
{
    static const sim_key time = {.name = "time", .kind = SIM_KEY_TIME, .def = "0 s"};
    g_autofree char *text = sim_value_print(&time, &ns);
    add_item_override(list, "scenario", key, g_intern_string(text));
}

/* If [regress] gives no duration, run a minute at most, with a warm-up shortened in proportion. */
static void add_short_time(const sim_regress *r, const model_scenario_config *s, GArray *list)
{
    if (sim_regress_overrides(r, "scenario.duration") || s->duration_ns <= short_ns)
        return;
    const int64_t warm_up_ns =
        (int64_t)((double)s->warm_up_ns * ((double)short_ns / (double)s->duration_ns));
    add_item_time(list, "duration", short_ns);
    if (!sim_regress_overrides(r, "scenario.warm-up"))
        add_item_time(list, "warm-up", warm_up_ns);
}

static GArray *item_overrides_of(const sim_regress *r, const sim_config *config,
                                 sim_regress_form form, bool as_written, bool may_shorten)
{
    static const char *const recorded[][2] = {
        {"events", "off"}, {"histograms", "off"}, {"per-mobile-node", "off"}, {"sample", "10 s"}};
    GArray *list = sim_overrides_new();
    if (form == SIM_REGRESS_SHORT && may_shorten && !as_written)
        add_short_time(r, sim_config_section(config, "scenario")->base, list);
    if (form == SIM_REGRESS_SHORT)
        sim_overrides_extend(list, as_written ? r->own_overrides : r->overrides);
    for (size_t i = 0; i < G_N_ELEMENTS(recorded); i++)
        add_item_override(list, "record", recorded[i][0], recorded[i][1]);
    /* Storing these two tables would take about as long as the runs of the quick suite. */
    add_item_override(list, "record", "fingerprints", form == SIM_REGRESS_QUICK ? "off" : "on");
    if (form == SIM_REGRESS_QUICK)
        add_item_override(list, "record", "decisions", "off");
    return list;
}

/* "--policy", "fair", "--set", "scenario.duration=2 min". [record] does not change a run. */
static char **repeating_options(const char *policy, const GArray *overrides)
{
    g_autoptr(GStrvBuilder) words = g_strv_builder_new();
    if (policy)
        g_strv_builder_add_many(words, "--policy", policy, NULL);
    ANALYSIS_EACH_IN(const sim_override, o, overrides) {
        g_autofree char *text = sim_override_text(o);
        if (strcmp(o->section, "record") != 0)
            g_strv_builder_add_many(words, "--set", text, NULL);
    }
    return g_strv_builder_end(words);
}

/* ---- the policies of a scenario ------------------------------------------------------------- */

typedef struct set_reader {
    const sim_regress_choice *choice;
    GPtrArray *labels;          /* char *: in the quick suite, of each of choice->policies */
    GPtrArray *errors;
    sim_regress_item *item;     /* the scenario that is being read */
    const GArray *overrides;    /* sim_override, for its runs */
    bool uses_own_policy;       /* the scenario's own policy replaces usual_policies */
} set_reader;

/* policy: NULL for the scenario's own. Returns NULL with errors appended. */
static sim_plan *plan_under(const set_reader *s, const char *policy, GPtrArray *errors)
{
    sim_inputs none = {0};
    g_autoptr(sim_config) config =
        sim_inputs_parse(&none, s->item->file, policy,
                         (const sim_override *)(const void *)s->overrides->data, s->overrides->len,
                         errors);
    if (!config || !sim_inputs_check(config, errors))
        return NULL;
    GError *error = NULL;
    sim_plan *plan = sim_plan_of(g_steal_pointer(&config), &error);
    if (!plan)
        g_ptr_array_add(errors, error);
    return plan;
}

/* Takes ownership of the plan, which may be NULL. */
static sim_regress_case *add_regress_case(const set_reader *s, const char *policy,
                                          const char *label, sim_plan *plan)
{
    if (sim_regress_case_of(s->item, label))
        g_ptr_array_add(s->errors, g_error_new(SIM_CONFIG_ERROR, SIM_ERROR_BAD, "%s: ["
                                               SIM_REGRESS_GROUP "] has `%s` twice", s->item->file,
                                               label));
    sim_regress_case *c = g_new0(sim_regress_case, 1);
    *c = (sim_regress_case){.label = g_strdup(label), .policy = g_strdup(policy), .plan = plan,
                            .options = repeating_options(policy, s->overrides)};
    g_ptr_array_add(s->item->cases, c);
    return c;
}

static bool is_wanted_label(const set_reader *s, const char *label)
{
    return !s->labels || g_ptr_array_find_with_equal_func(s->labels, label, g_str_equal, NULL);
}

static void add_listed_policy(const set_reader *s, const char *policy)
{
    sim_plan *plan = plan_under(s, policy, s->errors);
    if (!plan)
        return;
    bool quick = s->choice->form == SIM_REGRESS_QUICK;
    g_autofree char *label = quick ? sim_suite_label(plan->config) : g_strdup(plan->policy);
    if (is_wanted_label(s, label))
        add_regress_case(s, policy, label, plan);
    else
        sim_plan_free(plan);
}

/* The scenario's own policy replaces a listed one with the same label, since a policy from a file
 * may have the name of a built-in one. */
static void add_own_policy(const set_reader *s)
{
    sim_plan *plan = plan_under(s, NULL, s->errors);
    if (!plan)
        return;
    g_ptr_array_remove(s->item->cases, (gpointer)sim_regress_case_of(s->item, plan->policy));
    add_regress_case(s, NULL, plan->policy, plan);
}

/* The quick suite was not written for the user's policy, so a conflict of settings is no error. */
static void add_users_policy(const set_reader *s, const char *policy, const char *label)
{
    g_autoptr(GPtrArray) conflicts = sim_errors_new();
    sim_regress_case *c = add_regress_case(s, policy, label, plan_under(s, policy, conflicts));
    if (!c->plan)
        c->skipped = g_strdup(((const GError *)g_ptr_array_index(conflicts, 0))->message);
}

/* The policies that a scenario runs unless the user names some; g_ptr_array_unref. */
static GPtrArray *listed_policies(const sim_regress *r, const char *file)
{
    if (r->policies)
        return g_ptr_array_copy(r->policies, NULL, NULL);
    if (sim_suite_has(file))
        return sim_suite_built_in();
    GPtrArray *usual = g_ptr_array_new();
    for (size_t i = 0; i < G_N_ELEMENTS(usual_policies); i++)
        g_ptr_array_add(usual, (gpointer)usual_policies[i]);
    return usual;
}

static void add_item_cases(const set_reader *s, const sim_regress *r)
{
    char **named = s->choice->policies;
    if (named && s->choice->form != SIM_REGRESS_QUICK) {
        for (char **policy = named; *policy; policy++)
            add_listed_policy(s, *policy);
        return;
    }
    if (s->uses_own_policy) {
        add_own_policy(s);
        return;
    }
    g_autoptr(GPtrArray) listed = listed_policies(r, s->item->file);
    guint before = s->errors->len;
    ANALYSIS_EACH(const char, policy, listed)
        /* The list of all built-in policies consists of labels, so it is filtered without plans. */
        if (s->errors->len == before && (r->policies || is_wanted_label(s, policy)))
            add_listed_policy(s, policy);
    ANALYSIS_EACH(sim_regress_case, c, s->item->cases)
        c->is_inherited = r->inherits_policies;
    if (s->errors->len == before && s->item->as_written && (!r->policies || r->inherits_policies))
        add_own_policy(s);
    for (guint i = 0; named && named[i]; i++)
        if (sim_scenario_is_file(named[i]))
            add_users_policy(s, named[i], g_ptr_array_index(s->labels, i));
}

/* Adds no case, and returns false, if the scenario is invalid in this form. */
static bool try_item_cases(set_reader s, const sim_regress *r, const GArray *overrides)
{
    g_autoptr(GPtrArray) conflicts = sim_errors_new();
    s.errors = conflicts;
    s.overrides = overrides;
    add_item_cases(&s, r);
    if (conflicts->len > 0)
        g_ptr_array_set_size(s.item->cases, 0);
    return conflicts->len == 0;
}

/* The defaults must not make a scenario invalid. If it is invalid when cut to a minute, for example
 * because an agent fails later, it runs at its own length. If it rejects one of the usual policies,
 * as a sample of sessions does, it runs under its own policy. */
static void add_valid_cases(set_reader s, const sim_regress *r, const sim_config *config)
{
    const bool as_written = s.item->as_written;
    g_autoptr(GArray) shortened = item_overrides_of(r, config, s.choice->form, as_written, true);
    g_autoptr(GArray) whole = item_overrides_of(r, config, s.choice->form, as_written, false);
    if (try_item_cases(s, r, shortened) || try_item_cases(s, r, whole))
        return;
    s.uses_own_policy = !r->policies && s.choice->form != SIM_REGRESS_QUICK;
    if (s.uses_own_policy && try_item_cases(s, r, shortened))
        return;
    s.overrides = whole;
    add_item_cases(&s, r);
}

/* Would the item make other runs if `as_written` had the other value? */
static bool forms_differ(set_reader s, const sim_regress *r, const sim_config *config)
{
    const sim_regress_item *item = s.item;
    g_autoptr(GPtrArray) conflicts = sim_errors_new();
    g_autoptr(GPtrArray) cases = g_ptr_array_new_with_free_func(regress_case_free);
    s.errors = conflicts;
    s.item = &(sim_regress_item){.file = item->file, .cases = cases,
                                 .as_written = !item->as_written};
    add_valid_cases(s, r, config);
    ANALYSIS_EACH(const sim_regress_case, c, cases) {
        const sim_regress_case *same = sim_regress_case_of(item, c->label);
        if (!same || strcmp(same->plan->hash, c->plan->hash) != 0)
            return true;
    }
    return cases->len != item->cases->len;
}

static void add_cases_in_form(set_reader s, const sim_regress *r, const sim_config *config)
{
    const bool is_quick = s.choice->form == SIM_REGRESS_QUICK;
    const bool is_users = !is_quick && !sim_scenario_is_shipped(s.item->file);
    g_autoptr(analysis_baseline) old =
        !is_quick && s.item->path ? analysis_baseline_read(s.item->path, NULL) : NULL;
    s.item->as_written = old && s.choice->as_blessed ? old->as_written : is_users;
    add_valid_cases(s, r, config);
    s.item->has_other_form = is_users && old && !old->as_written && forms_differ(s, r, config);
}

/* The labels of the policies that the user has named, found by reading `file` under each. */
static GPtrArray *labels_of_named(char **policies, const char *file, GPtrArray *errors)
{
    GPtrArray *labels = g_ptr_array_new_with_free_func(g_free);
    sim_inputs none = {0};
    sim_override nothing = {0};
    for (char **policy = policies; *policy; policy++) {
        g_autoptr(sim_config) config = sim_inputs_parse(&none, file, *policy, &nothing, 0, errors);
        if (!config)
            continue;
        char *label = sim_suite_label(config);
        const char *problem = NULL;
        if (g_strcmp0(sim_section_giver(sim_config_section(config, "system"), "kind"),
                      "--policy") == 0)
            problem = "names a system, which the scenarios of the quick suite choose themselves";
        else if (g_ptr_array_find_with_equal_func(labels, label, g_str_equal, NULL))
            problem = "has the name of another policy in the list";
        if (problem)
            g_ptr_array_add(errors, g_error_new(SIM_CONFIG_ERROR, SIM_ERROR_BAD,
                                                "--policy: `%s` %s", *policy, problem));
        g_ptr_array_add(labels, label);
    }
    return labels;
}

/* ---- the scenarios -------------------------------------------------------------------------- */

/* Refuse a second scenario with the same name, because baselines are found by name. */
static bool is_new_scenario_name(const GPtrArray *items, const sim_regress_item *item,
                                 GPtrArray *errors)
{
    ANALYSIS_EACH(const sim_regress_item, other, items) {
        if (strcmp(other->name, item->name) != 0)
            continue;
        g_ptr_array_add(errors, g_error_new(SIM_CONFIG_ERROR, SIM_ERROR_BAD, "%s: its name `%s` is "
                        "also that of %s, and baselines are found by name", item->file, item->name,
                        other->file));
        return false;
    }
    return true;
}

static void add_regress_item(set_reader s, GPtrArray *items, const char *file)
{
    sim_inputs none = {0};
    sim_override nothing = {0};
    g_autoptr(sim_regress) r = sim_inputs_regress(file, s.errors);
    g_autoptr(sim_config) config = r ? sim_inputs_parse(&none, file, NULL, &nothing, 0, s.errors)
                                     : NULL;
    if (!config)
        return;
    g_autofree char *name = sim_scenario_name(config);
    const char *missing = r->optional ? sim_scenario_missing_file(config) : NULL;
    int64_t most = s.choice->at_most > 0 ? s.choice->at_most : G_MAXINT64;
    s.item = regress_item_new(s.choice, name);
    s.item->file = g_strdup(file);
    s.item->skipped = missing ? g_strdup_printf("there is no file %s", missing) : NULL;
    s.item->replications = MIN(r->replications ? r->replications : REPLICATIONS, most);
    s.item->calm = s.choice->form == SIM_REGRESS_QUICK && sim_suite_is_calm(file);
    if (is_new_scenario_name(items, s.item, s.errors) && !missing)
        add_cases_in_form(s, r, config);
    g_ptr_array_add(items, s.item);
}

/* Add the call tests that the user has named, or all. */
static void add_call_tests(const set_reader *s, GPtrArray *items)
{
    g_autoptr(GPtrArray) built_in = sim_suite_built_in();
    const char *const *named = (const char *const *)s->choice->scenarios, *name;
    for (size_t i = 0; (name = sim_calls_name_at(i)) != NULL; i++) {
        if (named && !g_strv_contains(named, name))
            continue;
        sim_regress_item *item = regress_item_new(s->choice, name);
        ANALYSIS_EACH(const char, label, built_in) {
            if (!is_wanted_label(s, label) || !sim_calls_suit(label))
                continue;
            sim_regress_case *c = g_new0(sim_regress_case, 1);
            c->label = g_strdup(label);
            g_ptr_array_add(item->cases, c);
        }
        g_ptr_array_add(items, item);
    }
}

/* The scenarios of the folder, and those of its subfolders that have a [regress] group themselves,
 * not just by `include`. */
static GPtrArray *all_scenarios(void)
{
    GPtrArray *all = sim_scenarios_in(FOLDER);
    for (guint i = all->len; i-- > 0;) {
        const char *file = g_ptr_array_index(all, i);
        g_autofree char *text = NULL;
        if (strchr(file + strlen(FOLDER "/"), '/') &&
            !(g_file_get_contents(file, &text, NULL, NULL) &&
              g_regex_match_simple("^\\[" SIM_REGRESS_GROUP "\\]", text, G_REGEX_MULTILINE, 0)))
            g_ptr_array_remove_index(all, i);
    }
    return all;
}

static GPtrArray *chosen_files(const sim_regress_choice *choice, GPtrArray *errors)
{
    if (choice->form == SIM_REGRESS_QUICK)
        return sim_suite_files(choice->scenarios, errors);
    GPtrArray *files = choice->scenarios ? g_ptr_array_new_with_free_func(g_free) : all_scenarios();
    for (char **name = choice->scenarios; name && *name; name++) {
        char *file = g_strdup(*name);
        sim_scenario_find(&file);
        g_ptr_array_add(files, file);
    }
    if (files->len == 0)
        g_ptr_array_add(errors, g_error_new(SIM_CONFIG_ERROR, SIM_ERROR_BAD, "there is no "
                                            "directory `" FOLDER "` with scenarios here: name "
                                            "them, or go to the repository's directory"));
    return files;
}

GPtrArray *sim_regress_items(const sim_regress_choice *choice, GPtrArray *errors)
{
    GPtrArray *items = g_ptr_array_new_with_free_func(regress_item_free);
    guint before = errors->len;
    g_autoptr(GPtrArray) files = chosen_files(choice, errors);
    g_autoptr(GPtrArray) labels = NULL;
    /* The last file of the quick suite is a calm scenario, whose settings suit every policy. */
    if (errors->len == before && choice->policies && choice->form == SIM_REGRESS_QUICK) {
        g_autoptr(GPtrArray) suite = sim_suite_files(NULL, errors);
        labels = labels_of_named(choice->policies, suite->pdata[suite->len - 1], errors);
    }
    if (errors->len > before)
        return items;
    const set_reader reader = {.choice = choice, .labels = labels, .errors = errors};
    ANALYSIS_EACH(const char, file, files)
        add_regress_item(reader, items, file);
    if (choice->form == SIM_REGRESS_QUICK)
        add_call_tests(&reader, items);
    return items;
}
