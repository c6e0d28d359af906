/* See setup.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/setup.h"

#include <math.h>

#include "sim/capacity/scale.h"

/* The search records few tables. A run with `history` has those that explain losses. */
static void add_recording(bool history, GArray *overrides)
{
    sim_overrides_add(overrides, "plan", "record", "", "events", history ? "on" : "off");
    sim_overrides_add(overrides, "plan", "record", "", history ? "node-history" : "decisions",
                      history ? "on" : "off");
    sim_overrides_add(overrides, "plan", "record", "", "histograms", "off");
    sim_overrides_add(overrides, "plan", "record", "", "fingerprints", "off");
}

static sim_config *parse_with_overrides(const capacity_setup *s, guint policy, const GArray *more)
{
    g_autoptr(GPtrArray) errors = sim_errors_new();
    g_autoptr(GArray) overrides = sim_overrides_new();
    sim_overrides_extend(overrides, s->steps);
    sim_overrides_extend(overrides, more);
    return sim_inputs_parse(&s->inputs, s->file, s->policies->pdata[policy],
                            (const sim_override *)(void *)overrides->data, overrides->len, errors);
}

/* The scale that plan would choose if the scenario had none; 0 if it would not sample. */
static int64_t scale_without_own(const capacity_setup *s, guint policy, const GArray *overrides)
{
    g_autoptr(GArray) without = sim_overrides_new();
    sim_overrides_extend(without, overrides);
    sim_overrides_add(without, "plan", "mobile-nodes", "", "scale", "1");
    g_autoptr(sim_config) config = parse_with_overrides(s, policy, without);
    return config && capacity_scale_for(config, 1) > 1 ? capacity_scale_for(config, s->enlarged)
                                                       : 0;
}

/* Append the scale that suits the network of these overrides, if plan chooses it. */
static void add_scale(const capacity_setup *s, guint policy, GArray *overrides)
{
    if (s->enlarged == 0)
        return;
    g_autoptr(sim_config) config = parse_with_overrides(s, policy, overrides);
    int64_t scale = config ? capacity_scale_for(config, s->enlarged) : 0;
    if (scale == 0)     /* the scenario's sample may be too small for these agents or this policy */
        scale = scale_without_own(s, policy, overrides);
    if (scale > 0)
        sim_overrides_add(overrides, "plan", "mobile-nodes", "", "scale", "%" G_GINT64_FORMAT,
                          scale);
}

static sim_plan *read_with_overrides(const capacity_setup *s, guint policy, const GArray *more,
                                     bool history, GPtrArray *errors)
{
    g_autoptr(GArray) overrides = sim_overrides_new();
    add_recording(history, overrides);
    sim_overrides_extend(overrides, s->steps);
    sim_overrides_extend(overrides, more);
    return sim_plan_new(&s->inputs, s->file, s->policies->pdata[policy], overrides, errors);
}

/* The overrides for the year and the value, which may be NULL. */
static GArray *first_overrides(const capacity_setup *s, const sim_override *value)
{
    GArray *overrides = sim_overrides_new();
    sim_overrides_extend(overrides, s->assumed);
    sim_overrides_extend(overrides, s->grown);
    if (value)
        g_array_append_vals(overrides, value, 1);
    return overrides;
}

sim_config *capacity_inspect(const capacity_setup *s, guint policy, const sim_override *value)
{
    g_autoptr(GArray) overrides = first_overrides(s, value);
    add_scale(s, policy, overrides);
    return parse_with_overrides(s, policy, overrides);
}

sim_plan *capacity_read(const capacity_setup *s, guint policy, const sim_override *value,
                        GPtrArray *errors)
{
    g_autoptr(GArray) overrides = first_overrides(s, value);
    add_scale(s, policy, overrides);
    return read_with_overrides(s, policy, overrides, false, errors);
}

capacity_network *capacity_network_of(const sim_plan *plan, GPtrArray *errors)
{
    capacity_network *network = capacity_network_new(plan->config);
    if (!network)
        g_ptr_array_add(errors, g_error_new(SIM_CONFIG_ERROR, SIM_ERROR_CANNOT,
                                            "plan: the mobility trace cannot be read any more"));
    return network;
}

GArray *capacity_enter_year(capacity_setup *s, const sim_config *own, guint year)
{
    GArray *grown = sim_overrides_new();
    s->times = pow(1 + s->question->growth / 100, year);
    s->grown = grown;
    if (year > 0)
        capacity_grow_nodes(own, s->times, grown);
    return grown;
}

double capacity_count_nodes(const capacity_setup *s, GPtrArray *errors)
{
    sim_plan *plan = capacity_read(s, 0, NULL, errors);
    g_autoptr(capacity_network) network = plan ? capacity_network_of(plan, errors) : NULL;
    sim_plan_free(plan);
    return network ? round(network->nodes) : NAN;
}

/* If the scenario is right without --vary, say at which value it is wrong. */
static void name_value_in_errors(const capacity_setup *s, guint policy, const sim_override *value,
                      const GPtrArray *errors)
{
    g_autoptr(GPtrArray) without = sim_errors_new();
    g_autofree char *where = sim_override_text(value);
    sim_plan_free(capacity_read(s, policy, NULL, without));
    for (guint i = 0; i < errors->len && without->len == 0; i++) {
        GError *error = g_ptr_array_index(errors, i);
        g_autofree char *said = error->message;
        error->message = g_strdup_printf("%s (where %s)", said, where);
    }
}

/* NULL with an error appended if the network has too few agents. */
static GPtrArray *failures_to_try(const capacity_question *q, const model_settings *settings,
                                  const char *dead_site, const capacity_failure *so_far,
                                  GPtrArray *errors)
{
    g_autoptr(GPtrArray) failures = q->by_site
        ? capacity_site_failures(settings, dead_site)
        : capacity_agent_failures(settings, q->failures, so_far);
    if (failures->len > 0)
        return g_steal_pointer(&failures);
    g_ptr_array_add(errors, g_error_new(
        SIM_CONFIG_ERROR, SIM_ERROR_BAD, "--failures: %u agents cannot be down where "
        "home-agents.count is %u", q->failures, settings->n_agents));
    return NULL;
}

/* Replaces the overrides of a try, which describe a planned outage, by those of a crash. `intact`
 * are the overrides without any failure. */
static void turn_into_crash(const capacity_setup *s, guint policy, const model_settings *settings,
                            const GArray *intact, int64_t recovery_ns, capacity_try *t)
{
    const sim_override *scale = sim_overrides_find(t->overrides, "mobile-nodes", "", "scale");
    GArray *overrides = sim_overrides_new();
    sim_overrides_extend(overrides, intact);
    if (scale)
        g_array_append_vals(overrides, scale, 1);
    capacity_cancel_own_failures(settings, t->failure, overrides);
    g_autoptr(sim_config) config = parse_with_overrides(s, policy, overrides);
    model_settings *cancelled = config ? model_settings_new(config, NULL) : NULL;
    t->recovery = g_new0(capacity_recovery, 1);
    /* If the overrides are invalid, the caller reports the errors when it reads them again. */
    if (cancelled)
        t->recovery->crash = capacity_add_crash(cancelled, t->failure, recovery_ns, overrides);
    t->recovery->crash.has_events |= t->network->has_trace;
    model_settings_free(cancelled);
    g_array_unref(t->overrides);
    t->overrides = overrides;
}

/* The network and the sample of a crash are those of the planned outage. */
static bool configure_try(const capacity_setup *s, guint policy, const model_settings *settings,
                          const GArray *intact, int64_t recovery_ns, capacity_try *t,
                          GPtrArray *errors)
{
    sim_overrides_extend(t->overrides, intact);
    capacity_take_down(settings, t->failure, t->overrides);
    add_scale(s, policy, t->overrides);
    t->plan = read_with_overrides(s, policy, t->overrides, false, errors);
    t->network = t->plan ? capacity_network_of(t->plan, errors) : NULL;
    if (!t->network)
        return false;
    t->most_loss = sim_demand_most_loss(t->plan->config);
    if (s->crashes) {
        turn_into_crash(s, policy, settings, intact, recovery_ns, t);
        sim_plan_free(t->plan);
        t->plan = read_with_overrides(s, policy, t->overrides, false, errors);
        if (!t->plan)
            return false;
    }
    const char *const point[] = {s->question->key, t->value, "policy.name", t->plan->policy};
    t->plan->point = g_ptr_array_new_with_free_func(g_free);
    for (size_t i = 0; i < G_N_ELEMENTS(point); i++)
        g_ptr_array_add(t->plan->point, g_strdup(point[i]));
    g_ptr_array_add(t->plan->point, NULL);
    return true;
}

GPtrArray *capacity_tries_new(const capacity_setup *s, guint policy, const capacity_policy *search,
                              guint index, const capacity_failure *so_far, GPtrArray *errors)
{
    const char *dead_site = search ? search->dead_site : NULL;
    const sim_override *value = capacity_varied(s->question, index);
    g_autoptr(GArray) overrides = first_overrides(s, value);
    g_autoptr(GPtrArray) tries = g_ptr_array_new_with_free_func((GDestroyNotify)capacity_try_free);
    sim_plan *intact = capacity_read(s, policy, value, errors);
    if (!intact) {
        name_value_in_errors(s, policy, value, errors);
        return NULL;
    }
    g_autoptr(capacity_network) network = capacity_network_of(intact, errors);
    model_settings *settings = model_settings_new(intact->config, NULL);
    g_autoptr(GPtrArray) failures =
        network ? failures_to_try(s->question, settings, dead_site, so_far, errors) : NULL;
    const bool is_scaled = network && capacity_hold_traffic(s->base, network, s->times, overrides);
    bool good = failures != NULL;
    for (guint i = 0; good && i < failures->len; i++) {
        capacity_try *t = capacity_try_new(s->question, index, failures->pdata[i]);
        g_ptr_array_add(tries, t);
        t->n_failures = failures->len;
        t->is_scaled = is_scaled;
        good = configure_try(s, policy, settings, overrides, search ? search->recovery_ns : 0, t,
                             errors);
    }
    model_settings_free(settings);
    sim_plan_free(intact);
    return good ? g_steal_pointer(&tries) : NULL;
}

sim_plan *capacity_prolonged(const capacity_setup *s, guint policy, const capacity_try *t,
                             int64_t duration_ns, GPtrArray *errors)
{
    g_autoptr(GArray) overrides = sim_overrides_new();
    sim_overrides_extend(overrides, t->overrides);
    capacity_set_time(overrides, "scenario", "", "duration", duration_ns);
    return read_with_overrides(s, policy, overrides, false, errors);
}

sim_plan *capacity_recorded(const capacity_setup *s, guint policy, const capacity_try *t,
                            GPtrArray *errors)
{
    return read_with_overrides(s, policy, t->overrides, true, errors);
}
