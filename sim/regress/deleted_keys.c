/* See deleted_keys.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/regress/deleted_keys.h"

#include <string.h>

#include "analysis/base/each.h"

static bool lists_setting(const char *settings, const char *setting)
{
    g_auto(GStrv) all = g_strsplit(settings, "; ", -1);
    return g_strv_contains((const char *const *)all, setting);
}

static const analysis_baseline_policy *new_entry_of(const sim_regress_item *item, const char *label)
{
    return item->now ? analysis_baseline_find(item->now, label) : NULL;
}

/* Does some scenario show that `setting`, such as "margin=5 %", was the default already in the code
 * that blessed `old`? */
static bool was_default_then(const GPtrArray *items, const analysis_baseline_policy *old,
                             const char *setting)
{
    ANALYSIS_EACH(const sim_regress_item, item, items) {
        const analysis_baseline_policy *then = sim_regress_old_entry(item, old->policy);
        const analysis_baseline_policy *now = new_entry_of(item, old->policy);
        if (then && now && strcmp(then->code_version, old->code_version) == 0 &&
            lists_setting(then->settings, setting) && lists_setting(now->settings, setting) &&
            !lists_setting(now->given_settings, setting))
            return true;
    }
    return false;
}

/* The settings of a policy that its baseline does not have, as interned strings. */
static GPtrArray *changed_settings_of(const sim_regress_item *item, const char *label)
{
    GPtrArray *changed = g_ptr_array_new();
    g_auto(GStrv) settings = g_strsplit(new_entry_of(item, label)->settings, "; ", -1);
    for (char **setting = settings; *setting; setting++)
        if (!lists_setting(sim_regress_old_entry(item, label)->settings, *setting))
            g_ptr_array_add(changed, (gpointer)g_intern_string(*setting));
    return changed;
}

static void add_restored_defaults(const GPtrArray *items, const sim_regress_item *item,
                                  GHashTable *restored)
{
    ANALYSIS_EACH(const analysis_regress_policy, p, item->compared->policies) {
        if (!p->other_settings)
            continue;
        g_autoptr(GPtrArray) changed = changed_settings_of(item, p->policy);
        ANALYSIS_EACH(char, setting, changed)
            if (was_default_then(items, sim_regress_old_entry(item, p->policy), setting))
                g_hash_table_add(restored, setting);
    }
}

/* The evidence of one policy counts for all, because policies share a scenario's [policy], and
 * scenarios share the files that they include. */
void sim_regress_find_deleted_keys(const GPtrArray *items, const analysis_regress *compared)
{
    g_autoptr(GHashTable) restored = g_hash_table_new(NULL, NULL);
    ANALYSIS_EACH(const sim_regress_item, item, items)
        add_restored_defaults(items, item, restored);
    ANALYSIS_EACH(const analysis_regress_scenario, scenario, compared->scenarios) {
        const sim_regress_item *item = sim_regress_item_named(items, scenario->name);
        ANALYSIS_EACH(analysis_regress_policy, p, scenario->policies) {
            if (!p->other_settings || p->other_files)
                continue;
            g_autoptr(GPtrArray) changed = changed_settings_of(item, p->policy);
            ANALYSIS_EACH(const char, setting, changed)
                p->other_scenario |= g_hash_table_contains(restored, setting);
        }
    }
}
