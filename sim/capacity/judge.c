/* See judge.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/judge.h"

#include <math.h>
#include <string.h>

#include "analysis/base/omitted.h"
#include "sim/capacity/evidence.h"
#include "sim/capacity/bounds.h"
#include "sim/cli/table.h"

/* ---- values of runs ------------------------------------------------------------------------- */

typedef struct run_values {
    guint read;                 /* runs that were looked at */
    GArray *x;                  /* double: values of the runs that have one */
} run_values;

static void free_values(gpointer values)
{
    g_array_free(((run_values *)values)->x, TRUE);
    g_free(values);
}

/* Values of a metric, for each run that has one. Reads only runs that were not read before. */
static const GArray *values_of(analysis_results *results, const capacity_try *t, const char *metric)
{
    run_values *values = g_hash_table_lookup(t->values, metric);
    if (!values) {
        values = g_new0(run_values, 1);
        values->x = g_array_new(FALSE, FALSE, sizeof(double));
        g_hash_table_insert(t->values, g_strdup(metric), values);
    }
    for (; values->read < t->run_ids->len; values->read++) {
        g_autofree char *id = g_strdup_printf("%" G_GINT64_FORMAT,
                                              g_array_index(t->run_ids, int64_t, values->read));
        const analysis_runs run = {.ids = id};
        analysis_sample v = analysis_metric(results, &run, metric);
        if (v.n > 0)
            g_array_append_val(values->x, v.mean);
    }
    return values->x;
}

static double values_mean_of(const GArray *values)
{
    double sum = 0;
    for (guint i = 0; i < values->len; i++)
        sum += g_array_index(values, double, i);
    return sum / values->len;
}

static double largest_of(const GArray *values)
{
    double largest = 0;
    for (guint i = 0; i < values->len; i++)
        largest = fmax(largest, g_array_index(values, double, i));
    return largest;
}

double capacity_largest(const capacity_try *t, const char *metric)
{
    const run_values *values = t->values ? g_hash_table_lookup(t->values, metric) : NULL;
    return values && values->x->len > 0 ? largest_of(values->x) : NAN;
}

double capacity_mean(const capacity_try *t, const char *metric)
{
    const run_values *values = t->values ? g_hash_table_lookup(t->values, metric) : NULL;
    return values && values->x->len > 0 ? values_mean_of(values->x) : NAN;
}

/* ---- verdicts ------------------------------------------------------------------------------- */

/* mean / limit for `<`, limit / mean for `>`. NOTHING avoids a division by 0. */
static double miss_of(const analysis_requirement *r, double mean)
{
    static const double NOTHING = 1e-12;
    double most = r->op[0] == '<' ? r->value : mean, is = r->op[0] == '<' ? mean : r->value;
    return is / fmax(most, NOTHING);
}

/* Is u a try of t's value, or of the next smaller or larger value that was tried? */
static bool is_adjacent(const capacity_policy *p, const capacity_try *t, const capacity_try *u)
{
    ANALYSIS_EACH(const capacity_try, between, p->tries)
        if (between->index > MIN(t->index, u->index) && between->index < MAX(t->index, u->index))
            return false;
    return true;
}

/* The largest value to expect in any run. If a neighbouring value fails, its runs show how large
 * values near the limit are. Otherwise there may be rare runs with much larger ones. */
static double worst_run(const analysis_requirement *r, const capacity_policy *p,
                        analysis_results *results, const capacity_try *t)
{
    static const double KNOWN = 3, UNKNOWN = 10;    /* times the limit */
    static const double FAR = 100;                  /* times the largest value seen */
    const analysis_metric_row *row = analysis_metric_row_find(r->metric);
    double worst = 0, seen = largest_of(values_of(results, t, r->metric));
    double least = fmax(fmin(UNKNOWN * r->value, FAR * seen), KNOWN * r->value);
    if (row && row->unit == ANALYSIS_SHARE)
        least = fmax(KNOWN * r->value, capacity_limits_loss(r) ? t->most_loss : 1);
    ANALYSIS_EACH(const capacity_try, u, p->tries) {
        if (!is_adjacent(p, t, u))
            continue;
        const GArray *values = values_of(results, u, r->metric);
        if (strcmp(u->failure->name, t->failure->name) == 0)
            worst = fmax(worst, largest_of(values));
        if (u != t && values->len > 0 && !analysis_requirement_allows(r, values_mean_of(values)))
            least = KNOWN * r->value;
    }
    return fmax(worst, least);
}

/* As in `compare --require`, a requirement fails if the metric has no value. */
static capacity_verdict judge_one(const analysis_requirement *r, const capacity_policy *p,
                                  analysis_results *results, const capacity_try *t)
{
    const GArray *values = values_of(results, t, r->metric);
    if (values->len == 0)
        return (capacity_verdict){.sure = true, .miss = INFINITY};
    double mean = values_mean_of(values);
    const double *x = (const double *)(const void *)values->data;
    capacity_verdict v = {.holds = analysis_requirement_allows(r, mean), .miss = miss_of(r, mean)};
    v.needed = mean > r->value ? capacity_runs_above(x, values->len, r->value)
                               : capacity_runs_below(x, values->len, r->value,
                                                worst_run(r, p, results, t));
    v.sure = v.needed <= values->len;
    const analysis_sample sample = analysis_sample_of(x, values->len);
    const analysis_interval i = analysis_mean_interval(&sample, 0.95);
    v.clear = i.known && (i.low > r->value || i.high < r->value);
    v.repeats = sample.n > 1 && fabs(mean - r->value) > analysis_t_half(&sample, 0.95);
    return v;
}

/* Combine the verdicts on two requirements, or on two failures. If one fails, its verdict counts.
 * If both fail, the better founded one counts; if both hold, the less well founded one. */
static void add_verdict(capacity_verdict *all, const capacity_verdict *one)
{
    const double miss = fmax(all->miss, one->miss);
    const bool weaker = one->sure != all->sure ? all->sure : one->needed > all->needed;
    const bool both_repeat = all->repeats && one->repeats;
    if (all->holds != one->holds ? all->holds : weaker == one->holds)
        *all = *one;
    if (all->holds)
        all->repeats = both_repeat;
    all->miss = miss;
}

static const capacity_verdict no_objection = {.holds = true, .sure = true, .clear = true,
                                              .repeats = true};

/* A guard against loss counts only if a run has exceeded it, so that it costs no replications where
 * loss is small. */
static bool requirement_counts(const capacity_policy *p, guint i, analysis_results *results,
                               const capacity_try *t)
{
    const analysis_requirement *r = p->requirements->pdata[i];
    return i < p->n_stated || largest_of(values_of(results, t, r->metric)) > r->value;
}

/* The verdict by the policy's limits on loss, or by its other requirements. */
static capacity_verdict judge_some(const capacity_policy *p, bool on_loss,
                                   analysis_results *results, const capacity_try *t)
{
    capacity_verdict all = no_objection;
    for (guint i = 0; i < p->requirements->len; i++) {
        const analysis_requirement *r = p->requirements->pdata[i];
        if (capacity_limits_loss(r) != on_loss || !requirement_counts(p, i, results, t))
            continue;
        const capacity_verdict one = judge_one(r, p, results, t);
        add_verdict(&all, &one);
    }
    return all;
}

/* Growing queues postpone loss until after the run. The value then counts as probably not enough,
 * unless the question is how large the queues must be for this run. */
static capacity_verdict judge_hidden_loss(const capacity_policy *p, const GPtrArray *requirements,
                                          guint n, const capacity_try *t)
{
    enum { ENOUGH_RUNS = 10 };
    for (guint i = 0; i < n && t->hidden_loss > 0 && !p->sizes_buffers; i++) {
        const analysis_requirement *r = requirements->pdata[i];
        if (capacity_limits_loss(r) && !analysis_requirement_allows(r, t->hidden_loss))
            return (capacity_verdict){.clear = t->run_ids->len >= ENOUGH_RUNS,
                                      .repeats = t->run_ids->len > 1,
                                      .needed = CAPACITY_RUNS_MOST, .miss = miss_of(r, t->hidden_loss)};
    }
    return no_objection;
}

/* Add the verdicts on this try to those on its value, and set `alone`. */
static void judge_try(const capacity_policy *p, analysis_results *results, capacity_try *t,
                      capacity_verdict *asked, capacity_verdict *eased)
{
    const capacity_verdict others = judge_some(p, false, results, t);
    const capacity_verdict on_loss = judge_some(p, true, results, t);
    t->alone = judge_hidden_loss(p, p->requirements, p->n_stated, t);
    add_verdict(&t->alone, &on_loss);
    add_verdict(&t->alone, &others);
    /* A sample gets few runs. If the offered load explains their failure, more are needless. */
    if (!t->alone.holds && t->network->scale > 1 && capacity_is_ruled_out(p, t->network))
        t->alone.sure = true;
    add_verdict(asked, &t->alone);
    if (!capacity_is_eased(p))
        return;
    t->alone = judge_hidden_loss(p, p->rest->requirements, p->rest->requirements->len, t);
    add_verdict(&t->alone, &others);
    ANALYSIS_EACH(const analysis_requirement, r, p->rest->requirements) {
        const capacity_verdict one = judge_one(r, p, results, t);
        add_verdict(&t->alone, &one);
    }
    add_verdict(eased, &t->alone);
}

void capacity_judge(const capacity_policy *p, analysis_results *results)
{
    capacity_try **tries = (capacity_try **)(void *)p->tries->pdata;
    for (guint first = 0, end = 0; first < p->tries->len; first = end) {
        capacity_verdict asked = no_objection, eased = no_objection;
        for (; end < p->tries->len && tries[end]->index == tries[first]->index; end++)
            judge_try(p, results, tries[end], &asked, &eased);
        for (guint i = first; i < end; i++) {
            tries[i]->asked = asked;
            tries[i]->eased = eased;
        }
    }
}

bool capacity_loses(const capacity_policy *p, analysis_results *results, const capacity_try *t)
{
    for (guint i = 0; i < p->requirements->len; i++) {
        const analysis_requirement *r = p->requirements->pdata[i];
        if (g_str_has_prefix(r->metric, "loss_ratio") && r->op[0] == '<' &&
            values_of(results, t, r->metric)->len > 0 && !judge_one(r, p, results, t).holds)
            return true;
    }
    return false;
}

bool capacity_only_loses(const capacity_policy *p, analysis_results *results, const capacity_try *t)
{
    return judge_some(p, false, results, t).holds;
}

guint capacity_typical_run(analysis_results *results, const capacity_try *t)
{
    const GArray *losses = values_of(results, t, "loss_ratio");
    double left = values_mean_of(losses) * losses->len / 2;
    guint i = 0;
    while (i < losses->len && (left -= g_array_index(losses, double, i)) > 0)
        i++;
    return i + 1;
}

/* ---- results that flatter the network ------------------------------------------------------- */

/* SQL: the offered load and traffic of each agent in each of some runs. */
#define AGENT_LOADS \
    "WITH agent AS (SELECT run_id, max(value * (name = 'offered_load')) AS load," \
    " max(value * (name = 'load_bps')) AS bps FROM metric WHERE run_id IN (%s)" \
    " AND name IN ('offered_load', 'load_bps') GROUP BY run_id, node_id) "

/* Would the policy's requirements still hold if the queues were full, and lost this share? */
static bool tolerates_overload(const capacity_policy *p, double loss)
{
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements) {
        const bool affected = g_regex_match_simple("loss|lost|delay|queue", r->metric, 0, 0);
        if (capacity_limits_loss(r) ? !analysis_requirement_allows(r, loss) : affected)
            return false;
    }
    return true;
}

static double try_mean(analysis_results *results, const capacity_try *t, const char *metric)
{
    return sim_point_sample(results, t->run_ids, metric).mean;
}

/* See capacity_try. An agent cannot forward more than its capacity. And in steady state, the
 * packets in flight are those sent during one mean delay (Little's law). Any more are what some
 * queue, perhaps that of a link, has gained since the middle of the measured period. Elastic
 * traffic slows down instead. */
static double hidden_loss_of(analysis_results *results, const capacity_try *t, const char *ids)
{
    static const double MARGIN = 1.2, TRIFLE = 0.001, NOISE = 0.005;
    const double sent = try_mean(results, t, "sent_packets");
    if (sent <= 0 || sim_plan_has_downloads(t->plan))
        return 0;
    const double loss = try_mean(results, t, "loss_ratio");
    const double excess = analysis_number(results,
        AGENT_LOADS "SELECT sum(bps * (1 - 1 / max(load, 1.0))) / sum(bps) FROM agent", ids);
    const double in_flight = try_mean(results, t, "in_flight_packets") / sent;
    const double steady = try_mean(results, t, "delay_mean") * t->network->final_rate /
                          (t->network->end_s - t->network->warm_up_s);
    return fmax(excess > MARGIN * loss + TRIFLE ? excess : 0,
                in_flight > MARGIN * steady + NOISE ? loss + 2 * (in_flight - steady) : 0);
}

/* A metric that meets an upper limit although its value is only a lower bound, or NULL. */
static const analysis_metric_row *censored_metric(const capacity_policy *p,
                                                  analysis_results *results, const capacity_try *t)
{
    g_autofree char *ids = analysis_ids(t->run_ids);
    const analysis_runs runs = {.ids = ids};
    ANALYSIS_EACH(const analysis_requirement, r, p->requirements) {
        const analysis_metric_row *row = analysis_metric_row_find(r->metric);
        if (r->op[0] != '<' || !analysis_runs_give_lower_bound(results, &runs, row))
            continue;
        const analysis_sample x = analysis_metric(results, &runs, r->metric);
        if (x.n > 0 && analysis_requirement_allows(r, x.mean))
            return row;
    }
    return NULL;
}

/* Why the runs look better than the network would in the long run, or NULL. g_free. */
static char *caveat_of(const capacity_policy *p, analysis_results *results, const capacity_try *t)
{
    const double loss = try_mean(results, t, "loss_ratio");
    if (t->hidden_loss > 0 && !tolerates_overload(p, t->hidden_loss))
        return g_strdup_printf("queues are still growing at the end: a longer run would lose %s "
                               "of the packets or more",
                               analysis_value_text(ANALYSIS_SHARE, t->hidden_loss));
    const double unserved = try_mean(results, t, "never_served_nodes") /
        analysis_number(results, "SELECT count(*) FROM node WHERE kind = 'mobile-node' AND run_id"
                                 " = %" G_GINT64_FORMAT, g_array_index(t->run_ids, int64_t, 0));
    if (unserved > ANALYSIS_FAR_MORE && unserved > 2 * loss)
        return g_strdup_printf("%s of the nodes were never served, which the loss does not show",
                               analysis_value_text(ANALYSIS_SHARE, unserved));
    const analysis_metric_row *censored = censored_metric(p, results, t);
    return censored ? g_strdup_printf("%s is only a lower bound, since too many cases were "
                                      "unfinished at the end of the run", censored->words) : NULL;
}

void capacity_add_runs(const capacity_policy *p, analysis_results *results, capacity_try *t,
                       const int64_t *run_ids, guint n)
{
    if (t->run_ids->len == 0) {
        t->values = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, free_values);
        t->most_loss = sim_demand_most_loss(t->plan->config);
        t->events = (int64_t)analysis_number(results, "SELECT events FROM run WHERE run_id = %"
                                                      G_GINT64_FORMAT, run_ids[0]);
    }
    g_array_append_vals(t->run_ids, run_ids, n);
    g_autofree char *ids = analysis_ids(t->run_ids);
    t->busiest = analysis_number(results, AGENT_LOADS "SELECT avg(load) FROM"
                                 " (SELECT max(load) AS load FROM agent GROUP BY run_id)", ids);
    g_free(t->caveat);
    t->hidden_loss = hidden_loss_of(results, t, ids);
    t->caveat = caveat_of(p, results, t);
}
