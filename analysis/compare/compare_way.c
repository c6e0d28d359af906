/* How much of the way from static DHAAD to LPT a policy goes: see analysis_way.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <string.h>

#include "analysis/compare/compare_private.h"
#include "analysis/base/json.h"

#define STATIC "static-dhaad"
/* Losses lower the load, so a policy must not lose more packets than static DHAAD. One in a
 * thousand is allowed, since moving a node may cost some. */
#define LOSS 0.001
/* A policy's mean load may exceed that of static DHAAD by this share of the gap between the peak
 * load of static DHAAD and its LPT reference. */
#define MORE_TRAFFIC 0.1

/* Index of static DHAAD; n_policies if it was not run. */
static guint static_dhaad_of(const analysis_comparison *c)
{
    guint i = 0;
    while (i < c->n_policies && strcmp(c->policies[i], STATIC) != 0)
        i++;
    return i;
}

/* The share of the way that these loads (by pair) go. */
static void measure_way(const analysis_comparison *c, const double *loads, analysis_way *out)
{
    const double *from = analysis_compare_metric(c, "peak_load")->cells[static_dhaad_of(c)].values;
    const double *best =
        analysis_compare_metric(c, "peak_load_lpt")->cells[static_dhaad_of(c)].values;
    g_autofree double *gained = g_new(double, c->pairs->len), *all = g_new(double, c->pairs->len);
    for (guint k = 0; k < c->pairs->len; k++) {
        double gain = from[k] - loads[k], whole = from[k] - best[k];
        if (isnan(gain) || isnan(whole))
            continue;
        gained[out->n] = gain;
        all[out->n++] = whole;
    }
    out->known = analysis_ratio(gained, all, out->n, c->level, &out->share, &out->interval);
    out->interval.known = out->known && out->n >= analysis_fewest_runs(c->level);
}

/* Traffic that static DHAAD loses before it reaches an agent, as after a failure, is in neither its
 * peak load nor its LPT reference. Neither value is a fair reference for a policy that forwards
 * this traffic. */
static bool has_more_traffic(const analysis_comparison *c, guint policy)
{
    const analysis_compare_side own = {c, policy}, plain = {c, static_dhaad_of(c)};
    const double gap = analysis_compare_mean(&plain, "peak_load") -
                       analysis_compare_mean(&plain, "peak_load_lpt");
    const double more = analysis_compare_mean(&own, "mean_load") -
                        analysis_compare_mean(&plain, "mean_load");
    return more > MORE_TRAFFIC * gap;
}

/* An unlimited queue loses nothing, so the excess backlog of static DHAAD counts against it. */
static bool loses_more_than_static(const analysis_comparison *c, guint policy)
{
    const analysis_compare_side own = {c, policy}, plain = {c, static_dhaad_of(c)};
    g_autofree double *excess = g_new(double, c->pairs->len);
    for (guint i = 0; i < c->pairs->len; i++)
        excess[i] = analysis_compare_run_value(&own, i, "loss_ratio") -
                    analysis_compare_run_value(&plain, i, "loss_ratio") -
                    fmax(analysis_backlog_share(&plain, i) - analysis_backlog_share(&own, i), 0);
    return analysis_mean_exceeds(c, excess, LOSS);
}

/* With downloads, peak loads say little: senders may fill the capacity that balancing frees. */
static bool has_way(const analysis_comparison *c)
{
    return !c->reacts && static_dhaad_of(c) < c->n_policies &&
           analysis_compare_metric(c, "peak_load") && analysis_compare_metric(c, "peak_load_lpt");
}

bool analysis_compare_way(const analysis_comparison *c, guint policy, analysis_way *out)
{
    *out = (analysis_way){0};
    if (!has_way(c) || policy == static_dhaad_of(c))
        return false;
    measure_way(c, analysis_compare_metric(c, "peak_load")->cells[policy].values, out);
    /* Check the losses even if the share is unknown: a policy that serves hardly any node has runs
     * without a peak load. */
    out->lossy = !(out->known && out->share <= 0) && loses_more_than_static(c, policy);
    out->busier = out->known && !out->lossy && has_more_traffic(c, policy);
    out->known = out->known && !out->lossy && !out->busier;
    return out->n > 0;
}

bool analysis_compare_possible(const analysis_comparison *c, analysis_way *out)
{
    const analysis_compared *past = analysis_compare_metric(c, "peak_load_past");
    *out = (analysis_way){0};
    if (!has_way(c) || !past)
        return false;
    measure_way(c, past->cells[static_dhaad_of(c)].values, out);
    return out->known;
}

/* The confidence interval of the gap includes 0. The two loads let the reader see whether the gap
 * is small or the replications are few. */
static void put_uncertain_gap(const analysis_comparison *c, size_t n, GString *out)
{
    const analysis_compare_side plain = {c, static_dhaad_of(c)};
    g_string_append_printf(out, "    n/a: gap (%.0f to %.0f %%) uncertain with %zu run%s",
                           100 * analysis_compare_mean(&plain, "peak_load"),
                           100 * analysis_compare_mean(&plain, "peak_load_lpt"), n,
                           n == 1 ? "" : "s");
}

void analysis_compare_way_text(const analysis_comparison *c, const analysis_style *style,
                               GString *out)
{
    int width = analysis_compare_widest(c) + 2;
    bool any = false;
    for (guint k = 0; k < c->n_policies; k++) {
        analysis_way way;
        if (!analysis_compare_way(c, k, &way))
            continue;
        if (!any)
            g_string_append_printf(out,
                                   "\n%sGap closed in mean peak load, from " STATIC " to the LPT "
                                   "reference%s\n", style->colour ? "\033[1m" : "",
                                   style->colour ? "\033[0m" : "");
        any = true;
        g_string_append_printf(out, "  %-*s", width, analysis_policy_label(c, k));
        if (way.known)
            g_string_append_printf(out, "%7.1f %%", 100 * way.share);
        else if (way.busier)
            g_string_append(out, "    n/a: the agents have more traffic to share");
        else if (way.lossy)
            g_string_append(out, "    n/a: more packets are lost");
        else
            put_uncertain_gap(c, way.n, out);
        if (way.interval.known && (way.known || !(way.busier || way.lossy)))
            g_string_append_printf(out, " [%.1f, %.1f]", 100 * way.interval.low,
                                   100 * way.interval.high);
        g_string_append_c(out, '\n');
    }
    analysis_way possible;
    if (any && analysis_compare_possible(c, &possible))
        g_string_append_printf(out, "  For comparison, LPT from past traffic alone: %.1f %%\n",
                               100 * possible.share);
}

void analysis_compare_way_json(const analysis_comparison *c, GString *out)
{
    analysis_json_begin(out, 2, "percent_of_the_way", '[');
    for (guint k = 0; k < c->n_policies; k++) {
        analysis_way way;
        if (!analysis_compare_way(c, k, &way))
            continue;
        analysis_json_begin(out, 4, NULL, '{');
        analysis_json_text(out, "policy", c->policies[k]);
        analysis_json_number(out, "n", (double)way.n);
        analysis_json_number(out, "percent", way.known ? 100 * way.share : NAN);
        analysis_json_interval(out, &way.interval, 100, "Fieller");
        const char *why_not = way.lossy ? "loss" : way.busier ? "more traffic" : "no way to go";
        analysis_json_text(out, "why_not", way.known ? NULL : why_not);
        analysis_json_close(out, "}");
    }
    analysis_json_close(out, "]");
    analysis_json_line(out, 2);
    analysis_way possible;
    analysis_json_number(out, "percent_possible",
                         analysis_compare_possible(c, &possible) ? 100 * possible.share : NAN);
}
