/* Handles the inputs that two builds cannot compare as they are given.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <errno.h>
#include <stdio.h>

#include "sim/cli/diff/diff_private.h"
#include "sim/common/say.h"
#include "sim/regress/calls.h"
#include "sim/regress/previous.h"
#include "sim/regress/suite.h"
#include "sim/regress/versions.h"
#include "sim/scenario/shipped.h"

void sim_diff_put_versions(const sim_inputs *in, const char *policy, GString *out)
{
    sim_inputs others = *in;
    others.policies = NULL;
    g_auto(GStrv) options = sim_inputs_words(&others);
    g_string_append(out, "To compare two versions of that file:\n");
    sim_versions_commands(&(sim_versions){in->rest[0], policy, options, {"old.db", "new.db"}}, out);
    g_string_append_printf(out, "    %s diff old.db new.db\n",
                           sim_cli_quote(program_invocation_name));
}

/* The first policy from a file that --policy or else the scenario names; or NULL. g_free. */
static char *policy_file_of_inputs(const sim_inputs *in)
{
    for (char **policy = in->policies; policy && *policy; policy++)
        if (sim_scenario_is_file(*policy))
            return g_strdup(*policy);
    g_autoptr(GPtrArray) ignored = sim_errors_new();
    const char *file = in->policies ? NULL : sim_inputs_file(in, "diff");
    g_autoptr(sim_config) config = file ? sim_inputs_parse(in, file, NULL, NULL, 0, ignored) : NULL;
    const char *own = config ? sim_config_text(config, "policy", "name") : "";
    return sim_scenario_is_file(own) ? g_strdup(own) : NULL;
}

int sim_diff_fail_without_build(const sim_inputs *in)
{
    g_autofree char *policy = policy_file_of_inputs(in);
    if (policy) {
        g_autoptr(GString) commands = g_string_new(NULL);
        sim_diff_put_versions(in, policy, commands);
        sim_cli_fail(SIM_EXIT_BAD, "diff: a scenario is run by two builds, and both would run the "
                     "same policy file, %s", sim_path_from_here(policy));
        fputs(commands->str, stderr);
        return SIM_EXIT_BAD;
    }
    g_autofree char *make = sim_make_earlier_command();
    return sim_cli_fail(SIM_EXIT_BAD, "diff: %s is a scenario, and there is no previous build to "
                        "compare with: name one with --with BINARY%s%s", in->rest[0],
                        make ? ", or build the commit before the change: " : "", make ? make : "");
}

int sim_diff_find_in_quick_suite(char **name)
{
    g_autofree char *other = g_strdup(*name);
    sim_scenario_find(&other);
    if (sim_scenario_is_here(other))
        return SIM_EXIT_DONE;
    if (sim_calls_has(*name))
        return sim_cli_fail(SIM_EXIT_BAD, "diff: %s is a call test of the quick suite. It calls "
                            "the protocol library with random inputs and simulates no network, so "
                            "it has no events to compare; see scenarios/quick/README.md", *name);
    g_autoptr(GPtrArray) unknown = sim_errors_new();
    g_autoptr(GPtrArray) files = sim_suite_files((char *[]){*name, NULL}, unknown);
    if (files->len > 0) {
        g_free(*name);
        *name = g_ptr_array_steal_index(files, 0);
    }
    return SIM_EXIT_DONE;
}
