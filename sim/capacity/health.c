/* See health.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/health.h"

#include <math.h>
#include <string.h>

#include "analysis/accuracy/omitted.h"
#include "analysis/notes/collect.h"
#include "sim/capacity/values.h"

#define UNEXCUSED_LOSS "unexcused loss"     /* without that of sessions which may be rejected */
#define BLOCKED_BEYOND_LOSS "blocked beyond loss"   /* see beyond_loss */
#define LONG_RUN_EXCESS "long-run excess"   /* the loss once the queues of the agents are full */
#define UNMET_DEMAND "unmet demand"         /* the same for elastic traffic, which slows down */
#define IN_FLIGHT "share in flight"         /* of the run's own packets, as in loss_ratio */

/* A share must exceed the measured loss by this factor before it counts as hidden from it. */
static const double MARGIN = 1.2;

/* ---- what the user allows -------------------------------------------------------------------- */

static bool requires_any_of(const capacity_policy *p, const char *metrics)
{
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements)
        if (capacity_is_about(r, metrics))
            return true;
    return false;
}

/* The share of packets that the user's own limit allows to be lost, or NAN. sent: the packets of a
 * run, or NAN if that is unknown. */
static double allowed_loss(const capacity_policy *p, double sent)
{
    const analysis_requirement *share = capacity_limit_on(p->requirements, "loss_ratio");
    const analysis_requirement *count = capacity_limit_on(p->requirements, "lost_packets");
    return fmin(share ? share->value : NAN, count ? count->value / sent : NAN);
}

static bool limits_refusals(const capacity_policy *p)
{
    return capacity_limit_on(p->requirements, CAPACITY_REFUSAL_METRICS) != NULL;
}

/* A requirement on downloads measures what an overload does to elastic traffic. */
static bool judges_downloads(const capacity_policy *p, const capacity_network *n)
{
    return n->has_downloads && requires_any_of(p, CAPACITY_DOWNLOAD_METRICS);
}

/* ---- the checks ------------------------------------------------------------------------------ */

static void add_check(GArray *checks, capacity_fault fault, const char *value, double limit)
{
    const capacity_check check = {fault, g_intern_string(value), limit};
    g_array_append_val(checks, check);
}

/* A requirement on a class of nodes or on a site is flattered by the loss of that class or site. */
static void add_class_checks(const capacity_policy *p, double allowed, GArray *checks)
{
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements) {
        const char *class = strchr(r->metric, '@');
        if (!class)
            continue;
        g_autofree char *loss = g_strconcat("loss_ratio", class, NULL);
        g_autofree char *lost = g_strconcat("lost_packets", class, NULL);
        if (!capacity_limit_on(p->requirements, loss) && !capacity_limit_on(p->requirements, lost))
            add_check(checks, CAPACITY_HEAVY_LOSS, loss, fmax(CAPACITY_MOST_LOSS, allowed));
    }
}

GArray *capacity_health_checks(const capacity_policy *p, const capacity_try *t)
{
    GArray *checks = g_array_new(FALSE, FALSE, sizeof(capacity_check));
    const double allowed = allowed_loss(p, capacity_mean(t, "sent_packets"));
    const double tolerated = isnan(allowed) ? CAPACITY_MOST_TURNED_AWAY : allowed;
    if (!limits_refusals(p))
        add_check(checks, CAPACITY_BLOCKING,
                  isnan(allowed) ? CAPACITY_BLOCKED : BLOCKED_BEYOND_LOSS, tolerated);
    if (!t->network->has_downloads)
        add_check(checks, CAPACITY_OVERLOAD, LONG_RUN_EXCESS, tolerated);
    else if (!judges_downloads(p, t->network))
        add_check(checks, CAPACITY_OVERLOAD, UNMET_DEMAND, tolerated);
    if (isnan(allowed) && !t->network->has_downloads) {
        add_check(checks, CAPACITY_OVERLOAD, CAPACITY_LASTING_LOAD, 1);
        add_check(checks, CAPACITY_OVERLOAD, CAPACITY_OVERLOADED_S, CAPACITY_MOST_OVERLOADED_S);
    }
    if (isnan(allowed))
        add_check(checks, CAPACITY_HEAVY_LOSS, UNEXCUSED_LOSS, CAPACITY_MOST_LOSS);
    add_class_checks(p, allowed, checks);
    return checks;
}

bool capacity_is_ruled_out(const capacity_policy *p, const capacity_network *n)
{
    const analysis_requirement *load = capacity_limit_on(p->requirements, CAPACITY_LOAD_METRICS);
    const double allowed = allowed_loss(p, NAN);
    /* Rejected sessions load no agent. */
    if (n->binding_load > 1 && !n->has_trace)
        return !limits_refusals(p) && !capacity_limit_on(p->requirements, "lost_packets") &&
               1 - 1 / n->binding_load > MARGIN * fmax(allowed, CAPACITY_MOST_TURNED_AWAY);
    if (judges_downloads(p, n) || capacity_limit_on(p->requirements, "lost_packets"))
        return false;
    if (load && n->mean_load > load->value)
        return true;
    return isnan(allowed) ? n->mean_load > 1 : n->excess > allowed;
}

/* ---- the values that they check -------------------------------------------------------------- */

/* A share of traffic or of sessions that is turned away, unless the measured loss already shows it.
 * Then it counts as that loss at most, since the two are not weighted alike. */
static double beyond_loss(double share, double loss, double factor)
{
    return share > factor * loss + CAPACITY_MOST_TURNED_AWAY ? share : fmin(share, loss);
}

/* A sample counts no nodes, and after a crash nodes are rejected that were served before. So the
 * sessions beyond all session limits count too, as far as the loss confirms them. */
static double blocked_share(const capacity_try *t, double loss)
{
    const double never = capacity_latest(t, "never_served_nodes", 0) /
                         fmax(capacity_latest(t, CAPACITY_SIMULATED_NODES, 1), 1);
    const bool counts = capacity_latest(t, "refused_nodes", 0) > 0 || never > CAPACITY_MOST_LOSS;
    const double surplus = 1 - 1 / fmax(t->network->binding_load, 1);
    return fmax(counts ? never : 0, fmin(surplus, 2 * loss));
}

static void derive_health_values(const capacity_policy *p, capacity_try *t)
{
    const capacity_network *n = t->network;
    const double loss = capacity_latest(t, "loss_ratio", 0);
    const double excused = limits_refusals(p) ? capacity_latest(t, "loss_before_registration", 0)
                                              : 0;
    capacity_set_value(t, UNEXCUSED_LOSS, fmax(loss - excused, 0));
    capacity_set_value(t, LONG_RUN_EXCESS,
                       beyond_loss(capacity_latest(t, CAPACITY_EXCESS, 0), loss, MARGIN));
    capacity_set_value(t, UNMET_DEMAND, n->mean_load > 1 ? n->excess : 0);
    capacity_set_value(t, CAPACITY_LASTING_LOAD,
                       fmax(capacity_latest(t, CAPACITY_LASTING_AGENT_LOAD, 0),
                            capacity_latest(t, "lasting_link_load", 0)));
    capacity_set_value(t, CAPACITY_BLOCKED, blocked_share(t, loss));
    capacity_set_value(t, BLOCKED_BEYOND_LOSS, beyond_loss(blocked_share(t, loss), loss, 2));
    capacity_set_value(t, IN_FLIGHT, capacity_latest(t, "in_flight_packets", NAN) /
                                     capacity_latest(t, "sent_packets", NAN));
}

/* ---- results that flatter the network -------------------------------------------------------- */

/* An agent cannot forward more than its capacity. And in steady state, the packets in flight are
 * those sent during one mean delay (Little's law). Any more are what some queue, perhaps that of a
 * link, has gained since the middle of the measured period. Elastic traffic slows down instead. */
static double postponed_loss_of(const capacity_try *t)
{
    static const double NOISE = 0.005;
    const double sent = capacity_mean(t, "sent_packets");
    if (!(sent > 0) || t->network->has_downloads)
        return 0;
    const double loss = capacity_mean(t, "loss_ratio"), excess = capacity_mean(t, CAPACITY_EXCESS);
    const double in_flight = capacity_mean(t, IN_FLIGHT);
    const double steady = capacity_mean(t, "delay_mean") * t->network->final_rate /
                          (t->network->end_s - t->network->warm_up_s);
    return fmax(excess > MARGIN * loss + CAPACITY_MOST_TURNED_AWAY ? excess : 0,
                in_flight > MARGIN * steady + NOISE ? loss + 2 * (in_flight - steady) : 0);
}

/* Would the requirements still hold if the queues were full, and lost this share? */
static bool tolerates_full_queues(const capacity_policy *p, double loss)
{
    static const char AFFECTED[] = CAPACITY_LOSS_METRICS " " CAPACITY_DELAY_METRICS
                                   " peak_queue_packets peak_queue_bytes";
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements)
        if (capacity_is_limit_on(r, "loss_ratio") ? !analysis_requirement_allows(r, loss)
                                                  : capacity_is_about(r, AFFECTED))
            return false;
    return true;
}

/* A metric that meets an upper limit although its value is only a lower bound, or NULL. Loss is
 * left to postponed_loss_of, which estimates how much more it will be. */
static const char *censored_metric_of(const capacity_policy *p, analysis_results *results,
                                      const capacity_try *t)
{
    g_autofree char *ids = analysis_ids(t->run_ids);
    const analysis_runs runs = {.ids = ids};
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements)
        if (r->op[0] == '<' && analysis_requirement_allows(r, capacity_mean(t, r->metric)) &&
            !capacity_is_about(r, CAPACITY_LOSS_METRICS) &&
            analysis_runs_understate(results, &runs, analysis_metric_row_find(r->metric)))
            return r->metric;
    return NULL;
}

static void find_unbounded(const capacity_policy *p, analysis_results *results,
                           const analysis_runs *runs, capacity_try *t)
{
    g_clear_slist(&t->unbounded, NULL);
    ANALYSIS_EACH(analysis_requirement, r, p->requirements) {
        const analysis_metric_row *row = analysis_metric_row_find(r->metric);
        if (r->op[0] == '<' && row->of_failure &&
            analysis_runs_accuracy(results, runs, row).still_down)
            t->unbounded = g_slist_prepend(t->unbounded, r);
    }
}

void capacity_add_runs(const capacity_policy *p, analysis_results *results, capacity_try *t,
                       const int64_t *run_ids, guint n)
{
    for (guint i = 0; i < n; i++) {
        capacity_read_run(results, t, run_ids[i]);
        derive_health_values(p, t);
    }
    g_autofree char *ids = analysis_ids(t->run_ids);
    g_clear_pointer(&t->notes, g_ptr_array_unref);
    t->notes = analysis_notes_collect(results, ids);
    t->postponed_loss = postponed_loss_of(t);
    t->censored_metric = censored_metric_of(p, results, t);
    find_unbounded(p, results, &(analysis_runs){.ids = ids}, t);
    if (t->unbounded)
        t->caveat = CAPACITY_STILL_DOWN;
    else if (t->postponed_loss > 0 && !tolerates_full_queues(p, t->postponed_loss))
        t->caveat = CAPACITY_GROWING_QUEUES;
    else if (t->censored_metric)
        t->caveat = CAPACITY_CENSORED;
    else
        t->caveat = t->recovery && t->network->has_trace ? CAPACITY_LATE_IN_TRACE
                                                         : CAPACITY_NO_CAVEAT;
}
