/* See decisions.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/load/decisions.h"

#include <math.h>
#include <string.h>

#include "analysis/load/samples.h"

bool analysis_has_rates(analysis_results *results, int64_t run_id)
{
    return analysis_any(results, "SELECT 1 FROM run_param WHERE run_id = %" G_GINT64_FORMAT
                                 " AND key = 'policy.queue-signal' AND value = 'rate'", run_id);
}

bool analysis_counts_per_capacity(analysis_results *results, int64_t run_id)
{
    g_autofree char *advertised = analysis_recorded(results, run_id, "policy.advertise-capacity");
    g_autofree char *normalised = analysis_recorded(results, run_id, "policy.normalise-count");
    if (g_strcmp0(advertised, "on") != 0 || g_strcmp0(normalised, "off") == 0)
        return false;
    g_autoptr(GPtrArray) groups = analysis_group_runs(results, &run_id, 1, NULL);
    if (!groups)
        return false;
    const analysis_runs *run = groups->pdata[0];
    g_autoptr(GPtrArray) agents = analysis_agents(results, run->ids);
    double least = INFINITY, most = 0;
    ANALYSIS_EACH(const char, agent, agents) {
        const double bps = analysis_agent_server(results, run, agent).capacity_bps;
        least = fmin(least, bps);
        most = fmax(most, bps);
    }
    return least > 0 && least < most;
}

/* Returns NULL for a name that a policy program has chosen. */
static const char *known_branch_words(const char *branch)
{
    static const char *const words[][2] = {
        {"queue-light", "it was busy, and another agent was lightly loaded"},
        {"queue-top", "it was among the busiest agents, and none was lightly loaded"},
        {"count-top", "it had more nodes than other agents, or than its share"},
        {"first-bu", "its policy chose another agent"},
        {"threshold", "it was above the policy's threshold"},
        {"in-turn", "agents are chosen round-robin"},
        {"nearest", "another agent was nearer, or had more spare capacity"},
        {"at-random", "it chooses an agent at random"},
        {"program", "the policy program decided so"},
        {"quota", "it had more than its fair share"},
        {"nearer", "the other agent was nearer to the node"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++)
        if (strcmp(words[i][0], branch) == 0)
            return words[i][1];
    return NULL;
}

bool analysis_is_program_branch(const char *branch)
{
    return strcmp(branch, "program") == 0 || !known_branch_words(branch);
}

const char *analysis_branch_words(const char *branch)
{
    if (known_branch_words(branch))
        return known_branch_words(branch);
    g_autofree char *said = g_strdup_printf("the policy's program said \"%s\"", branch);
    return g_intern_string(said);
}
