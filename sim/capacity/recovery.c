/* See recovery.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/recovery.h"

#include <math.h>

#include "analysis/accuracy/failure_loss.h"
#include "sim/capacity/health.h"
#include "sim/capacity/values.h"

enum { LOAD_PERIOD_S = 10 };    /* of busiest_load in the table failure_traffic */

int64_t capacity_longer_recovery_ns(const capacity_try *t)
{
    /* Later runs may have a longer outage than any seen so far. */
    static const double RESERVE = 1.25;
    if (!t->recovery)
        return 0;
    const capacity_crash *c = &t->recovery->crash;
    const int64_t seen_ns = (int64_t)(1e9 * t->recovery->longest_outage_s) + c->step_ns;
    if (seen_ns < c->recovery_ns || c->recovery_ns >= c->longest_recovery_ns)
        return 0;
    /* An outage that lasts until the end of the run may be much longer. */
    const bool is_censored = seen_ns + SIM_SECOND_NS >= c->recovery_ns + c->measured_ns;
    return MIN((int64_t)((is_censored ? 2 : RESERVE) * (double)seen_ns) + SIM_SECOND_NS,
               c->longest_recovery_ns);
}

/* Sums over the runs, from the crash up to the end of a second. */
typedef struct running_total {
    double lost, sent, load;
    double own_load;            /* of this second alone */
} running_total;

/* Element i covers the first i seconds after the crash. */
static GArray *totals_after_crash(analysis_results *results, const char *run_ids, int64_t at_ns)
{
    GArray *totals = g_array_new(FALSE, FALSE, sizeof(running_total));
    running_total total = {0};
    g_array_append_val(totals, total);
    g_autoptr(sqlite3_stmt) s = analysis_query(results, 0,
        "SELECT sum(lost_packets), sum(" ANALYSIS_SENT_IN_SECOND "), avg(busiest_load)"
        " FROM failure_traffic WHERE run_id IN (%s) AND t_ns > %" G_GINT64_FORMAT
        " GROUP BY t_ns ORDER BY t_ns", run_ids, at_ns);
    while (analysis_row(results, s)) {
        total.lost += sqlite3_column_double(s, 0);
        total.sent += sqlite3_column_double(s, 1);
        total.own_load = sqlite3_column_double(s, 2);
        total.load += total.own_load;
        g_array_append_val(totals, total);
    }
    return totals;
}

/* What the table failure_traffic can show of the requirements and of the checks of health.h. */
typedef struct period_limits {
    double loss, mean_load, peak_load;
} period_limits;

/* Delays and other metrics have no time series. They are taken to hold again once no agent is
 * overloaded. */
static period_limits period_limits_of(const capacity_policy *p)
{
    const analysis_requirement *loss = capacity_limit_on(p->requirements, "loss_ratio");
    const analysis_requirement *mean = capacity_limit_on(p->requirements, "peak_load");
    const analysis_requirement *peak = capacity_limit_on(p->requirements, "busiest_load");
    const bool only_loss = loss && capacity_n_lasting(p->requirements) == 1;
    return (period_limits){.loss = loss ? loss->value : CAPACITY_MOST_LOSS,
                           .mean_load = mean ? mean->value : only_loss ? INFINITY : 1,
                           .peak_load = peak ? peak->value : INFINITY};
}

/* Do the limits hold in the `length` seconds that follow `from`? The load of its first seconds
 * still covers the time before it. */
static bool period_holds(const period_limits *limits, const running_total *from, guint length)
{
    const guint skipped = MIN(LOAD_PERIOD_S, length) - 1;
    const running_total *to = from + length;
    if (to->lost - from->lost > limits->loss * (to->sent - from->sent) ||
        to->load - from[skipped].load > limits->mean_load * (length - skipped))
        return false;
    for (guint i = skipped + 1; isfinite(limits->peak_load) && i <= length; i++)
        if (from[i].own_load > limits->peak_load)
            return false;
    return true;
}

/* Requirements apply to a period as long as the scenario's. The result is the first second after
 * the outage from which such a period meets them, and so does the last one of the runs. */
void capacity_watch_recovery(const capacity_policy *p, analysis_results *results,
                             const char *run_ids, capacity_try *t)
{
    capacity_recovery *r = t->recovery;
    g_autoptr(GArray) totals = totals_after_crash(results, run_ids, r->crash.at_ns);
    const running_total *seconds = &g_array_index(totals, running_total, 0);
    const period_limits limits = period_limits_of(p);
    const guint n = totals->len - 1, allowed = (guint)(r->crash.recovery_ns / SIM_SECOND_NS);
    const guint length = MIN((guint)MAX(r->crash.measured_ns / SIM_SECOND_NS, 1), n);
    r->watched_s = n;
    r->holds_again_s = r->is_restored ? (double)allowed : NAN;
    /* The verdict of the measured period is the better founded one, so this must agree with it. */
    if (n == 0 || (!r->is_restored && !period_holds(&limits, &seconds[n - length], length)))
        return;
    const guint first = r->is_restored ? (guint)ceil(r->outage_s) : allowed + 1;
    const guint last = r->is_restored ? MIN(allowed, n - length) : n - length;
    if (!r->is_restored && allowed + length <= n &&
        period_holds(&limits, &seconds[allowed], length)) {
        r->watched_s = allowed + length;    /* these runs do not show why the value fails */
        return;
    }
    for (guint from = first; from <= last; from++)
        if (period_holds(&limits, &seconds[from], length)) {
            r->holds_again_s = from;
            return;
        }
}

/* A longer run of a scenario with a schedule or a trace would show their end, not a recovery. */
int64_t capacity_follow_up_ns(const capacity_try *t)
{
    static const int64_t LONGEST_NS = 3600 * SIM_SECOND_NS, MOST_EVENTS = 15000000;
    enum { MOST_TIMES = 12 };
    const capacity_crash *c = &t->recovery->crash;
    const int64_t times = MIN(MOST_EVENTS / MAX(t->events, 1), MOST_TIMES);
    const int64_t own_ns = c->at_ns + c->recovery_ns + c->measured_ns;
    const int64_t longer_ns = MIN(times * own_ns, c->at_ns + LONGEST_NS);
    const bool must_last = t->network->load >= 1 || t->network->binding_load >= 1;
    const bool is_needless = t->recovery->is_restored || c->has_events || must_last;
    return is_needless || longer_ns < 2 * own_ns ? 0 : longer_ns;
}
