/* See scenario_lines.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/scenario_lines.h"

#include <string.h>

void sim_put_key(GString *out, const char *key, const char *value, const char *remark)
{
    g_autofree char *line = g_strdup_printf("%s = %s", key, value);
    if (remark)
        g_string_append_printf(out, "%-31s # %s\n", line, remark);
    else
        g_string_append_printf(out, "%s\n", line);
}

void sim_put_policy(GString *out, const char *policy)
{
    /* A line `profile` would also apply to the policies that --policies names. */
    const char *rule = g_str_has_prefix(policy, "assign:") ? strchr(policy, ':') + 1 : NULL;
    g_string_append(out, "\n[policy]\n");
    sim_put_key(out, "name", rule ? "assign" : policy, "others: mip6sim list policies");
    if (rule)
        sim_put_key(out, "rule", rule, NULL);
}
