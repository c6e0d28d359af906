/* See bottleneck.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/bottleneck.h"

#include <math.h>
#include <string.h>

#include "sim/cli/explain/explain_text.h"
#include "sim/capacity/judge.h"
#include "sim/cli/table.h"

/* ---- reasons for loss ----------------------------------------------------------------------- */

/* Does this loss remain however much capacity the agents and links have? */
static bool is_inherent(analysis_reason reason)
{
    analysis_occasion occasion = analysis_reasons[reason].occasion;
    return (occasion != ANALYSIS_OVERLOAD && occasion != ANALYSIS_OTHERWISE) ||
           reason == ANALYSIS_REASON_LEFT || reason == ANALYSIS_REASON_RADIO ||
           reason == ANALYSIS_REASON_SCRIPT;
}

/* Format a share in percent, rounded up to two digits. */
static char *limit_text(double share)
{
    double percent = 100 * share, step = pow(10, floor(log10(percent)) - 1);
    return g_strdup_printf("%.6g %%", ceil(percent / step) * step);
}

/* A requirement on loss that also allows `besides`. */
static analysis_requirement *eased_of(const analysis_requirement *r, double besides)
{
    g_autofree char *limit = limit_text(fmin(r->value + besides, 1));
    g_autofree char *text = g_strdup_printf("%s%s%s%s%s", r->policy ? r->policy : "",
                                            r->policy ? ":" : "", r->metric, r->op, limit);
    return analysis_requirement_parse(text, NULL);
}

/* Limits that allow the inherent loss as well. NULL if the other loss alone is too much, or if so
 * much would be allowed that the requirement means nothing. */
static GPtrArray *relaxed_limits(const capacity_policy *p, const capacity_rest *rest)
{
    static const double MOST = 0.25;
    double inherent = 0;
    for (int i = 0; i < ANALYSIS_N_REASONS; i++)
        inherent += is_inherent((analysis_reason)i) ? rest->by[i] : 0;
    g_autoptr(GPtrArray) limits =
        g_ptr_array_new_with_free_func((GDestroyNotify)analysis_requirement_free);
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements) {
        if (!capacity_limits_loss(r))
            continue;
        if (inherent > MOST || !analysis_requirement_allows(r, fmax(rest->lost - inherent, 0)))
            return NULL;
        g_ptr_array_add(limits, eased_of(r, inherent));
    }
    return g_steal_pointer(&limits);
}

/* The site whose link dropped most packets, or NULL; g_free. The links are named
 * "backhaul-SITE-up" and "backhaul-SITE-down". */
static char *narrowest_site(analysis_results *recorded, int64_t run_id)
{
    g_autofree char *link = analysis_text(recorded,
        "SELECT name FROM node_loss JOIN node USING (run_id, node_id) WHERE run_id = %"
        G_GINT64_FORMAT " AND kind = 'backhaul' GROUP BY name ORDER BY sum(packets) DESC", run_id);
    const char *first = link ? strchr(link, '-') : NULL, *last = link ? strrchr(link, '-') : NULL;
    return first != last ? g_strndup(first + 1, (gsize)(last - first - 1)) : NULL;
}

bool capacity_explain(capacity_policy *p, analysis_results *results, analysis_results *recorded,
                      int64_t run_id, GError **error)
{
    const capacity_try *t = capacity_nearest(p);
    const double warm_up_s = analysis_warm_up_s(recorded, run_id);
    int64_t packets[ANALYSIS_N_REASONS], all = 0;
    if (!analysis_explain_reasons(recorded, run_id, warm_up_s, INFINITY, packets, error))
        return false;
    for (int i = 0; i < ANALYSIS_N_REASONS; i++)
        all += packets[i];
    capacity_rest *rest = g_new0(capacity_rest, 1);
    rest->index = t->index;
    rest->lost = sim_point_sample(results, t->run_ids, "loss_ratio").mean;
    for (int i = 0; i < ANALYSIS_N_REASONS; i++)
        rest->by[i] = all > 0 ? rest->lost * (double)packets[i] / (double)all : 0;
    rest->site = narrowest_site(recorded, run_id);
    rest->requirements = capacity_only_loses(p, results, t) ? relaxed_limits(p, rest) : NULL;
    p->rest = rest;
    capacity_judge(p, results);
    return true;
}

double capacity_lost_on(const capacity_rest *rest, analysis_occasion occasion)
{
    double lost = 0;
    for (int i = 0; i < ANALYSIS_N_REASONS; i++)
        lost += analysis_reasons[i].occasion == occasion ? rest->by[i] : 0;
    return lost;
}

static void add_loss_line(const capacity_rest *rest, double lost, const char *words,
                          const char *advice, GPtrArray *lines)
{
    static const double LEAST = 0.02;       /* smallest share of all losses worth a line */
    if (lost > LEAST * rest->lost)
        g_ptr_array_add(lines, g_strdup_printf("%s lost %s.%s%s",
                                               analysis_value_text(ANALYSIS_SHARE, lost), words,
                                               advice ? " " : "", advice ? advice : ""));
}

void capacity_loss_lines(const capacity_rest *rest, GPtrArray *lines)
{
    static const char *const words[ANALYSIS_N_OCCASIONS] = {
        [ANALYSIS_OVERLOAD] = "in full agent queues",
        [ANALYSIS_FAILURE] = "after an agent had failed",
        [ANALYSIS_START] = "before any agent served the node",
        [ANALYSIS_CHANGE] = "while nodes changed their agent",
        [ANALYSIS_HANDOVER] = "while nodes changed their cell"};
    for (int i = 0; i < ANALYSIS_N_OCCASIONS; i++)
        if (words[i])
            add_loss_line(rest, capacity_lost_on(rest, (analysis_occasion)i), words[i],
                          sim_explain_advice((analysis_occasion)i), lines);
    for (int i = 0; i < ANALYSIS_N_REASONS; i++) {
        const analysis_reason_text *reason = &analysis_reasons[i];
        if (!words[reason->occasion])
            add_loss_line(rest, rest->by[i], reason->words, reason->advice, lines);
    }
}

/* ---- the bottleneck ------------------------------------------------------------------------- */

static char *agents_bottleneck(const capacity_try *t)
{
    const char *busiest = analysis_value_text(ANALYSIS_SHARE, t->busiest);
    const char *load = analysis_value_text(ANALYSIS_SHARE, t->network->load);
    if (t->network->load >= 1 || t->busiest < 1.1 * t->network->load)
        return g_strdup_printf("the capacity of the agents, whose offered load is %s", load);
    if (isnan(t->network->load))
        return g_strdup_printf("the busiest agent, whose offered load is %s", busiest);
    return g_strdup_printf("uneven load. The busiest agent is offered %s of its capacity, all "
                           "agents together %s", busiest, load);
}

static char *refusals_bottleneck(analysis_results *results, const capacity_try *t)
{
    if (t->network->scale > 1)      /* a sample has no other reason to reject, and no counts */
        return g_strdup("the session limit (`max-bindings`)");
    const double nodes = sim_point_sample(results, t->run_ids, "refused_nodes").mean;
    const bool full = sim_point_sample(results, t->run_ids, "failed_registrations_130").mean > 0;
    return g_strdup_printf(full ? "the session limit (`max-bindings`). Agents rejected %.0f nodes"
                                : "agents rejected the registrations of %.0f nodes", nodes);
}

/* The reason with most losses. All losses in the queues of agents count together. */
static analysis_reason main_reason(const capacity_rest *rest)
{
    int most = 0;
    double lost = 0;
    for (int i = 0; i < ANALYSIS_N_REASONS; i++) {
        const bool queued = analysis_reasons[i].occasion == ANALYSIS_OVERLOAD;
        const double own = queued ? capacity_lost_on(rest, ANALYSIS_OVERLOAD) : rest->by[i];
        if (own > lost || (own == lost && rest->by[i] > rest->by[most])) {
            most = i;
            lost = own;
        }
    }
    return (analysis_reason)most;
}

static char *loss_bottleneck(const capacity_rest *rest, analysis_results *results,
                             const capacity_try *t)
{
    static const char *const fixed[ANALYSIS_N_REASONS] = {
        [ANALYSIS_REASON_SIGNALLING] = "signalling, which fills the queues of the agents",
        [ANALYSIS_REASON_FLOOD] = "the flood of a [threat], which fills the queues of the agents",
        [ANALYSIS_REASON_FAILURE] = "the outage after a failure",
        [ANALYSIS_REASON_START] = "the time until nodes are first registered",
        [ANALYSIS_REASON_CHANGE] = "reassignments",
        [ANALYSIS_REASON_HANDOVER] = "handovers",
        [ANALYSIS_REASON_ACCESS] = "the links of the cells (`rate` of [access])",
        [ANALYSIS_REASON_CORRESPONDENT] = "the correspondents' links (`rate` of [correspondents])",
        [ANALYSIS_REASON_HOME_LINK] = "the home link (`rate` of [home-link])",
        [ANALYSIS_REASON_RADIO] = "random loss on links"};
    const analysis_reason reason = main_reason(rest);
    if (fixed[reason])
        return g_strdup(fixed[reason]);
    if (reason == ANALYSIS_REASON_BACKHAUL && rest->site) {
        g_autofree char *key = g_strdup_printf("site %s.rate", rest->site);
        return g_strdup_printf("the link between site %s and the core (`rate` of [site %s], %s)",
                               rest->site, rest->site, sim_plan_param(t->plan, key));
    }
    if (reason == ANALYSIS_REASON_REFUSED)
        return refusals_bottleneck(results, t);
    if (reason == ANALYSIS_REASON_BURST && t->busiest < 1)
        return g_strdup_printf("the buffers of the agents (`queue-limit`), which bursts overflow "
                               "although the busiest agent has a load of %s",
                               analysis_value_text(ANALYSIS_SHARE, t->busiest));
    return analysis_reasons[reason].occasion == ANALYSIS_OVERLOAD
        ? agents_bottleneck(t) : g_strconcat("loss ", analysis_reasons[reason].words, NULL);
}

/* Is a requirement on a metric whose name matches this regular expression unmet? */
static bool misses(const capacity_policy *p, analysis_results *results, const capacity_try *t,
                   const char *metrics)
{
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements) {
        const analysis_sample x = sim_point_sample(results, t->run_ids, r->metric);
        if (x.n > 0 && !analysis_requirement_allows(r, x.mean) &&
            g_regex_match_simple(metrics, r->metric, 0, 0))
            return true;
    }
    return false;
}

char *capacity_bottleneck(const capacity_policy *p, analysis_results *results)
{
    static const double BUSY = 0.5, FULL = 0.9;
    const capacity_try *t = p->rest ? capacity_find(p, p->rest->index) : capacity_nearest(p);
    if (t->network->in_service == 0)
        return g_strdup("no agent is in service");
    if (p->rest)
        return p->rest->lost > 0 ? loss_bottleneck(p->rest, results, t) : NULL;
    if (misses(p, results, t, "^(refused|never_served)_nodes|^failed_registrations"))
        return refusals_bottleneck(results, t);
    if (misses(p, results, t, "^peak_load|^overloaded"))
        return agents_bottleneck(t);
    if (t->hidden_loss == 0 && !misses(p, results, t, "delay|download_time|goodput|nodes_rate"))
        return NULL;
    const char *links = t->network->narrow_links;
    if (t->busiest >= (*links ? FULL : BUSY))
        return agents_bottleneck(t);
    return g_strdup_printf("not the load of the agents, since that of the busiest is %s. %s%s",
                           analysis_value_text(ANALYSIS_SHARE, t->busiest),
                           *links ? "Links of limited rate: "
                                  : "Propagation delays, service times and bursts remain", links);
}
