/* Values of keys that stand for a word. SPDX-License-Identifier: GPL-3.0-or-later */

#include <criterion/criterion.h>
#include <string.h>

#include "analysis/results/setting.h"
#include "models/config/groups.h"

Test(analysis_setting, words_follow_all_quantities)
{
    cr_assert_gt(analysis_setting_order("site a.max-bindings", "0"),
                 analysis_setting_order("site a.max-bindings", "4000000000"));
    cr_assert_gt(analysis_setting_order("home-agents.capacity", "unlimited"),
                 analysis_setting_order("home-agents.capacity", "400 Gbit/s"));
    cr_assert_eq(analysis_setting_order("access.loss", "0 %"), 0);
    cr_assert_str_eq(analysis_setting_text("home-agents.max-bindings", "0"), "no limit");
    cr_assert_str_eq(analysis_setting_text("home-agents.max-bindings", "10"), "10");
}

/* A help text explains a special value as in "; 0: no limit". Either that value stands for a word,
 * or it continues the other values, and the key is listed here. */
static void check_special_values(const sim_group *group, const sim_key *keys, size_t n)
{
    static const char *const continuous[] = {"tie-seed", "join", "handover-rate", "step", "spread",
                                             "drain-time", "slack", "centre", NULL};
    g_autoptr(GRegex) special = g_regex_new("; (0|-1)( [a-z/%]+)?: ", 0, 0, NULL);
    for (size_t k = 0; k < n; k++) {
        const sim_key *key = &keys[k];
        g_autoptr(GMatchInfo) match = NULL;
        if (!g_regex_match(special, key->help, 0, &match) || g_strv_contains(continuous, key->name))
            continue;
        g_autofree char *value = g_match_info_fetch(match, 1);
        g_autofree char *path = g_strconcat(group->name, ".", key->name, NULL);
        cr_expect_str_neq(analysis_setting_text(path, value), value, "%s = %s", path, value);
    }
}

Test(analysis_setting, every_special_value_of_a_key_is_known)
{
    size_t n;
    const sim_group *const *groups = model_groups(&n);
    cr_assert_gt(n, 10);
    for (size_t i = 0; i < n; i++) {
        check_special_values(groups[i], groups[i]->keys, groups[i]->n_keys);
        for (size_t v = 0; v < groups[i]->n_variants; v++)
            check_special_values(groups[i], groups[i]->variants[v].keys,
                                 groups[i]->variants[v].n_keys);
    }
}
