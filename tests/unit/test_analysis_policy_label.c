/* The label parser knows the profiles, rules and systems that the simulator defines.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>

#include "analysis/base/format.h"
#include "analysis/results/results.h"
#include "mip6_policy.h"
#include "models/world.h"
#include "sim/scenario/scenario.h"

static void expect_parts(const char *label, const char *policy, const char *policy_variant,
                         const char *system)
{
    const analysis_label parts = analysis_label_parse(label);
    cr_assert_str_eq(parts.policy, policy, "%s", label);
    cr_assert_str_eq(parts.policy_variant, policy_variant, "%s", label);
    cr_assert_str_eq(parts.system, system, "%s", label);
}

static const char *const *choices_of_key(const char *key)
{
    size_t n;
    const sim_group *const *groups = model_groups(&n);
    return sim_scenario_key(groups, n, key)->choices;
}

Test(analysis_policy_label, profiles_and_rules_are_no_variants)
{
    for (mip6_profile p = 0; p < MIP6_N_PROFILES; p++)
        expect_parts(analysis_print("fair:%s", mip6_profile_name(p)), "fair", "", "");
    for (const char *const *rule = choices_of_key("policy.rule"); *rule; rule++) {
        const char *policy = analysis_print("assign:%s", *rule);
        expect_parts(policy, policy, "", "");
        expect_parts(analysis_print("%s:safer+haha:links", policy), policy, "safer", "haha:links");
    }
}

Test(analysis_policy_label, a_system_alone_means_static_dhaad)
{
    for (const char *const *kind = choices_of_key("system.kind"); *kind; kind++)
        if (!g_str_equal(*kind, "none"))
            expect_parts(*kind, "static-dhaad", "", *kind);
    for (const char *const *place = choices_of_key("system.placement"); *place; place++) {
        const char *system = analysis_print("haha:%s", *place);
        expect_parts(system, "static-dhaad", "", system);
    }
    expect_parts("active-standby:4", "static-dhaad", "", "active-standby:4");
}

Test(analysis_policy_label, a_users_policy_may_have_any_name)
{
    expect_parts("assign:keen", "assign", "keen", "");
    expect_parts("haha:keen", "haha", "keen", "");
    expect_parts("haha:safe+haha", "haha", "", "haha");
}

Test(analysis_policy_label, damaged_labels_have_no_parts)
{
    expect_parts(NULL, "", "", "");
    expect_parts("+", "", "", "");
    expect_parts(":", "", "", "");
}
