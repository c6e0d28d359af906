/* See outage.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/outage.h"

#include <string.h>

#include "models/config/config_system.h"
#include "models/config/start.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/schedule.h"
#include "sim/scenario/value.h"

static const char OPTION[] = "--failures";

void capacity_set_time(GArray *overrides, const char *section, const char *name, const char *key,
                       int64_t ns)
{
    static const sim_key time = {.name = "time", .kind = SIM_KEY_TIME, .def = "0 s"};
    g_autofree char *text = sim_value_print(&time, &ns);
    sim_overrides_add(overrides, OPTION, section, name, key, "%s", text);
}

/* ---- the scenario's own failures ------------------------------------------------------------- */

/* A section that lets a whole site fail is replaced by one for each agent that is still up. */
static void restate_for_survivors(const model_settings *s, const model_failure *cancelled,
                                  const capacity_failure *down, GArray *overrides)
{
    static const char *const kinds[] = {"crash", "hang", "isolate", "leave"};
    for (size_t at = 0; at < s->n_failures; at++) {
        const model_failure *f = &s->failures[at];
        const char *agent = s->agents[f->agent].name;
        if (f->section != cancelled->section ||
            g_strv_contains((const char *const *)down->agents, agent))
            continue;
        /* With a hyphen, a user who copies the name might write a range, as in dc1-dc11. */
        g_autofree char *name = g_strdup_printf("%s_of_%s", f->name, agent);
        sim_overrides_add(overrides, OPTION, "failure", name, "agent", "%s", agent);
        sim_overrides_add(overrides, OPTION, "failure", name, "kind", "%s", kinds[f->kind]);
        capacity_set_time(overrides, "failure", name, "at", f->at_ns);
        if (f->until_ns != SIM_NEVER)
            capacity_set_time(overrides, "failure", name, "until", f->until_ns);
        if (!f->hang_control)
            sim_overrides_add(overrides, OPTION, "failure", name, "hang-control", "off");
    }
}

static void cancel_failures_of(const model_settings *s, const model_agent_settings *agent,
                               const capacity_failure *down, GArray *overrides)
{
    for (size_t at = 0; at < agent->n_failures; at++) {
        const model_failure *f = &agent->failures[at];
        if (!*f->name || sim_overrides_find(overrides, "failure", f->name, "remove"))
            continue;
        sim_overrides_add(overrides, OPTION, "failure", f->name, "remove", "yes");
        restate_for_survivors(s, f, down, overrides);
    }
    if (agent->own.fail.n == 0)
        return;
    sim_overrides_add(overrides, OPTION, "home-agent", agent->name, "fail", "%s", "");
    sim_overrides_add(overrides, OPTION, "home-agent", agent->name, "recover", "%s", "");
}

void capacity_cancel_own_failures(const model_settings *s, const capacity_failure *failure,
                                  GArray *overrides)
{
    for (char **name = failure->agents; *name; name++)
        cancel_failures_of(s, g_hash_table_lookup(s->agent_by_name, *name), failure, overrides);
}

void capacity_take_down(const model_settings *s, const capacity_failure *failure, GArray *overrides)
{
    for (char **name = failure->agents; *name; name++)
        sim_overrides_add(overrides, OPTION, "home-agent", *name, "down", "on");
    capacity_cancel_own_failures(s, failure, overrides);
}

/* ---- delaying the measured part of the scenario ---------------------------------------------- */

typedef struct postponement {
    const model_scenario_config *scenario;
    int64_t by_ns;
    GArray *overrides;
} postponement;

/* Events of the warm-up keep their times. So does a time of 0, which often stands for `never`. */
static int64_t postponed_ns(const postponement *p, int64_t at_ns)
{
    return at_ns > 0 && at_ns >= p->scenario->warm_up_ns ? at_ns + p->by_ns : at_ns;
}

/* The value of a key once its times are delayed; NULL if it does not change. Free with g_free. */
static char *postponed_value(const postponement *p, const sim_key *key, const void *value)
{
    if (key->kind == SIM_KEY_MOMENT) {
        const int64_t at_ns = postponed_ns(p, *(const int64_t *)value);
        return at_ns == *(const int64_t *)value ? NULL : sim_value_print(key, &at_ns);
    }
    if (key->kind == SIM_KEY_TIMES && ((const sim_times *)value)->n > 0) {
        const sim_times *times = value;
        g_autofree int64_t *at_ns = g_new(int64_t, times->n);
        for (size_t i = 0; i < times->n; i++)
            at_ns[i] = postponed_ns(p, times->at_ns[i]);
        return sim_value_print(key, &(sim_times){at_ns, times->n});
    }
    const sim_schedule *schedule = key->kind == SIM_KEY_SCHEDULE ? value : NULL;
    if (!schedule || schedule->n < 2 || schedule->by_clock)
        return NULL;
    g_autofree sim_schedule_point *points =
        g_memdup2(schedule->points, schedule->n * sizeof *points);
    for (size_t i = 0; i < schedule->n; i++)
        points[i].at_ns += p->by_ns;
    return sim_schedule_print(&(sim_schedule){.points = points, .n = schedule->n});
}

/* The first nodes start when they would anyway, so that the network can settle. */
static void postpone_section(const postponement *p, const sim_section *section)
{
    const char *word = section->group->name;
    for (size_t i = 0; strcmp(word, "scenario") != 0 && i < sim_section_n_keys(section); i++) {
        const sim_key *key = sim_section_key(section, i);
        const bool starts_nodes = strcmp(word, "mobile-nodes") == 0 &&
                                  strcmp(key->name, "start") == 0;
        g_autofree char *value = !starts_nodes && sim_section_given(section, key->name)
            ? postponed_value(p, key, sim_section_value(section, i)) : NULL;
        if (value)
            sim_overrides_add(p->overrides, OPTION, word, section->name, key->name, "%s", value);
    }
}

/* Whatever follows the time of day is delayed by starting the clock earlier. */
static void postpone_events(const model_settings *s, const postponement *p)
{
    static const int64_t DAY_NS = 86400 * SIM_SECOND_NS;
    for (size_t i = 0; i < s->config->n_sections; i++)
        postpone_section(p, &s->config->sections[i]);
    if (s->scenario->clock_start_ns < 0)
        return;
    g_autofree char *clock =
        sim_clock_print((s->scenario->clock_start_ns + DAY_NS - p->by_ns % DAY_NS) % DAY_NS);
    sim_overrides_add(p->overrides, OPTION, "scenario", "", "clock-start", "%s", clock);
}

/* ---- the crash ------------------------------------------------------------------------------- */

static int64_t whole_seconds_ns(int64_t ns)
{
    return (ns + SIM_SECOND_NS - 1) / SIM_SECOND_NS * SIM_SECOND_NS;
}

/* Without heartbeats or redundancy, a node notices the crash when its next refresh has timed out.
 * Its timeouts double, so they add up to twice the last one. It then discovers another agent, which
 * takes longer while the router still maps the anycast address to the crashed one. */
static capacity_crash times_of_crash(const model_settings *s)
{
    static const int64_t REGISTERING_NS = 3 * SIM_SECOND_NS, STALE_ANYCAST_NS = 45 * SIM_SECOND_NS;
    const model_mobile_nodes_config *c = s->mobile_nodes;
    const int64_t started_ns = model_settings_start_ns(s) + c->start_window_ns +
                               MAX(REGISTERING_NS, c->setup_ns);
    const bool awaits_reports = c->steady_start || s->policy_class->policy->advertises_load;
    const int64_t settled_ns = MAX(started_ns, awaits_reports ? model_start_reported_ns(s) : 0);
    const int64_t by_timers_ns = model_settings_refresh_ns(s, c->lifetime_ns) +
                                 2 * c->max_timeout_ns +
                                 (c->discovery == MODEL_DISCOVERY_ANYCAST ? STALE_ANYCAST_NS : 0);
    const bool is_told = c->failure_detection_ns > 0 || s->system->kind != MODEL_SYSTEM_NONE;
    capacity_crash crash = {
        .at_ns = MAX(s->scenario->warm_up_ns, whole_seconds_ns(settled_ns)),
        .detection_ns = c->failure_detection_ns,
        .has_redundancy = s->system->kind != MODEL_SYSTEM_NONE,
        .measured_ns = s->scenario->duration_ns - s->scenario->warm_up_ns,
        .longest_recovery_ns = whole_seconds_ns(c->failure_detection_ns + 4 * by_timers_ns)};
    const sim_section *traffic;
    for (size_t i = 0; (traffic = model_settings_traffic(s, i)); i++)
        crash.step_ns = MAX(crash.step_ns,
                            ((const model_traffic_settings *)traffic->base)->step_ns);
    crash.recovery_ns = (is_told ? c->failure_detection_ns + REGISTERING_NS : by_timers_ns) +
                        REGISTERING_NS + crash.step_ns;
    return crash;
}

/* A name that no [failure] section of the scenario has. Free with g_free. */
static char *unused_failure_name(const model_settings *s)
{
    GString *name = g_string_new("crash");
    for (size_t i = 0; i < s->n_failures;)
        if (strcmp(s->failures[i++].name, name->str) == 0) {
            g_string_prepend(name, "site_");
            i = 0;
        }
    return g_string_free(name, FALSE);
}

/* An agent that would join after the crash stays away instead. */
static void crash_agents(const model_settings *s, const capacity_failure *failure, int64_t at_ns,
                         GArray *overrides)
{
    const int64_t joined_ns = MIN(at_ns, MAX(s->scenario->warm_up_ns, 1));
    bool is_whole_site = failure->is_site && failure->agents[0];
    for (char **name = failure->agents; *name; name++) {
        const model_agent_settings *agent = g_hash_table_lookup(s->agent_by_name, *name);
        is_whole_site = is_whole_site && agent->own.join_ns < joined_ns;
    }
    if (is_whole_site) {
        g_autofree char *name = unused_failure_name(s);
        sim_overrides_add(overrides, OPTION, "failure", name, "site", "%s", failure->name);
        capacity_set_time(overrides, "failure", name, "at", at_ns);
        return;
    }
    for (char **name = failure->agents; *name; name++) {
        const model_agent_settings *agent = g_hash_table_lookup(s->agent_by_name, *name);
        if (agent->own.join_ns >= joined_ns)
            sim_overrides_add(overrides, OPTION, "home-agent", *name, "down", "on");
        else
            capacity_set_time(overrides, "home-agent", *name, "fail", at_ns);
        if (agent->own.failure != MODEL_FAILURE_CRASH)
            sim_overrides_add(overrides, OPTION, "home-agent", *name, "failure", "crash");
    }
}

capacity_crash capacity_add_crash(const model_settings *s, const capacity_failure *failure,
                                  int64_t recovery_ns, GArray *overrides)
{
    const model_scenario_config *run = s->scenario;
    capacity_crash crash = times_of_crash(s);
    const int64_t settling_ns = crash.at_ns - run->warm_up_ns;
    const postponement p = {
        .scenario = run, .overrides = overrides,
        .by_ns = whole_seconds_ns(settling_ns + MAX(crash.recovery_ns, recovery_ns))};
    crash.recovery_ns = p.by_ns - settling_ns;
    const guint before = overrides->len;
    postpone_events(s, &p);
    crash.has_events = overrides->len > before;
    crash_agents(s, failure, crash.at_ns, overrides);
    capacity_set_time(overrides, "scenario", "", "warm-up", run->warm_up_ns + p.by_ns);
    capacity_set_time(overrides, "scenario", "", "duration", run->duration_ns + p.by_ns);
    return crash;
}
