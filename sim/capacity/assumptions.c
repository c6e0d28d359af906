/* See assumptions.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/assumptions.h"

#include <math.h>
#include <string.h>

#include "analysis/base/format.h"
#include "analysis/results/fluid_label.h"
#include "sim/capacity/answer.h"
#include "sim/capacity/health.h"
#include "sim/capacity/ranking.h"
#include "sim/capacity/values.h"
#include "sim/common/effort.h"
#include "sim/scenario/schedule.h"

/* ---- before and during the search ------------------------------------------------------------ */

GPtrArray *capacity_method_notes(const capacity_method *m)
{
    static const char ALL[] = "all sessions are simulated, which takes longer, since";
    const char *packet_level = sim_effort_text(m->packet_level_s);
    GPtrArray *notes = g_ptr_array_new_with_free_func(g_free);
    if (m->unscaled_metric)
        g_ptr_array_add(notes, g_strdup_printf(
            "%s %s does not scale. loss_ratio, which includes the traffic of rejected sessions, "
            "delay_p99 and busiest_load do", ALL, m->unscaled_metric));
    ANALYSIS_EACH(const char, obstacle, m->sample_obstacles)
        g_ptr_array_add(notes, g_strdup_printf("%s a sample cannot represent %s", ALL, obstacle));
    ANALYSIS_EACH(const char, limit, m->sample_limits)
        g_ptr_array_add(notes, g_strdup_printf("%s a sample would leave fewer than %s", ALL,
                                               limit));
    if (m->samples)
        g_ptr_array_add(notes, g_strdup_printf(
            "the search simulates a sample of the sessions%s, and one four times as large confirms "
            "the answer. --no-sample simulates all",
            m->assumes_steady_start ? ", with steady-start = on" : ""));
    if (m->steady_obstacle)
        g_ptr_array_add(notes, g_strdup_printf(
            "steady-start stays off, since it does not support %s", m->steady_obstacle));
    if (m->only_step)
        g_ptr_array_add(notes, g_strdup_printf(
            "all runs are in fluid mode (step = %s), since one at packet level would take about %s",
            m->only_step, packet_level));
    if (m->fluid_obstacle || m->advises_step)
        g_ptr_array_add(notes, g_strdup_printf(
            "each run takes about %s of processor time. Fluid mode %s%s", packet_level,
            m->advises_step ? "is faster at high rates: add --step '1 s'"
                            : "would be faster, but does not support ",
            m->advises_step ? "" : m->fluid_obstacle));
    return notes;
}

static bool has_failures(const sim_plan *plan)
{
    for (char **p = (char **)plan->params->pdata; *p; p += 2)
        if (g_str_has_prefix(p[0], "failure ") || (g_str_has_prefix(p[0], "home-agent ") &&
                                                   g_str_has_suffix(p[0], ".fail") && *p[1]))
            return true;
    return false;
}

char *capacity_shorter(const sim_plan *plan)
{
    static const int64_t MINUTE_NS = 60 * SIM_SECOND_NS, DAY_NS = 86400 * SIM_SECOND_NS;
    const char *clock = sim_plan_param(plan, "scenario.clock-start");
    int64_t duration_ns = 0, warm_up_ns = 0, start_ns = 0;
    if (!sim_time_of("duration", sim_plan_param(plan, "scenario.duration"), &duration_ns) ||
        !sim_time_of("warm-up", sim_plan_param(plan, "scenario.warm-up"), &warm_up_ns))
        return NULL;
    int minutes = (int)((warm_up_ns + MINUTE_NS - 1) / MINUTE_NS) + 10;
    if (duration_ns <= minutes * MINUTE_NS)
        return NULL;
    bool by_clock = clock && sim_clock_parse(clock, &start_ns);
    if (has_failures(plan))
        return g_strdup_printf("a shorter scenario.duration%s that includes the failures",
                               by_clock ? " with a later scenario.clock-start" : "");
    if (!by_clock)
        return g_strdup_printf("--set 'scenario.duration=%d min'", minutes);
    int64_t middle_ns = (start_ns + duration_ns / 2) % DAY_NS;
    g_autofree char *middle = sim_clock_print(middle_ns - middle_ns % MINUTE_NS);
    return g_strdup_printf("only the busy hour, such as --set scenario.clock-start=%s --set "
                           "'scenario.duration=%d min'", middle, minutes);
}

/* ---- what was simulated ---------------------------------------------------------------------- */

GPtrArray *capacity_required_metrics(const capacity_question *q)
{
    GPtrArray *names = g_ptr_array_new();
    ANALYSIS_EACH(const analysis_requirement, r, q->requirements)
        if (!g_ptr_array_find_with_equal_func(names, r->metric, g_str_equal, NULL))
            g_ptr_array_add(names, r->metric);
    g_ptr_array_add(names, NULL);
    return names;
}

static bool is_about_equal(double a, double b)
{
    return fabs(a - b) <= 0.005 * fmax(a, b);
}

/* low, high: the first and the last value that was tried in the first year. */
static char *traffic_assumption(const capacity_question *q, const capacity_try *low,
                                const capacity_try *high)
{
    const capacity_network *a = low->network, *b = high->network;
    const char *each = capacity_rate_text(a->traffic_bps / fmax(a->nodes, 1));
    const char *scaled = low->is_scaled || high->is_scaled
        ? " `load` or `rate` of [traffic] was adjusted to that." : "";
    if (q->grows || (a->nodes != b->nodes &&
                     is_about_equal(a->traffic_bps * b->nodes, b->traffic_bps * a->nodes)))
        return g_strdup_printf("Traffic grows with the number of nodes: each offers %s on average, "
                               "as in the scenario.%s", each, scaled);
    if (is_about_equal(a->traffic_bps, b->traffic_bps))
        return g_strdup_printf("The offered traffic is %s with each value, as in the scenario.%s",
                               capacity_rate_text(a->traffic_bps), scaled);
    return g_strdup_printf("The offered traffic is %s with %s, and %s with %s.%s",
                           capacity_rate_text(a->traffic_bps), low->value,
                           capacity_rate_text(b->traffic_bps), high->value, scaled);
}

static char *failure_assumption(const capacity_question *q, const capacity_policy *p,
                                const capacity_try *t)
{
    GString *out = g_string_new(NULL);
    if (q->by_site)
        g_string_append(out, "For a planned outage, the agents of a site are down for the whole "
                             "run; its nodes remain.");
    else
        g_string_append_printf(out, "For a planned outage, the failed agent%s down for the whole "
                               "run.%s", q->failures == 1 ? " is" : "s are",
                               capacity_n_failures(p, t->index) < 2 ? ""
                               : " Each kind of agent was tried; the costliest failure counts.");
    if (t->network->has_failures)
        g_string_append(out, " The other agents fail as the scenario says.");
    if (!q->crashes)
        g_string_append(out, " A crash was not simulated.");
    return g_string_free(out, FALSE);
}

static void add_crash_assumption(const capacity_answer *a, GPtrArray *lines)
{
    for (guint i = 0; i < a->policies->len; i++) {
        const capacity_policy *p = capacity_crash_search(a, i);
        if (!p)
            continue;
        const capacity_crash *c = &capacity_limit(a->question, p)->recovery->crash;
        g_autofree char *line = g_strdup_printf(
            "The crash happens at %g s. Nodes get %g s to register again; then the part of the "
            "scenario that follows its warm-up is simulated and measured.", (double)c->at_ns / 1e9,
            (double)c->recovery_ns / 1e9);
        if (!g_ptr_array_find_with_equal_func(lines, line, g_str_equal, NULL))
            g_ptr_array_add(lines, g_steal_pointer(&line));
    }
}

static char *health_assumption(void)
{
    return g_strdup_printf(
        "A value fails if it loses over %g %% of the packets, leaves an agent or a link "
        "overloaded, or turns sessions away, unless a limit on loss or refusals allows for that.",
        100 * CAPACITY_MOST_LOSS);
}

static void add_agent_assumptions(const capacity_answer *a, GPtrArray *lines)
{
    ANALYSIS_EACH(const capacity_policy, p, a->policies) {
        const capacity_try *t = capacity_limit(a->question, p);
        g_autofree char *line = g_strdup_printf(
            "Agents with %s = %s: %s.%s", a->question->key, t->value, t->network->capacities,
            t->is_limited_by_packets ? " `capacity-packets` allows only this bit rate with the "
                                       "scenario's packet sizes." : "");
        if (!g_ptr_array_find_with_equal_func(lines, line, g_str_equal, NULL))
            g_ptr_array_add(lines, g_steal_pointer(&line));
    }
}

/* The required metrics in both modes, for each value that both have tried with the same failure. */
static void put_both_means(const capacity_question *q, const capacity_policy *fluid,
                           const capacity_policy *packets, GString *out)
{
    g_autoptr(GPtrArray) tried = capacity_tried(packets), metrics = capacity_required_metrics(q);
    ANALYSIS_EACH(const capacity_try, t, tried) {
        const capacity_try *u = capacity_find(fluid, t->index);
        if (!u || g_strcmp0(u->failure->name, t->failure->name) != 0)
            continue;
        for (char **name = (char **)metrics->pdata; *name; name++) {
            const analysis_metric_row *row = analysis_metric_row_find(*name);
            const double x = capacity_mean(u, *name), y = capacity_mean(t, *name);
            if (isnan(x) || isnan(y))
                continue;
            g_string_append_printf(out, " With %s, %s is %s in fluid mode and %s packet-level.",
                                   capacity_named_value(q, t->value), *name,
                                   analysis_value_text(row->unit, x),
                                   analysis_value_text(row->unit, y));
        }
    }
}

/* Puts the answers of both modes side by side, and says whether that of fluid mode holds. */
static char *both_modes_text(const capacity_question *q, const capacity_policy *fluid,
                             const capacity_policy *packets)
{
    const capacity_range *x = &fluid->stated, *y = &packets->stated;
    const bool holds = x->found == y->found &&
                       (!x->found || (x->first == y->first && x->last == y->last));
    g_autofree char *first = capacity_short(q, fluid), *second = capacity_short(q, packets);
    GString *out = g_string_new(NULL);
    g_string_printf(out, "%s: the search in fluid mode gave %s; packet-level runs, which decide, "
                    "give %s. The fluid-mode answer %s.", packets->name, first, second,
                    holds ? "holds" : "does not hold");
    put_both_means(q, fluid, packets, out);
    return g_string_free(out, FALSE);
}

/* Says which mode gave the answer. */
static void add_mode_assumption(const capacity_answer *a, const capacity_try *any,
                                analysis_results *results, GPtrArray *lines)
{
    g_autofree char *ids = analysis_ids(any->run_ids), *label = analysis_fluid_label(results, ids);
    const capacity_method *method = a->question->method;
    if (label)
        g_ptr_array_add(lines, g_strdup_printf("Simulated in %s. %s", label,
            method->is_beyond_packets ? "`mip6sim compare SCENARIO --policies A,B --check-fluid` "
                                        "tests that at lower rates."
                                      : "--step confirms the answer packet-level."));
    for (guint i = 0; method->rough_steps && i < a->policies->len; i++)
        g_ptr_array_add(lines, both_modes_text(a->question, a->rough->policies->pdata[i],
                                               a->policies->pdata[i]));
}

/* "3 or more with one in 400; 2 or more with one in 100". Free with g_free. */
static char *samples_text(const capacity_question *q, const capacity_policy *p)
{
    GString *out = g_string_new(NULL);
    ANALYSIS_EACH_IN(const capacity_sampled, sampled, p->samples) {
        g_autofree char *values = capacity_range_text(q, &sampled->range);
        g_string_append_printf(out, "%s%s with %s", out->len ? "; " : "", values,
                               sampled->scale == 1
                                   ? "all sessions"
                                   : analysis_print("one in %" G_GINT64_FORMAT, sampled->scale));
    }
    return g_string_free(out, FALSE);
}

static void add_samples_line(const capacity_answer *a, const capacity_policy *p, const char *when,
                             GPtrArray *lines)
{
    if (!p || p->samples->len == 0)
        return;
    g_autofree char *samples = samples_text(a->question, p);
    g_ptr_array_add(lines, g_strdup_printf(
        "Samples for %s%s%s: %s.", p->name,
        a->question->grows ? analysis_print(" in year %u", a->year) : "", when, samples));
}

/* Appends the sizes of the samples of sessions on which the answer rests. If the samples did not
 * settle the answer, it also lists the result of each. */
static void add_sample_assumptions(const GPtrArray *years, GPtrArray *lines)
{
    const capacity_question *q = ((const capacity_answer *)years->pdata[0])->question;
    const guint place = lines->len;
    int64_t least = INT64_MAX, most = 1;
    ANALYSIS_EACH(const capacity_answer, a, years)
        for (guint i = 0; i < a->policies->len; i++) {
            const capacity_policy *p = a->policies->pdata[i];
            const int64_t scale = capacity_limit(q, p)->network->scale;
            least = MIN(least, scale);
            most = MAX(most, scale);
            add_samples_line(a, p, "", lines);
            add_samples_line(a, capacity_crash_search(a, i), " after a crash", lines);
        }
    const char *size = most == 1 ? "all sessions"
        : analysis_print("one in %s%" G_GINT64_FORMAT " sessions",
                         least < most ? analysis_print("%" G_GINT64_FORMAT " to ", least) : "",
                         most);
    g_ptr_array_insert(lines, (gint)place, g_strdup_printf(
        "The search simulated a sample of the sessions, with the traffic of all%s. The values at "
        "the limit were simulated again with a sample at least four times as large (%s), which "
        "decides.", q->method->assumes_steady_start ? " and a steady start" : "", size));
}

GPtrArray *capacity_assumptions(const GPtrArray *years, analysis_results *results)
{
    const capacity_answer *first = years->pdata[0], *last = years->pdata[years->len - 1];
    const capacity_question *q = first->question;
    const capacity_policy *p = first->policies->pdata[0];
    const capacity_try *low = p->tries->pdata[0], *high = p->tries->pdata[p->tries->len - 1];
    GPtrArray *lines = g_ptr_array_new_with_free_func(g_free);
    add_mode_assumption(last, low, results, lines);
    if (q->method->samples)
        add_sample_assumptions(years, lines);
    else if (q->method->assumes_steady_start)
        g_ptr_array_add(lines, g_strdup("All sessions were simulated, with a steady start."));
    add_agent_assumptions(last, lines);
    g_ptr_array_add(lines, traffic_assumption(q, low, high));
    if (high->network->has_crowd_traffic)
        g_ptr_array_add(lines, g_strdup("The traffic of the flash crowd comes on top of that."));
    if (q->failures > 0 || q->by_site)
        g_ptr_array_add(lines, failure_assumption(q, p, high));
    add_crash_assumption(last, lines);
    g_ptr_array_add(lines, health_assumption());
    g_ptr_array_add(lines, g_strdup_printf(
        "Requirements apply to means over replications of %s each, less a warm-up of %s.",
        sim_plan_param(low->plan, "scenario.duration"),
        sim_plan_param(low->plan, "scenario.warm-up")));
    return lines;
}
