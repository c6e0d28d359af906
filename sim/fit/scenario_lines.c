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
    const char *colon = strrchr(policy, ':');
    g_autofree char *name = g_strndup(policy, colon ? (size_t)(colon - policy) : strlen(policy));
    g_string_append(out, "\n[policy]\n");
    sim_put_key(out, "name", name, "others: mip6sim list policies");
    if (colon)
        sim_put_key(out, strcmp(name, "assign") == 0 ? "rule" : "profile", colon + 1, NULL);
}
