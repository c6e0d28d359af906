/* See doubtful_settings.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/runs/doubtful_settings.h"

#include <string.h>

#include "models/config/config_nodes.h"
#include "models/config/config_sites.h"
#include "models/config/narrow_backhaul.h"
#include "models/config/start.h"
#include "models/config/support.h"

/* A given `start` of [mobile-nodes] is checked elsewhere. */
static void note_late_start(sim_config *config, const model_settings *s)
{
    double start_s = (double)model_settings_start_ns(s) / 1e9;
    if (model_settings_start_ns(s) < s->scenario->duration_ns)
        return;
    g_autofree char *note = g_strdup_printf(
        "nothing can be measured: the first nodes start at %g s, after boot-window and three "
        "times ra-min-interval of [home-agents], and the run ends before that. Lengthen "
        "scenario.duration", start_s);
    sim_scenario_note(config, note);
}

static void note_idle_session_length(sim_config *config, const model_settings *s)
{
    if (s->mobile_nodes->session_ns > 0 && model_nodes_without_class(config) == 0)
        sim_scenario_note(config, "mobile-nodes.session-length has no effect, since the nodes of a "
                                  "class stay for the whole run. For sessions, set "
                                  "mobile-nodes.count");
}

/* A section's name selects no nodes, although it may look as if it did. */
static void note_traffic_names(sim_config *config, const model_settings *s)
{
    const sim_section *traffic;
    for (size_t i = 0; (traffic = sim_config_instance(config, "traffic", i)) != NULL; i++) {
        const model_traffic_settings *t = traffic->base;
        const char *key = model_settings_class_named(s, traffic->name) ? "class"
            : model_sites_find(s->sites, traffic->name) != MODEL_NO_INDEX ? "site" : NULL;
        if (!key || !*traffic->name || *t->class_name || *t->site)
            continue;
        g_autofree char *note = g_strdup_printf(
            "[traffic %s] is not limited to the %s of that name. To limit it, add `%s = %s`; "
            "otherwise rename the section", traffic->name, key, key, traffic->name);
        sim_scenario_note(config, note);
    }
}

static void note_total_rate_of_calls(sim_config *config)
{
    const sim_section *traffic;
    for (size_t i = 0; (traffic = sim_config_instance(config, "traffic", i)) != NULL; i++)
        if (strcmp(traffic->variant->name, "calls") == 0 && sim_section_given(traffic, "rate"))
            sim_scenario_note(config, "with model = calls, `rate` is the total of all calls. For "
                                      "the bit rate of one call, write `call-rate` instead");
}

/* Loss and load exclude the warm-up, but the metrics of failures cover the whole run. */
static void note_early_failure(sim_config *config, const model_settings *s)
{
    for (const model_failure *f = s->failures; f && f < s->failures + s->n_failures; f++)
        if (f->at_ns > model_settings_start_ns(s) && f->at_ns < s->scenario->warm_up_ns) {
            sim_scenario_note(config, "an agent fails during the warm-up: the outages count, but "
                              "the packets lost in that time do not. To count both, shorten "
                              "scenario.warm-up, or let the agent fail later");
            return;
        }
}

static void note_biased_start(sim_config *config, const model_settings *s)
{
    const char *note = model_start_note(s);
    if (note)
        sim_scenario_note(config, note);
}

static void note_warning(void *config, const char *text)
{
    g_autofree char *warning = g_strconcat(SIM_WARNING, text, NULL);
    sim_scenario_note(config, warning);
}

void sim_doubtful_settings_note(sim_config *config)
{
    model_settings *settings = model_settings_new(config, NULL);
    if (!settings)
        return;
    note_late_start(config, settings);
    note_idle_session_length(config, settings);
    note_traffic_names(config, settings);
    note_total_rate_of_calls(config);
    note_early_failure(config, settings);
    note_biased_start(config, settings);
    model_backhaul_warnings(settings, note_warning, config);
    model_support_warnings(settings, note_warning, config);
    model_settings_free(settings);
}
