/* Policy variants in commands. See inputs.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/base/format.h"
#include "analysis/results/results.h"
#include "sim/common/notes.h"
#include "sim/runs/batch.h"
#include "sim/scenario/policy_variant.h"

/* As --policy names it. */
static const char *choice_of_variant(const sim_variant *policy, const sim_policy_variant *v)
{
    const char *name = policy->file ? policy->file : analysis_label_parse(policy->name).policy;
    return analysis_print("%s:%s", name, v->name);
}

char **sim_policy_variants_append(const sim_config *config, char **policies, bool quiet)
{
    const sim_section *s = sim_config_section(config, "policy");
    for (const sim_policy_variant *v = config->policy_variants; v; v = v->next) {
        const sim_variant *owner = sim_policy_variant_owner(v, s->group, s->variant);
        if (v == config->policy_variant)
            continue;
        if (owner == s->variant) {
            const guint n = g_strv_length(policies);
            policies = g_renew(char *, policies, n + 2);
            policies[n] = g_strdup(choice_of_variant(owner, v));
            policies[n + 1] = NULL;
        } else if (!quiet) {
            sim_cli_tell_note("unused-variant", choice_of_variant(owner, v), NAN);
        }
    }
    return policies;
}

void sim_policy_variants_check(const sim_inputs *inputs, const sim_config *config,
                               GPtrArray *errors)
{
    const sim_section *s = sim_config_section(config, "policy");
    if (g_strcmp0(sim_section_giver(s, "profile"), "--set") == 0)
        return;     /* Every policy variant refuses that override. */
    for (const sim_policy_variant *v = config->policy_variants; v; v = v->next) {
        const sim_variant *owner = sim_policy_variant_owner(v, s->group, s->variant);
        const char *choice = choice_of_variant(owner, v);
        sim_scenario_free(sim_inputs_read(inputs, config->file, choice, errors));
    }
}

/* Do the plans agree in the keys that the first leaves to its profile? */
static bool has_same_defaults(const sim_plan *plan, const sim_plan *other)
{
    const sim_section *s = sim_config_section(plan->config, "policy");
    for (size_t i = s->group->n_keys; i < sim_section_n_keys(s); i++) {
        const char *key = analysis_print("policy.%s", sim_section_key(s, i)->name);
        if (!s->files[i] && !g_str_equal(key, "policy.rule") &&
            g_strcmp0(sim_plan_param(plan, key), sim_plan_param(other, key)) != 0)
            return false;
    }
    return true;
}

static void note_policy_variant(const GPtrArray *plans, const sim_plan *plan, GPtrArray *notes)
{
    const char *profile = sim_plan_param(plan, "policy.profile"), *base = NULL;
    bool is_meant = g_strv_contains(plan->config->policy_variant->keys, "profile");
    ANALYSIS_EACH(const sim_plan, other, plans) {
        const bool is_base = !other->config->policy_variant &&
                             analysis_is_same_algorithm(other->policy, plan->policy);
        if (g_str_equal(other->hash, plan->hash) &&
            (is_base || strcmp(other->policy, plan->policy) < 0))
            analysis_notes_add(notes, "equal-policies",
                               analysis_print("%s and %s", other->policy, plan->policy), NAN, NULL);
        base = is_base ? other->policy : base;
        is_meant |= is_base && has_same_defaults(plan, other);
    }
    if (base && !is_meant)
        analysis_notes_add(notes, "variant-profile", plan->policy, NAN, NULL)->detail =
            analysis_print("%s, unlike %s", profile, base);
}

void sim_policy_variants_note(const GPtrArray *plans, GPtrArray *notes)
{
    g_autoptr(GHashTable) labels = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GPtrArray) at_first_point = g_ptr_array_new();
    ANALYSIS_EACH(sim_plan, plan, plans)
        if (g_hash_table_add(labels, plan->policy))
            g_ptr_array_add(at_first_point, plan);
    ANALYSIS_EACH(const sim_plan, plan, at_first_point)
        if (plan->config->policy_variant)
            note_policy_variant(at_first_point, plan, notes);
}
