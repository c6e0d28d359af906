/* Policy variants in commands. See inputs.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/base/format.h"
#include "analysis/results/results.h"
#include "sim/common/notes.h"
#include "sim/runs/batch.h"
#include "sim/scenario/policy_variant.h"

/* "fair:prefill" or "/path/mine.py:keen", as --policy names a variant. Interned. */
static const char *choice_of_variant(const sim_variant *policy, const sim_policy_variant *v)
{
    const char *name = policy->file ? policy->file : analysis_label_parse(policy->name).policy;
    return analysis_print("%s:%s", name, v->name);
}

char **sim_policy_variants_choices(const sim_config *config, bool quiet)
{
    const sim_section *s = sim_config_section(config, "policy");
    g_autoptr(GStrvBuilder) choices = g_strv_builder_new();
    for (const sim_policy_variant *v = config->policy_variants; v; v = v->next) {
        if (v == config->policy_variant)
            continue;
        const sim_variant *owner = sim_policy_variant_owner(v, s->group, s->variant);
        if (owner == s->variant)
            g_strv_builder_add(choices, choice_of_variant(owner, v));
        else if (!quiet)
            sim_cli_tell_note("unused-variant", choice_of_variant(owner, v), NAN);
    }
    return g_strv_builder_end(choices);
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
        const bool is_from_profile = !s->files[i] && !g_str_equal(key, "policy.rule");
        if (is_from_profile &&
            g_strcmp0(sim_plan_param(plan, key), sim_plan_param(other, key)) != 0)
            return false;
    }
    return true;
}

/* Is `other` of the same policy as the variant's plan, but without any variant? */
static bool is_base_of_variant(const sim_plan *other, const sim_plan *variant)
{
    return !other->config->policy_variant &&
           analysis_is_same_algorithm(other->policy, variant->policy);
}

/* Warns if a variant has the same configuration as another plan. */
static void note_equal_policies(const GPtrArray *plans, const sim_plan *variant, GPtrArray *notes)
{
    ANALYSIS_EACH(const sim_plan, other, plans) {
        /* Of two equal variants, only the later in the alphabet reports the pair. */
        const bool reports_pair = is_base_of_variant(other, variant) ||
                                  strcmp(other->policy, variant->policy) < 0;
        if (reports_pair && g_str_equal(other->hash, variant->hash))
            analysis_notes_add(notes, "equal-policies",
                               analysis_print("%s and %s", other->policy, variant->policy), NAN,
                               NULL);
    }
}

/* Warns if a variant runs beside its policy, but has inherited a profile with other defaults. The
 * comparison would then show more than the effect of the variant's keys. */
static void note_other_profile(const GPtrArray *plans, const sim_plan *variant, GPtrArray *notes)
{
    if (g_strv_contains(variant->config->policy_variant->keys, "profile"))
        return;     /* The user has chosen that difference. */
    const sim_plan *base = NULL;
    ANALYSIS_EACH(const sim_plan, other, plans) {
        if (!is_base_of_variant(other, variant))
            continue;
        if (has_same_defaults(variant, other))
            return;
        base = other;
    }
    if (!base)
        return;
    analysis_note *note = analysis_notes_add(notes, "variant-profile", variant->policy, NAN, NULL);
    note->detail = analysis_print("%s, unlike %s", sim_plan_param(variant, "policy.profile"),
                                  base->policy);
}

void sim_policy_variants_note(const GPtrArray *plans, GPtrArray *notes)
{
    g_autoptr(GHashTable) labels = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GPtrArray) at_first_point = g_ptr_array_new();
    ANALYSIS_EACH(sim_plan, plan, plans)
        if (g_hash_table_add(labels, plan->policy))
            g_ptr_array_add(at_first_point, plan);
    ANALYSIS_EACH(const sim_plan, plan, at_first_point)
        if (plan->config->policy_variant) {
            note_equal_policies(at_first_point, plan, notes);
            note_other_profile(at_first_point, plan, notes);
        }
}
