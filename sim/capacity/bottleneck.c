/* See bottleneck.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/bottleneck.h"

#include <math.h>

#include "sim/capacity/causes.h"
#include "sim/capacity/judge.h"
#include "sim/capacity/limit.h"
#include "sim/capacity/ranking.h"
#include "sim/capacity/values.h"

/* ---- causes of loss -------------------------------------------------------------------------- */

/* The advice for the reason that lost most on this occasion. The bottleneck explains overload. */
static const char *advice_on(const capacity_losses *losses, analysis_occasion occasion)
{
    const char *advice = NULL;
    double most = 0;
    for (int i = 0; occasion != ANALYSIS_OVERLOAD && i < ANALYSIS_N_REASONS; i++)
        if (analysis_reasons[i].occasion == occasion && losses->by[i] > most) {
            most = losses->by[i];
            advice = losses->advice[i];
        }
    return advice;
}

static void add_loss_line(const capacity_losses *losses, double lost, const char *words,
                          const char *advice, GPtrArray *lines)
{
    static const double LEAST = 0.02;       /* smallest share of all losses worth a line */
    if (lost > LEAST * losses->lost)
        g_ptr_array_add(lines, g_strdup_printf("%s lost %s.%s%s",
                                               analysis_value_text(ANALYSIS_SHARE, lost), words,
                                               advice ? " " : "", advice ? advice : ""));
}

void capacity_loss_lines(const capacity_losses *losses, GPtrArray *lines)
{
    static const char *const words[ANALYSIS_N_OCCASIONS] = {
        [ANALYSIS_OVERLOAD] = "in full agent queues",
        [ANALYSIS_FAILURE] = "after an agent had failed",
        [ANALYSIS_START] = "before the node's first registration had taken effect",
        [ANALYSIS_CHANGE] = "while nodes changed their agent",
        [ANALYSIS_HANDOVER] = "while nodes changed their cell"};
    for (int i = 0; i < ANALYSIS_N_OCCASIONS; i++)
        if (words[i])
            add_loss_line(losses, capacity_lost_on(losses, (analysis_occasion)i), words[i],
                          advice_on(losses, (analysis_occasion)i), lines);
    for (int i = 0; i < ANALYSIS_N_REASONS; i++) {
        const analysis_reason_text *reason = &analysis_reasons[i];
        if (!words[reason->occasion])
            add_loss_line(losses, losses->by[i], reason->words, losses->advice[i], lines);
    }
}

/* ---- the bottleneck -------------------------------------------------------------------------- */

static const char *percent_text(double share)
{
    return analysis_value_text(ANALYSIS_SHARE, share);
}

static char *agents_bottleneck(const capacity_policy *p, const capacity_try *t)
{
    const capacity_network *n = t->network;
    const char *busiest = percent_text(capacity_mean(t, "busiest_load"));
    if (capacity_is_due_to_policy(p, t))
        return g_strdup_printf("the policy, which loads the agents unevenly. The busiest is "
                               "offered %s of its capacity, all together %s", busiest,
                               percent_text(n->load));
    if (isnan(n->load))
        return g_strdup_printf("the busiest agent, whose offered load is %s", busiest);
    if (n->load < 1 && n->heaviest_node > 1 && !*n->narrow_links)
        return g_strdup("a single node, which offers more than an agent can forward");
    return g_strdup_printf("the capacity of the agents%s, whose offered load is %s",
                           t->is_limited_by_packets ? " in packets (`capacity-packets`)" : "",
                           percent_text(n->load));
}

static char *refusals_bottleneck(const capacity_try *t)
{
    const double nodes = capacity_mean(t, "refused_nodes");
    if (!(nodes > 0))       /* a sample has no other reason to reject, and no counts */
        return g_strdup("the session limit (`max-bindings`)");
    const bool full = capacity_mean(t, "failed_registrations_130") > 0;
    return g_strdup_printf(full ? "the session limit (`max-bindings`). Agents rejected %.0f nodes"
                                : "agents rejected the registrations of %.0f nodes", nodes);
}

static char *loss_bottleneck(const capacity_policy *p, const capacity_try *t)
{
    const capacity_losses *losses = p->losses;
    static const char *const fixed[ANALYSIS_N_REASONS] = {
        [ANALYSIS_REASON_SIGNALLING] = "signalling, which fills the queues of the agents",
        [ANALYSIS_REASON_FLOOD] = "the flood of a [threat], which fills the queues of the agents",
        [ANALYSIS_REASON_FAILURE] = "the outage after a failure",
        [ANALYSIS_REASON_FAILED_TARGET] = "the outage of nodes that are sent to a failed agent",
        [ANALYSIS_REASON_START] = "the time until nodes are first registered",
        [ANALYSIS_REASON_CHANGE] = "reassignments",
        [ANALYSIS_REASON_HANDOVER] = "handovers",
        [ANALYSIS_REASON_ACCESS] = "the links of the cells (`rate` of [access])",
        [ANALYSIS_REASON_CORRESPONDENT] = "the correspondents' links (`rate` of [correspondents])",
        [ANALYSIS_REASON_HOME_LINK] = "the home link (`rate` of [home-link])",
        [ANALYSIS_REASON_RADIO] = "random loss on links"};
    const analysis_reason reason = capacity_main_reason(losses);
    if (fixed[reason])
        return g_strdup(fixed[reason]);
    if (reason == ANALYSIS_REASON_BACKHAUL && losses->site) {
        g_autofree char *key = g_strdup_printf("site %s.rate", losses->site);
        return g_strdup_printf("the link between site %s and the core (`rate` of [site %s], %s)",
                               losses->site, losses->site, sim_plan_param(t->plan, key));
    }
    if (reason == ANALYSIS_REASON_REFUSED)
        return refusals_bottleneck(t);
    const double lasting = capacity_mean(t, CAPACITY_LASTING_AGENT_LOAD);
    if (reason == ANALYSIS_REASON_BURST && lasting < 1 && t->network->load < 1)
        return g_strdup_printf("the buffers of the agents (`queue-limit`), which bursts overflow "
                               "although the busiest agent has a load of %s",
                               percent_text(lasting));
    return analysis_reasons[reason].occasion == ANALYSIS_OVERLOAD
        ? agents_bottleneck(p, t) : g_strconcat("loss ", analysis_reasons[reason].words, NULL);
}

static bool fails_any_of(const capacity_policy *p, const capacity_try *t, const char *metrics)
{
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements)
        if (capacity_is_about(r, metrics) && capacity_fails(r, t))
            return true;
    return false;
}

static bool is_down_too_long(const capacity_policy *p, const capacity_try *t)
{
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements)
        if ((analysis_metric_row_find(r->metric)->omits & ANALYSIS_OMITS_DOWNTIME) &&
            capacity_fails(r, t))
            return true;
    return false;
}

/* Names the timer that starts the recovery. */
static char *outage_bottleneck(const capacity_crash *crash)
{
    if (crash->has_redundancy)
        return g_strdup("the outage. The timers of [system] decide when a peer takes over");
    if (crash->detection_ns > 0)
        return g_strdup_printf("the outage. Heartbeats reveal the crash after %g s "
                               "(`failure-detection` of [mobile-nodes])",
                               (double)crash->detection_ns / 1e9);
    return g_strdup("the outage. Without `failure-detection` in [mobile-nodes], a node notices the "
                    "crash only when a registration times out");
}

char *capacity_bottleneck(const capacity_policy *p)
{
    static const double BUSY = 0.5, FULL = 0.9;
    const capacity_try *t = p->losses ? capacity_find(p, p->losses->index) : capacity_nearest(p);
    const capacity_use tightest = capacity_tightest(t);
    if (t->network->in_service == 0)
        return g_strdup("no agent is in service");
    if (capacity_fails_only_in_outage(t))
        return is_down_too_long(p, t) ? outage_bottleneck(&t->recovery->crash) : NULL;
    if (p->losses)
        return p->losses->lost > 0 ? loss_bottleneck(p, t) : NULL;
    if (t->fault == CAPACITY_BLOCKING || fails_any_of(p, t, CAPACITY_REFUSAL_METRICS))
        return refusals_bottleneck(t);
    if (tightest.resource == CAPACITY_LINK && tightest.load >= FULL)
        return g_strdup_printf("a link (`rate` of [%s%s%s]), whose offered load is %s",
                               tightest.link_section, tightest.site ? " " : "",
                               tightest.site ? tightest.site : "", percent_text(tightest.load));
    const double busiest = capacity_mean(t, "busiest_load");
    if (t->fault == CAPACITY_OVERLOAD || busiest > 1 || capacity_is_due_to_policy(p, t) ||
        fails_any_of(p, t, CAPACITY_LOAD_METRICS " overloaded_seconds overloaded_share"))
        return agents_bottleneck(p, t);
    if (isnan(busiest) || !(t->postponed_loss > 0 ||
                            fails_any_of(p, t, CAPACITY_DELAY_METRICS " "
                                               CAPACITY_DOWNLOAD_METRICS)))
        return NULL;
    const char *links = t->network->narrow_links;
    if (capacity_mean(t, CAPACITY_LASTING_AGENT_LOAD) >= (*links ? FULL : BUSY))
        return agents_bottleneck(p, t);
    return g_strdup_printf("not the load of the agents, since that of the busiest is %s. %s%s",
                           percent_text(busiest),
                           *links ? "Links of limited rate: "
                                  : "Propagation delays, service times and bursts remain", links);
}
