/* See omitted.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/accuracy/omitted.h"

#include <math.h>
#include <string.h>

#include "analysis/base/format.h"

typedef struct omission {
    analysis_omission kind;
    const char *omitted;        /* the metric that counts omitted cases */
    const char *all;            /* the metric that counts all cases; or NULL */
    const char *others;         /* if `all` is NULL, the metric that counts the included cases */
    double matters;             /* smallest difference in omitted shares that prevents a verdict */
    bool censored;              /* the cases were still in progress, and longer than observed */
    const char *predicate;
    const char *share;          /* the metric that tables give for the omitted share; or NULL */
    analysis_case_kind cases;   /* the rows that tell what censored the cases */
    const char *superseded_by;  /* the entry does not apply to runs with this metric; or NULL */
    analysis_statistic only_for;    /* if it is set, the entry applies to this statistic alone */
} omission;

#define UNFINISHED_DOWNLOADS "downloads_unfinished", .others = "downloads", .matters = 0.01, \
    .predicate = "leaves more downloads unfinished"
#define FAILED_MOVES "moves_failed", .others = "moves", \
    .predicate = "fails to complete more reassignments"

static const omission omissions[] = {
    {ANALYSIS_OMITS_DOWNLOADS, UNFINISHED_DOWNLOADS, .censored = true, .cases = ANALYSIS_DOWNLOADS},
    {ANALYSIS_OMITS_SMALL_DOWNLOADS, "small_downloads_unfinished", .others = "small_downloads",
     .matters = 0.01, .censored = true, .predicate = "leaves more small downloads unfinished"},
    /* Older runs do not tell whether an unfinished download was small. */
    {ANALYSIS_OMITS_SMALL_DOWNLOADS, UNFINISHED_DOWNLOADS, .censored = true,
     .superseded_by = "small_downloads_unfinished"},
    /* A stalled download sends almost nothing, so it adds no loss, delay or load. */
    {ANALYSIS_OMITS_STALLED, UNFINISHED_DOWNLOADS},
    {ANALYSIS_OMITS_LOST, "lost_packets", .all = "sent_packets", .matters = 0.05,
     .predicate = "loses more packets", .share = "loss_ratio"},
    /* A queue without a limit loses nothing, however much it fails to deliver. */
    {ANALYSIS_OMITS_QUEUED, "in_flight_packets", .all = "sent_packets", .matters = 0.05,
     .censored = true, .predicate = "leaves more packets queued at the end"},
    {ANALYSIS_OMITS_OUTAGES, "failure_outages_unfinished", .all = "failure_outages",
     .matters = 0.01, .censored = true, .cases = ANALYSIS_OUTAGES,
     .predicate = "leaves more outages unfinished"},
    {ANALYSIS_OMITS_UNATTRIBUTED, "failure_nodes_unattributed", .others = "failure_nodes_hit",
     .matters = 0.05, .predicate = "has more interruptions that do not count as outages"},
    {ANALYSIS_OMITS_SIGNALLING_OUTAGES, "signalling_outages_unfinished",
     .all = "signalling_outages", .matters = 0.01, .censored = true,
     .predicate = "leaves more signalling outages unfinished"},
    /* A reassignment that failed may have interrupted its node for longer than any other. */
    {ANALYSIS_OMITS_REASSIGNMENTS, FAILED_MOVES, .only_for = ANALYSIS_MAXIMUM, .matters = 0.01,
     .censored = true},
    {ANALYSIS_OMITS_REASSIGNMENTS, FAILED_MOVES, .only_for = ANALYSIS_MEAN, .matters = 0.05},
    {ANALYSIS_OMITS_HANDSHAKES, "ike_given_up", .others = "ike_handshakes", .matters = 0.01,
     .censored = true, .predicate = "abandons more handshakes"},
    {ANALYSIS_OMITS_RETURNS, "returns_without_share", .all = "returns", .matters = 0.01,
     .censored = true, .predicate = "has more recoveries that never reach that load"},
};

/* The metric of the row's class if the class has it, otherwise that of all nodes. */
static double count_for(const analysis_metric_row *row, const analysis_means *means,
                        const char *name)
{
    g_autofree char *own = row->of_class ? g_strconcat(name, "@", row->of_class, NULL) : NULL;
    double value = own ? means->mean(means->of, own) : NAN;
    return isnan(value) ? means->mean(means->of, name) : value;
}

/* The share of cases that the metric omits; NAN if the runs do not tell. */
static double omitted_share(const omission *o, const analysis_metric_row *row,
                            const analysis_means *means)
{
    if (o->superseded_by && !isnan(means->mean(means->of, o->superseded_by)))
        return NAN;
    const double shown = o->share ? count_for(row, means, o->share) : NAN;
    if (!isnan(shown))
        return shown;
    /* Both counts must be of the same nodes. */
    const analysis_metric_row *of = !row->of_all || analysis_metric_row_find(o->omitted)->per_class
        ? row : row->of_all;
    double omitted = count_for(of, means, o->omitted);
    double all = o->all ? count_for(of, means, o->all) : omitted + count_for(of, means, o->others);
    return omitted == 0 ? 0 : omitted / all;
}

static bool omission_applies(const omission *o, const analysis_metric_row *row)
{
    return (row->omits & o->kind) && (!o->only_for || o->only_for == row->statistic);
}

/* The largest censored share that leaves the statistic nearly unaffected. */
static double tolerated_share(const analysis_metric_row *row)
{
    /* The median delay omits the queued packets, whereas a Kaplan-Meier estimate counts its
     * censored cases. */
    if (row->statistic == ANALYSIS_MEDIAN)
        return row->omits & ANALYSIS_OMITS_QUEUED ? 0.05 : 0.5;
    /* Download times have a heavy tail, so a few stalled downloads make up most of the mean. */
    if (row->families & ANALYSIS_FAMILY_DOWNLOAD)
        return 0.01;
    return row->statistic == ANALYSIS_TAIL || row->statistic == ANALYSIS_MAXIMUM ? 0.01 : 0.05;
}

/* Returns the censored share above which a metric is a lower bound. For loss, the limit falls to
 * the loss ratio itself, but not below ANALYSIS_LEAST_BACKLOG: a loss of 0.2 % says little if 4 %
 * of the packets are still queued. */
static double censored_limit(const omission *o, const analysis_metric_row *row,
                             const analysis_means *means)
{
    /* A single failed reassignment may have caused the longest outage. */
    if (o->kind == ANALYSIS_OMITS_REASSIGNMENTS)
        return 0;
    const double usual = fmax(tolerated_share(row), o->matters);
    if (!row->unserved || row->of_class)
        return usual;
    return fmin(usual, fmax(ANALYSIS_LEAST_BACKLOG, means->mean(means->of, "loss_ratio")));
}

/* The value that a Kaplan-Meier curve must come down to for the statistic to be known. */
static double needed_survival(const analysis_metric_row *row)
{
    return row->statistic == ANALYSIS_MEDIAN ? 0.5 : row->statistic == ANALYSIS_TAIL ? 0.01 : 0;
}

/* Does censoring make the statistic a lower bound? It does, unless departures of nodes account for
 * all censored cases except at most the share `limit` of all cases, and the Kaplan-Meier curve of
 * every run falls to needed_survival. */
static bool censoring_bounds(analysis_results *results, const analysis_cases *cases,
                             const analysis_metric_row *row, double limit)
{
    const analysis_censoring c = analysis_censoring_of(results, cases);
    return c.left == 0 || c.censored - c.left > limit * c.all ||
           analysis_survival_of(results, cases).tail > needed_survival(row);
}

/* SQL: a metric of the run `run`. */
#define RUN_METRIC(NAME) \
    "(SELECT value FROM metric m WHERE m.run_id = run.run_id AND m.node_id IS NULL" \
    " AND m.name = '" NAME "')"

/* Did a run end with a backlog at its agents, and with a queue near its peak that has never
 * overflowed? That queue may still be growing, and with it the longest delays. */
static bool has_growing_queue(analysis_results *results, const char *run_ids)
{
    /* Most runs have no backlog, and then the query need not be compiled. */
    const GPtrArray *runs = analysis_values_of_runs(results, run_ids);
    bool has_backlog = false;
    ANALYSIS_EACH(const analysis_run_values, run, runs)
        has_backlog |= analysis_run_value(run, "in_flight_packets") >
                       ANALYSIS_LEAST_BACKLOG * analysis_run_value(run, "sent_packets");
    return has_backlog && analysis_any(results,
        "WITH ends AS MATERIALIZED (SELECT run_id, %g * " RUN_METRIC("sent_packets") " AS backlog,"
        "  " RUN_METRIC("peak_queue_packets") " AS peak,"
        "  (SELECT max(t_ns) FROM ha_sample s WHERE s.run_id = run.run_id) AS t_ns FROM run"
        "  WHERE run_id IN (%s) AND backlog < " RUN_METRIC("in_flight_packets") "),"
        " overflowed AS MATERIALIZED (SELECT DISTINCT run_id, node_id FROM loss"
        "  WHERE run_id IN (SELECT run_id FROM ends) AND cause = 'queue-full')"
        " SELECT 1 FROM ends CROSS JOIN ha_sample USING (run_id, t_ns) GROUP BY run_id"
        " HAVING sum(queue_packets) > backlog"
        "  AND max(queue_packets * ((run_id, node_id) NOT IN overflowed)) > 0.9 * peak",
        ANALYSIS_LEAST_BACKLOG, run_ids);
}

/* A few downloads that stall until the end of the run can make up much of the mean. */
static bool has_stalled_downloads(analysis_results *results, const char *run_ids,
                                  const analysis_metric_row *row, const analysis_means *means)
{
    static const double MUCH = 0.1;
    const analysis_cases cases = {ANALYSIS_DOWNLOADS, run_ids, row->of_class, 0};
    return (row->omits & ANALYSIS_OMITS_DOWNLOADS) && row->statistic == ANALYSIS_MEAN &&
           count_for(row, means, "downloads_unfinished") > 0 &&
           analysis_time_cut_by_end(results, &cases) > MUCH;
}

static bool leaves_nodes_down(analysis_results *results, const char *run_ids,
                              const analysis_metric_row *row, const analysis_means *means)
{
    if (!(row->omits & ANALYSIS_OMITS_DOWNTIME))
        return false;
    /* A node may be down without an outage, as when it has no traffic. */
    if (analysis_is_outage_duration(row) &&
        means->mean(means->of, "failure_outages_unfinished") == 0)
        return false;
    const double down = count_for(row, means, "down_at_end");
    /* Older runs lack that metric, but have a row for each outage. */
    const analysis_cases cases = {ANALYSIS_OUTAGES, run_ids, row->of_class, 0};
    return isnan(down) ? analysis_censoring_of(results, &cases).at_end > 0 : down > 0;
}

/* The count of unfinished outages covers all nodes. Once a class or site has recovered, only
 * departures can have censored its outages. Rows do not tell the site, so those of all nodes stand
 * in for a site's. */
static bool has_recovered_alone(analysis_results *results, const char *run_ids,
                                const analysis_metric_row *row, const analysis_means *means)
{
    if (!row->of_class || !analysis_is_outage_duration(row) ||
        count_for(row, means, "down_at_end") != 0)
        return false;
    analysis_cases cases = {ANALYSIS_OUTAGES, run_ids, row->of_class, 0};
    if (analysis_censoring_of(results, &cases).all == 0)
        cases.of_class = NULL;
    return means->mean(means->of, row->name) == 0 ||
           analysis_censoring_of(results, &cases).left == 0 ||
           analysis_survival_of(results, &cases).tail == 0;
}

static bool is_censored(analysis_results *results, const char *run_ids,
                        const analysis_metric_row *row, const analysis_means *means)
{
    if (leaves_nodes_down(results, run_ids, row, means))
        return true;
    if (has_recovered_alone(results, run_ids, row, means))
        return false;
    for (const omission *o = omissions; o < omissions + G_N_ELEMENTS(omissions); o++) {
        if (!o->censored || !omission_applies(o, row))
            continue;
        const analysis_cases cases = {o->cases, run_ids, row->of_class, 0};
        const double limit = censored_limit(o, row, means);
        if (omitted_share(o, row, means) > limit && censoring_bounds(results, &cases, row, limit))
            return true;
    }
    return has_stalled_downloads(results, run_ids, row, means) ||
           ((row->omits & ANALYSIS_OMITS_GROWTH) && has_growing_queue(results, run_ids));
}

analysis_accuracy analysis_accuracy_of(analysis_results *results, const char *run_ids,
                                       const analysis_metric_row *row, const analysis_means *means)
{
    const double mean = row->name ? means->mean(means->of, row->name) : NAN;
    if (isnan(mean))
        return (analysis_accuracy){0};
    const bool censored = is_censored(results, run_ids, row, means);
    /* The mean omits failed reassignments, so a mean of 0 s is only a lower bound if any failed. */
    const bool omits_all = mean == 0 && (row->omits & ANALYSIS_OMITS_REASSIGNMENTS) &&
        means->mean(means->of, "moves_failed") > 0;
    return (analysis_accuracy){.censored = censored, .lower_bound = censored || omits_all,
                               .still_down = leaves_nodes_down(results, run_ids, row, means)};
}

typedef struct stored_runs {
    analysis_results *results;
    const analysis_runs *runs;
} stored_runs;

static double stored_mean(const void *of, const char *name)
{
    const stored_runs *stored = of;
    analysis_sample s = analysis_metric(stored->results, stored->runs, name);
    return s.n > 0 ? s.mean : NAN;
}

bool analysis_runs_are_censored(analysis_results *results, const analysis_runs *runs,
                                const analysis_metric_row *row)
{
    const stored_runs stored = {results, runs};
    return is_censored(results, runs->ids, row, &(analysis_means){stored_mean, &stored});
}

analysis_accuracy analysis_runs_accuracy(analysis_results *results, const analysis_runs *runs,
                                         const analysis_metric_row *row)
{
    const stored_runs stored = {results, runs};
    return analysis_accuracy_of(results, runs->ids, row, &(analysis_means){stored_mean, &stored});
}

bool analysis_runs_understate(analysis_results *results, const analysis_runs *runs,
                              const analysis_metric_row *row)
{
    return analysis_runs_accuracy(results, runs, row).lower_bound;
}

const char *analysis_omits_more(const analysis_metric_row *row, const analysis_means *better,
                                const analysis_means *worse)
{
    for (const omission *o = omissions; o < omissions + G_N_ELEMENTS(omissions); o++) {
        if (!omission_applies(o, row))
            continue;
        double more = omitted_share(o, row, better), less = omitted_share(o, row, worse);
        if (more - less >= o->matters)
            return analysis_print("%s (%s against %s)", o->predicate,
                                  analysis_value_text(ANALYSIS_SHARE, more),
                                  analysis_value_text(ANALYSIS_SHARE, less));
    }
    return NULL;
}

bool analysis_counts_omitted(const char *name)
{
    for (const omission *o = omissions; o < omissions + G_N_ELEMENTS(omissions); o++)
        if (strcmp(o->omitted, name) == 0 || strcmp(o->all ? o->all : o->others, name) == 0)
            return true;
    return false;
}
