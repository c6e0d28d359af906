/* Warnings that figures share: where a value does not mean what it seems to, and where two values
 * cannot be compared. See plot_draw.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <string.h>

#include "analysis/base/agent_limit.h"
#include "analysis/base/bottlenecks.h"
#include "analysis/base/format.h"
#include "analysis/base/hazards.h"
#include "analysis/base/idle_failure.h"
#include "analysis/base/losses.h"
#include "analysis/base/omitted.h"
#include "analysis/base/outage_mix.h"
#include "analysis/base/outage_totals.h"
#include "analysis/base/probes.h"
#include "analysis/base/reliability.h"
#include "analysis/base/samples.h"
#include "analysis/base/scale_label.h"
#include "analysis/base/short_notes.h"
#include "analysis/base/transient.h"
#include "analysis/figures/plot_draw.h"


void analysis_plot_tell_fewer(analysis_plot *p, size_t values, size_t most, const char *label)
{
    if (values == 0)
        analysis_plot_warn(p, "%s: no value", label);
    else if (values < most)
        analysis_plot_warn(p, "%s: only %zu replication%s", label, values, values == 1 ? "" : "s");
}

void analysis_plot_tell_transient(analysis_plot *p)
{
    const char *const notes[] = {analysis_transient_note(p->results, p->ids),
                                 analysis_moving_start_note(p->results, p->ids)};
    for (size_t i = 0; i < G_N_ELEMENTS(notes); i++)
        if (notes[i])
            analysis_plot_warn_note(p, notes[i]);
}

static void tell_early_downtime(analysis_plot *p)
{
    if (!analysis_has_table(p->results, "failure"))
        return;
    const double early = analysis_number(p->results,
        "SELECT count(DISTINCT run_id) FROM failure f JOIN run_param USING (run_id)"
        " WHERE run_id IN (%s) AND key = 'scenario.warm-up' AND began_ns < 1e9 * quantity(value)"
        " AND coalesce(ended_ns, 9e18) > 1e9 * quantity(value)", p->ids);
    if (early > 0)
        analysis_plot_warn(p, "In %.0f run%s, an agent is already down or draining when the "
                              "warm-up ends", early, early == 1 ? "" : "s");
}

void analysis_plot_tell_hazards(analysis_plot *p)
{
    g_autoptr(GPtrArray) notes = analysis_other_hazard_notes(p->results, p->ids);
    g_ptr_array_extend_and_steal(notes, analysis_bottleneck_notes(p->results, p->ids));
    for (guint i = notes->len; i-- > 0;)
        if (analysis_hazard_is(notes->pdata[i], "bypass"))      /* The axis of a delay says so. */
            g_ptr_array_remove_index(notes, i);
    g_autofree char *findings = analysis_short_findings(notes);
    if (*findings)
        g_string_append_printf(p->warnings, "%s%s", p->warnings->len > 0 ? " " : "", findings);
    tell_early_downtime(p);
}

void analysis_plot_tell_load_method(analysis_plot *p)
{
    if (analysis_has_much_signalling(p->results, p->ids))
        analysis_plot_warn(p, "Load does not include signalling");
    const char *note = analysis_estimated_load_note(p->results, p->ids);
    if (note)
        analysis_plot_warn(p, "%s", note);
    if (analysis_any(p->results, "SELECT 1 FROM note WHERE run_id IN (%s) AND " ANALYSIS_IS_BYPASS,
                     p->ids))
        analysis_plot_warn(p, "Load excludes the traffic that bypassed the agents, by route "
                              "optimisation or at home");
}

void analysis_plot_tell_load(analysis_plot *p)
{
    analysis_plot_tell_load_method(p);
    const char *note = analysis_unbound_load_note(p->results, p->ids);
    if (note)
        analysis_plot_warn(p, "%s", note);
}

void analysis_plot_tell_probes(analysis_plot *p)
{
    const char *note = analysis_probe_note(p->results, p->ids);
    if (note)
        analysis_plot_warn(p, "%s", note);
    note = analysis_outage_accuracy_note(p->results, p->ids);
    if (note)
        analysis_plot_warn(p, "%s", note);
}

static void tell_outage_totals(analysis_plot *p)
{
    const char *note = analysis_outage_totals_note(p->results, p->ids, 0);
    if (note)
        analysis_plot_warn(p, "%s", note);
}

void analysis_plot_tell_metric(analysis_plot *p, const char *metric)
{
    g_autoptr(GHashTable) policies = g_hash_table_new(g_str_hash, g_str_equal);
    ANALYSIS_EACH(const analysis_runs, runs, p->subject->groups)
        if (g_hash_table_add(policies, (gpointer)runs->policy))
            analysis_plot_tell_idle_failure(p, runs);
    if (analysis_is_outage_duration(metric))
        tell_outage_totals(p);
    if (g_str_has_prefix(metric, "failure_"))
        analysis_plot_tell_probes(p);
    if (g_str_has_prefix(metric, "peak_load"))
        analysis_plot_warn(p, "This is a mean over time, so the load was higher at times. For the "
                              "maximum, use --metric busiest_load");
    if (strcmp(metric, "peak_queue_packets") == 0 &&
        analysis_runs_with_full_queue(p->results, p->ids) > 0)
        analysis_plot_warn(p, "Some queues were full: their peak is only the buffer size");
    if (strcmp(metric, "signalling_bytes_per_mn_hour") == 0 && analysis_any(p->results,
            "SELECT 1 FROM signalling s WHERE run_id IN (%s) AND message = 'icmp-error' AND NOT"
            " EXISTS (SELECT 1 FROM metric m WHERE m.run_id = s.run_id"
            "  AND name = 'unanswered_ns_bytes_per_mn_hour')", p->ids))
        analysis_plot_warn(p, "Runs of earlier releases count ICMPv6 errors and Neighbor "
                              "Solicitations for lost data as signalling");
}

void analysis_plot_tell_stalls(analysis_plot *p, const char *metric)
{
    if (!g_str_has_prefix(metric, "loss_ratio") && !g_str_has_prefix(metric, "lost_packets"))
        return;
    if (p->subject->loss_misranks)
        analysis_plot_subtitle(p, "Stalled downloads lose few packets: the loss hides that some "
                                  "runs have much slower downloads");
    else if (analysis_plot_has_downloads(p))
        analysis_plot_subtitle(p, "Downloads slow down or stall instead of losing packets, so a "
                                  "low loss does not show good service");
}

void analysis_plot_tell_unscaled(analysis_plot *p, const char *what)
{
    if (analysis_scale_of(p->results, p->ids) > 1)
        analysis_plot_warn(p, "%s hold for the sample only, not for all sessions", what);
}

void analysis_plot_tell_idle_failure(analysis_plot *p, const analysis_runs *runs)
{
    const char *note = analysis_idle_failure_note(p->results, p->ids, runs->policy);
    if (note)
        analysis_plot_warn(p, "%s", note);
}

void analysis_plot_tell_outage_mix(analysis_plot *p, const analysis_runs *runs,
                                   const analysis_runs *other)
{
    const char *reason = analysis_unstated_mix_reason(p->results, runs->ids, other->ids);
    if (!reason)
        return;
    const char *pair = strcmp(runs->policy, other->policy) == 0
        ? analysis_print("points of %s", runs->policy)
        : analysis_print("%s and %s", runs->policy, other->policy);
    analysis_plot_warn(p, "Between %s, mean outages do not show which recovers faster, since %s",
                       pair, reason);
}

/* SQL for VALUES: the id and the max-bindings of each agent, and a row that matches no agent. In a
 * sample of the sessions, the limit is rounded down to a multiple of the scale. */
static char *binding_limit_rows(analysis_results *r, int64_t run_id)
{
    const int64_t scale = analysis_scale_of(r, analysis_print("%" G_GINT64_FORMAT, run_id));
    GString *rows = g_string_new("(NULL, 0)");
    g_autoptr(sqlite3_stmt) s = analysis_query(r, run_id,
        "SELECT node_id FROM node WHERE run_id = ?1 AND kind = 'home-agent'");
    while (analysis_row(r, s)) {
        const int agent = sqlite3_column_int(s, 0);
        const double most = analysis_agent_limit(r, run_id, agent, "max-bindings", "max-bindings");
        if (most > 0)
            g_string_append_printf(rows, ", (%d, %.0f)", agent, most - fmod(most, (double)scale));
    }
    return g_string_free(rows, FALSE);
}

/* A reader would blame max-bindings for all rejections, so say if most had another cause. */
static const char *other_rejections_words(analysis_results *r, int64_t run_id)
{
    const double share = analysis_number(r,
        "SELECT avg(detail <> '130') FROM event WHERE run_id = %" G_GINT64_FORMAT
        " AND kind = 'refused' AND t_ns >= %.0f", run_id, 1e9 * analysis_warm_up_s(r, run_id));
    return share > 0.5 ? ", but most rejections had another cause" : "";
}

const char *analysis_plot_full_tables(analysis_plot *p, int64_t run_id)
{
    /* The samples do not tell the bindings of an agent's VRRP groups apart. */
    if (analysis_limits_each_group(p->results, analysis_print("%" G_GINT64_FORMAT, run_id)))
        return NULL;
    g_autofree char *limits = binding_limit_rows(p->results, run_id);
    g_autoptr(sqlite3_stmt) s = analysis_query(p->results, run_id,
        "WITH agent(node_id, most) AS MATERIALIZED (VALUES %s)"
        " SELECT count(DISTINCT node_id), avg(coalesce(bindings, 0)), avg(mn_count)"
        " FROM ha_sample JOIN agent USING (node_id)"
        " LEFT JOIN stale_binding USING (run_id, t_ns, node_id)"
        " WHERE run_id = ?1 AND mn_count >= most AND t_ns >= %.0f", limits,
        1e9 * analysis_warm_up_s(p->results, run_id));
    const char *text = NULL;
    while (analysis_row(p->results, s)) {
        const int agents = sqlite3_column_int(s, 0);
        const double stale = sqlite3_column_double(s, 1), held = sqlite3_column_double(s, 2);
        if (agents > 0)
            text = analysis_print("%d agent%s reached max-bindings", agents, agents > 1 ? "s" : "");
        if (stale < 0.5)
            continue;
        text = analysis_print("%s, with on average %s of %s bindings stale", text,
                              analysis_format_count(round(stale)),
                              analysis_format_count(round(held)));
        analysis_plot_warn(p, "Stale bindings, whose nodes have left or use another agent, are not "
                              "drawn but count towards max-bindings until they expire");
    }
    return text ? analysis_print("%s%s", text, other_rejections_words(p->results, run_id)) : NULL;
}
