/* See method.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/method.h"

#include <math.h>
#include <string.h>

#include "models/config/config_nodes.h"
#include "models/config/config_scale.h"
#include "models/measure/metric.h"
#include "sim/capacity/sample.h"
#include "sim/common/effort.h"
#include "sim/common/say.h"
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

/* Why the network has no useful sample under this policy, or NULL. Free with g_free. */
static char *why_no_sample(const method_choice *c, guint policy)
{
    const capacity_question *q = c->setup.question;
    const sim_override *value =
        is_large_network(c, NULL) ? NULL : capacity_varied(q, q->values->len - 1);
    g_autoptr(sim_config) config = capacity_inspect(&c->setup, policy, value);
    model_settings *s = config ? model_settings_new(config, NULL) : NULL;
    if (!s)
        return NULL;
    g_autofree char *obstacle = model_scale_obstacle(s), *limit = NULL;
    const bool is_coarse = s->mobile_nodes->scale == 1 &&
                           model_scale_largest(s, &limit) < CAPACITY_ENLARGEMENT;
    model_settings_free(s);
    return obstacle ? g_strconcat("a sample cannot represent ", obstacle, NULL)
         : is_coarse ? g_strconcat("a sample would leave fewer than ", limit, NULL) : NULL;
}

/* Says why policies need all sessions. Returns whether some policy does not. */
static bool some_policy_samples(const method_choice *c)
{
    g_autoptr(GHashTable) told = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    bool any = false;
    for (guint i = 0; i < c->setup.policies->len; i++) {
        char *why = why_no_sample(c, i);
        any = any || !why;
        if (why && g_hash_table_add(told, why))
            sim_cli_note("all sessions are simulated, which takes longer, since %s", why);
    }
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
    if (((const model_mobile_nodes_config *)nodes->base)->session_ns == 0 ||
        sim_section_given(nodes, "steady-start") ||
        strcmp(c->setup.question->key, "mobile-nodes.steady-start") == 0)
        return;
    sim_overrides_add(c->method->assumed, "plan", "mobile-nodes", "", "steady-start", "on");
    c->method->assumes_steady_start = true;
}

static bool chooses_sample(const method_choice *c)
{
    const capacity_question *q = c->setup.question;
    const sim_section *nodes = sim_config_section(c->own, "mobile-nodes");
    const bool has_own = sim_config_int(c->own, "mobile-nodes", "scale") > 1;
    if (strcmp(q->key, "mobile-nodes.scale") == 0)
        return false;
    if (!has_own && (sim_section_given(nodes, "scale") ||
                     !(is_large_network(c, NULL) ||
                       is_large_network(c, capacity_varied(q, q->values->len - 1)))))
        return false;
    const char *withheld = withheld_requirement(q);
    if (withheld && !c->wishes->no_sample)
        sim_cli_note("all sessions are simulated, which takes longer, since %s does not scale. "
                     "loss_ratio, which includes the traffic of rejected sessions, delay_p99 and "
                     "peak_load do", withheld);
    if (withheld || c->wishes->no_sample) {
        if (has_own)
            sim_overrides_add(c->method->assumed, "plan", "mobile-nodes", "", "scale", "1");
        if (c->wishes->no_sample)       /* so that its answer can be compared with a sample's */
            assume_steady_start(c);
        return false;
    }
    return has_own || (some_policy_samples(c) && sample_saves_time(c));
}

/* ---- the mode -------------------------------------------------------------------------------- */

static void choose_modes(const method_choice *c)
{
    static const char USUAL_STEP[] = "1 s";
    capacity_method *m = c->method;
    const char *step = c->wishes->step;
    const double packets_s = run_seconds(c, SIM_PACKET_LEVEL,
                                         m->samples ? CAPACITY_ENLARGEMENT : 0);
    m->is_beyond_packets = packets_s > (m->samples ? QUICK_S : IMPRACTICAL_S);
    if (step && !m->is_beyond_packets) {
        m->rough_steps = mode_overrides_of(c, step);
        m->final_steps = sim_is_fluid(c->own) ? mode_overrides_of(c, SIM_PACKET_LEVEL) : NULL;
    } else if (step || (m->samples && m->is_beyond_packets && !sim_is_fluid(c->own))) {
        sim_mode_overrides(c->own, step ? step : USUAL_STEP, 1, step ? "--step" : "plan",
                           m->assumed);
        sim_cli_note("all runs are in fluid mode (step = %s), since one at packet level would take "
                     "about %s", step ? step : USUAL_STEP, sim_effort_text(packets_s));
    } else if (packets_s > SLOW_S && !sim_is_fluid(c->own)) {
        sim_cli_note("each run takes about %s of processor time. Fluid mode is faster at high "
                     "rates: add --step '%s'", sim_effort_text(packets_s), USUAL_STEP);
    }
}

capacity_method *capacity_method_new(const capacity_setup *setup, const capacity_wishes *wishes)
{
    capacity_method *m = g_new0(capacity_method, 1);
    m->assumed = sim_overrides_new();
    method_choice c = {.method = m, .setup = *setup, .wishes = wishes};
    c.setup.assumed = m->assumed;
    g_autoptr(sim_config) own = capacity_inspect(&c.setup, 0, NULL);
    c.own = own;
    if (!own)
        return m;
    m->samples = chooses_sample(&c);
    if (m->samples) {
        assume_steady_start(&c);
        sim_cli_note("the search simulates a sample of the sessions%s, and one four times as large "
                     "confirms the answer. --no-sample simulates all",
                     m->assumes_steady_start ? ", with steady-start = on" : "");
    }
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
    g_free(m);
}
