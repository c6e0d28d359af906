/* See modes.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/runs/modes.h"

#include <math.h>
#include <string.h>

#include "models/config/config.h"
#include "models/traffic/traffic.h"
#include "sim/common/effort.h"
#include "sim/common/say.h"

enum { FEWEST_REPLICATIONS = 4, MOST_REPLICATIONS = 10 };
/* A smaller buffer would lose packets at any load, so none is scaled below this. */
enum { LEAST_PACKETS = 20, LEAST_BYTES = 30000 };

bool sim_is_fluid(const sim_config *config)
{
    const sim_section *at;
    for (size_t i = 0; (at = sim_config_instance(config, "traffic", i)); i++)
        if (((const model_traffic_settings *)at->base)->step_ns > 0)
            return true;
    return false;
}

/* The scaled value of a key, with its unit; NULL if the key does not depend on the rates. */
static char *scaled_value(const sim_key *key, const char *data, int64_t scale)
{
    const bool is_size = key->scaling == SIM_SCALING_BUFFER;
    const bool is_work = key->scaling == SIM_SCALING_WORK;
    int64_t value = 0;
    if (is_size || is_work || key->kind == SIM_KEY_RATE || key->kind == SIM_KEY_PPS)
        memcpy(&value, data + key->offset, sizeof value);
    if (value <= 0)         /* unlimited, or not set */
        return NULL;
    if (is_work)
        return g_strdup_printf("%" G_GINT64_FORMAT " ns", MIN(value * scale, (int64_t)key->max));
    if (!is_size)
        return g_strdup_printf("%" G_GINT64_FORMAT " %s", MAX(value / scale, 1),
                               key->kind == SIM_KEY_PPS ? "pps" : "bit/s");
    const bool in_bytes = key->kind == SIM_KEY_BYTES;
    const int64_t least = MIN(value, in_bytes ? LEAST_BYTES : LEAST_PACKETS);
    return g_strdup_printf("%" G_GINT64_FORMAT " %s", MAX(value / scale, least),
                           in_bytes ? "B" : "packets");
}

static void scale_keys(const sim_section *section, const sim_key *keys, size_t n, const void *data,
                       int64_t scale, const char *option, GArray *overrides)
{
    for (const sim_key *key = keys; key < keys + n; key++) {
        bool is_inherited = key->def[0] == '=' && !sim_section_given(section, key->name);
        g_autofree char *value = is_inherited ? NULL : scaled_value(key, data, scale);
        if (value)
            sim_overrides_add(overrides, option, section->group->name, section->name, key->name,
                              "%s", value);
    }
}

void sim_mode_overrides(const sim_config *config, const char *step, int64_t scale,
                        const char *option, GArray *overrides)
{
    const sim_section *at;
    for (size_t i = 0; step && (at = sim_config_instance(config, "traffic", i)); i++)
        if (((const model_traffic_class *)at->variant->impl)->gaps != MODEL_GAPS_OTHER)
            sim_overrides_add(overrides, option, "traffic", at->name, "step", "%s", step);
    for (size_t i = 0; scale > 1 && i < config->n_sections; i++) {
        at = &config->sections[i];
        scale_keys(at, at->group->keys, at->group->n_keys, at->base, scale, option, overrides);
        if (at->variant && at->variant->n_keys > 0)
            scale_keys(at, at->variant->keys, at->variant->n_keys, at->variant_data, scale, option,
                       overrides);
    }
}

/* Returns NULL with errors appended. */
static sim_plan *plan_in_mode(const sim_both_modes *both, guint policy, const char *step,
                              int64_t scale, GPtrArray *errors)
{
    const sim_plan *plan = both->plans->pdata[policy];
    g_autoptr(GArray) overrides = sim_overrides_new();
    sim_mode_overrides(plan->config, step, scale, "--check-fluid", overrides);
    return sim_plan_new(both->inputs, both->file, both->inputs->policies[policy], overrides,
                        errors);
}

/* Estimated processor time of one replication of all policies in one mode. */
static double replication_s(const sim_both_modes *both, const char *step, int64_t scale,
                            GPtrArray *errors)
{
    /* The effort is that of the plainest path. Links, fragments and the analysis add to it. */
    static const double MARGIN = 1.6;
    sim_plan *plan = plan_in_mode(both, 0, step, scale, errors);
    if (!plan)
        return 0;
    const sim_effort effort = sim_effort_of(plan->config);
    sim_plan_free(plan);
    return MARGIN * sim_effort_until(&effort, 1) * both->plans->len;
}

/* The next number of the series 1, 2, 5, 10, 20, ... */
static int64_t next_scale(int64_t scale)
{
    int64_t digit = scale;
    while (digit >= 10)
        digit /= 10;
    return digit == 2 ? scale / 2 * 5 : scale * 2;
}

int sim_both_modes_fit(sim_both_modes *both, double seconds)
{
    g_autoptr(GPtrArray) errors = sim_errors_new(), refusals = sim_errors_new();
    const double fluid_s = replication_s(both, NULL, 1, errors);
    double packets_s = replication_s(both, SIM_PACKET_LEVEL, 1, errors);
    both->scale = 1;
    /* Signalling does not scale, so stop when lower rates no longer save much. They would also
     * leave nothing to check, once packet-level runs are hardly slower than fluid ones. A sample
     * of sessions is refused once its signalling matters. */
    while (errors->len == 0 && (fluid_s + packets_s) * FEWEST_REPLICATIONS > seconds) {
        double next_s = replication_s(both, SIM_PACKET_LEVEL, next_scale(both->scale), refusals);
        if (refusals->len > 0 || next_s > 0.8 * packets_s || next_s < 2 * fluid_s)
            break;
        both->scale = next_scale(both->scale);
        packets_s = next_s;
    }
    const double each_s = fluid_s + packets_s;
    both->replications = (int64_t)fmax(FEWEST_REPLICATIONS,
                                       fmin(seconds / each_s, MOST_REPLICATIONS));
    if (each_s * FEWEST_REPLICATIONS > 2 * seconds)
        sim_cli_say("time", 0, "the check takes about %s of processor time, with rates divided by %"
                    G_GINT64_FORMAT ": %s", sim_effort_text(each_s * FEWEST_REPLICATIONS),
                    both->scale, refusals->len > 0
                        ? "at lower rates, the sample of sessions could not represent signalling"
                        : "lower rates would not shorten it much");
    return sim_cli_errors(errors);
}

int sim_both_modes_run(const sim_both_modes *both, const char *step, const char *out)
{
    g_autoptr(GPtrArray) errors = sim_errors_new();
    g_autoptr(GPtrArray) plans = g_ptr_array_new_with_free_func((GDestroyNotify)sim_plan_free);
    g_autoptr(GArray) tasks = g_array_new(FALSE, FALSE, sizeof(sim_task));
    for (guint i = 0; i < both->plans->len; i++) {
        sim_plan *plan = plan_in_mode(both, i, step, both->scale, errors);
        if (!plan)
            return sim_cli_errors(errors);
        g_ptr_array_add(plans, plan);
        sim_tasks_add(tasks, plan, 1, both->replications);
    }
    /* With `again`, an interrupted batch does not refer the user to the temporary file. */
    const sim_batch batch = {.out = out, .jobs = both->jobs, .progress = true, .again = true,
                             .what = "check"};
    return sim_batch_run(&batch, (const sim_task *)(void *)tasks->data, tasks->len, NULL);
}
