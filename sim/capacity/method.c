/* See method.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/method.h"

#include "models/config/config_nodes.h"
#include "models/config/config_scale.h"
#include "models/config/support.h"
#include "models/measure/metric.h"
#include "sim/capacity/scale.h"
#include "sim/common/effort.h"
#include "sim/runs/modes.h"

/* Processor time of one run, of which a plan needs dozens. */
static const double QUICK_S = 10, SLOW_S = 60, IMPRACTICAL_S = 600;

typedef struct method_choice {
    capacity_method *method;
    capacity_setup setup;       /* with `method` as far as it is chosen */
    const capacity_wishes *wishes;
    const sim_config *own;      /* the scenario under the first policy */
} method_choice;

static GArray *mode_overrides_of(const method_choice *c, const char *step)
{
    GArray *overrides = sim_overrides_new();
    sim_mode_overrides(c->own, step, 1, "--step", overrides);
    return overrides;
}

/* Estimated processor time of a run. step: NULL keeps the scenario's. */
static double run_seconds(const method_choice *c, const char *step, guint enlarged)
{
    g_autoptr(GArray) steps = mode_overrides_of(c, step);
    capacity_setup setup = c->setup;
    setup.steps = steps;
    setup.enlarged = enlarged;
    g_autoptr(sim_config) config = capacity_inspect(&setup, 0, NULL);
    const sim_effort effort = config ? sim_effort_of(config) : (sim_effort){0};
    return sim_effort_until(&effort, 1);
}

/* ---- all sessions, or a sample --------------------------------------------------------------- */

/* Would the sample that confirms an answer have half of the sessions at most? */
static bool is_large_network(const method_choice *c, const sim_override *value)
{
    static const double SESSIONS_PER_AGENT = 8000;
    g_autoptr(sim_config) config = capacity_inspect(&c->setup, 0, value);
    g_auto(GStrv) agents = config ? model_agent_names(config, NULL) : NULL;
    return agents && model_nodes_present(config) * c->wishes->most_growth >=
                     SESSIONS_PER_AGENT * g_strv_length(agents);
}

/* A required metric that does not scale, or NULL. Unknown ones are reported later. */
static const char *withheld_requirement(const capacity_question *q)
{
    ANALYSIS_EACH(const analysis_requirement, r, q->requirements) {
        const model_metric *m = model_metric_find(r->metric, true);
        if (m && m->scaling == MODEL_WITHHELD)
            return r->metric;
    }
    return NULL;
}

/* The settings of a large network of the question under this policy. They belong to *config. */
static model_settings *settings_under(const method_choice *c, guint policy, sim_config **config)
{
    const capacity_question *q = c->setup.question;
    const sim_override *value =
        is_large_network(c, NULL) ? NULL : capacity_varied(q, q->values->len - 1);
    *config = capacity_inspect(&c->setup, policy, value);
    return *config ? model_settings_new(*config, NULL) : NULL;
}

/* What keeps the first policy that has any obstacle from an approximation, or NULL. g_free. */
static char *obstacle_of_any_policy(const method_choice *c, model_approximation approximation)
{
    char *obstacle = NULL;
    for (guint i = 0; !obstacle && i < c->setup.policies->len; i++) {
        g_autoptr(sim_config) config = NULL;
        model_settings *s = settings_under(c, i, &config);
        obstacle = s ? model_obstacle(s, approximation, NULL) : NULL;
        model_settings_free(s);
    }
    return obstacle;
}

static void add_reason_once(GPtrArray *reasons, const char *reason)
{
    if (!g_ptr_array_find_with_equal_func(reasons, reason, g_str_equal, NULL))
        g_ptr_array_add(reasons, g_strdup(reason));
}

/* Has the network a useful sample under this policy? If not, the method gets the reason. */
static bool has_useful_sample(const method_choice *c, guint policy)
{
    g_autoptr(sim_config) config = NULL;
    model_settings *s = settings_under(c, policy, &config);
    if (!s)
        return true;
    g_autofree char *obstacle = model_obstacle(s, MODEL_SAMPLE, NULL), *limit = NULL;
    const bool is_coarse = s->mobile_nodes->scale == 1 &&
                           model_scale_largest(s, &limit) < CAPACITY_ENLARGEMENT;
    model_settings_free(s);
    if (obstacle)
        add_reason_once(c->method->sample_obstacles, obstacle);
    else if (is_coarse)
        add_reason_once(c->method->sample_limits, limit);
    return !obstacle && !is_coarse;
}

static bool some_policy_samples(const method_choice *c)
{
    bool any = false;
    for (guint i = 0; i < c->setup.policies->len; i++)
        any = has_useful_sample(c, i) || any;
    return any;
}

/* At packet level, a sample has as many packets as all sessions have. */
static bool sample_saves_time(const method_choice *c)
{
    const double sample_s = run_seconds(c, NULL, CAPACITY_ENLARGEMENT);
    return sim_is_fluid(c->own) || sample_s > QUICK_S || sample_s < run_seconds(c, NULL, 0) / 2;
}

/* Sessions of a large network that all begin at once would outrun the load reports. */
static void assume_steady_start(const method_choice *c)
{
    const sim_section *nodes = sim_config_section(c->own, "mobile-nodes");
    if (sim_section_given(nodes, "steady-start") ||
        capacity_varies(c->setup.question, "mobile-nodes", "steady-start"))
        return;
    c->method->steady_obstacle = obstacle_of_any_policy(c, MODEL_STEADY_START);
    if (c->method->steady_obstacle)
        return;
    sim_overrides_add(c->method->assumed, "plan", "mobile-nodes", "", "steady-start", "on");
    c->method->assumes_steady_start = true;
}

/* What keeps a sample from representing a crash in the scenario, or NULL. Free with g_free. */
static char *crash_obstacle_of(const method_choice *c)
{
    g_auto(GStrv) agents = model_agent_names(c->own, NULL);
    const model_scenario_config *run = sim_config_section(c->own, "scenario")->base;
    if (!c->setup.question->crashes || !agents)
        return NULL;
    g_autoptr(GArray) with_crash = sim_overrides_new();
    sim_overrides_extend(with_crash, c->method->assumed);
    capacity_set_time(with_crash, "home-agent", agents[0], "fail", run->duration_ns - 1);
    method_choice crashing = *c;
    crashing.setup.assumed = with_crash;
    return obstacle_of_any_policy(&crashing, MODEL_SAMPLE);
}

/* If a sample cannot represent the crash, all sessions are simulated. Should they be too many, the
 * planned outage keeps its sample, and the crash is left out. */
static bool sample_suits_crash(const method_choice *c)
{
    g_autofree char *obstacle = crash_obstacle_of(c);
    if (!obstacle)
        return true;
    if (model_nodes_present(c->own) * c->wishes->most_growth > CAPACITY_MOST_SIMULATED) {
        c->method->crash_obstacle = g_steal_pointer(&obstacle);
        return true;
    }
    add_reason_once(c->method->sample_obstacles, obstacle);
    return false;
}

static bool chooses_sample(const method_choice *c)
{
    const capacity_question *q = c->setup.question;
    const sim_section *nodes = sim_config_section(c->own, "mobile-nodes");
    const bool has_own = sim_config_int(c->own, "mobile-nodes", "scale") > 1;
    if (capacity_varies(q, "mobile-nodes", "scale"))
        return false;
    if (!has_own && (sim_section_given(nodes, "scale") ||
                     !(is_large_network(c, NULL) ||
                       is_large_network(c, capacity_varied(q, q->values->len - 1)))))
        return false;
    const char *withheld = withheld_requirement(q);
    if (!c->wishes->no_sample)
        c->method->unscaled_metric = withheld;
    if (withheld || c->wishes->no_sample) {
        if (has_own)
            sim_overrides_add(c->method->assumed, "plan", "mobile-nodes", "", "scale", "1");
        if (c->wishes->no_sample)       /* so that its answer can be compared with a sample's */
            assume_steady_start(c);
        return false;
    }
    return has_own || (some_policy_samples(c) && sample_saves_time(c) && sample_suits_crash(c));
}

/* ---- the mode -------------------------------------------------------------------------------- */

static void choose_modes(const method_choice *c)
{
    static const char USUAL_STEP[] = "1 s";
    capacity_method *m = c->method;
    const char *step = c->wishes->step;
    const bool is_fluid = sim_is_fluid(c->own);
    m->packet_level_s = run_seconds(c, SIM_PACKET_LEVEL, m->samples ? CAPACITY_ENLARGEMENT : 0);
    m->is_beyond_packets = m->packet_level_s > (m->samples ? QUICK_S : IMPRACTICAL_S);
    const bool needs_step = !is_fluid && m->samples && m->is_beyond_packets;
    const bool is_slow = !is_fluid && m->packet_level_s > SLOW_S;
    if (!step && (needs_step || is_slow))
        m->fluid_obstacle = obstacle_of_any_policy(c, MODEL_FLUID);
    if (step && !m->is_beyond_packets) {
        m->rough_steps = mode_overrides_of(c, step);
        m->final_steps = is_fluid ? mode_overrides_of(c, SIM_PACKET_LEVEL) : NULL;
    } else if (step || (needs_step && !m->fluid_obstacle)) {
        m->only_step = step ? step : USUAL_STEP;
        sim_mode_overrides(c->own, m->only_step, 1, step ? "--step" : "plan", m->assumed);
    } else {
        m->advises_step = is_slow && !m->fluid_obstacle;
    }
}

capacity_method *capacity_method_new(const capacity_setup *setup, const capacity_wishes *wishes)
{
    capacity_method *m = g_new0(capacity_method, 1);
    m->assumed = sim_overrides_new();
    m->sample_obstacles = g_ptr_array_new_with_free_func(g_free);
    m->sample_limits = g_ptr_array_new_with_free_func(g_free);
    method_choice c = {.method = m, .setup = *setup, .wishes = wishes};
    c.setup.assumed = m->assumed;
    g_autoptr(sim_config) own = capacity_inspect(&c.setup, 0, NULL);
    c.own = own;
    if (!own)
        return m;
    m->samples = chooses_sample(&c);
    if (m->samples)
        assume_steady_start(&c);
    choose_modes(&c);
    return m;
}

void capacity_method_free(capacity_method *m)
{
    if (!m)
        return;
    g_array_unref(m->assumed);
    g_clear_pointer(&m->rough_steps, g_array_unref);
    g_clear_pointer(&m->final_steps, g_array_unref);
    g_ptr_array_unref(m->sample_obstacles);
    g_ptr_array_unref(m->sample_limits);
    g_free(m->fluid_obstacle);
    g_free(m->steady_obstacle);
    g_free(m->crash_obstacle);
    g_free(m);
}
