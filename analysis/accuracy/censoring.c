/* See censoring.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/accuracy/censoring.h"

#include <math.h>

#include "analysis/base/format.h"
#include "analysis/results/metrics.h"

/* The recorded end of a censored outage may be its last lost packet, so only an event `mn-left`
 * shows that the node left. A run with sessions or a trace but no such events (`silent`) may have
 * had unrecorded departures, so the cause of censoring before its end is unknown. */
static char *outage_rows(const analysis_cases *cases)
{
    return g_strdup_printf(
        "WITH gone AS MATERIALIZED (SELECT run_id, mn_id, max(t_ns) AS left_ns FROM event"
        "  WHERE run_id IN (%s) AND kind = 'mn-left' GROUP BY 1, 2),"
        " silent AS MATERIALIZED (SELECT run_id FROM run_param WHERE run_id IN (%s)"
        "  AND (key GLOB '*.session-length' AND quantity(value) > 0"
        "   OR key GLOB 'mobility*.model' AND value = 'trace') EXCEPT SELECT run_id FROM gone)"
        " SELECT run_id, mn_id, ended_ns - began_ns AS ns, censored,"
        "  CASE WHEN left_ns >= ended_ns THEN 'left'"
        "   WHEN ended_ns >= simulated_ns OR run_id NOT IN silent THEN 'end' END AS cause"
        " FROM outage JOIN run USING (run_id) LEFT JOIN gone USING (run_id, mn_id)"
        " WHERE run_id IN (%s) AND %" G_GINT64_FORMAT " IN (0, failure)",
        cases->run_ids, cases->run_ids, cases->run_ids, cases->failure);
}

/* These are the downloads that the metrics count (models/measure/downloads.c). */
static char *download_rows(const analysis_cases *cases)
{
    return g_strdup_printf(
        "WITH span AS MATERIALIZED (SELECT run_id, simulated_ns, 1e9 * quantity(value) AS from_ns"
        "  FROM run JOIN run_param USING (run_id) WHERE run_id IN (%s)"
        "  AND key = 'scenario.warm-up')"
        " SELECT run_id, mn_id, ended_ns - began_ns AS ns, NOT complete AS censored,"
        "  iif(ended_ns < simulated_ns, 'left', 'end') AS cause"
        " FROM download JOIN span USING (run_id) WHERE run_id IN (%s)"
        " AND (began_ns >= from_ns OR NOT complete AND ended_ns > from_ns)",
        cases->run_ids, cases->run_ids);
}

/* Returns SQL for a FROM clause, with a row (run_id, mn_id, ns, censored, cause) for each outage or
 * download. Free it with g_free. */
static char *case_rows(const analysis_cases *cases)
{
    g_autofree char *all = cases->kind == ANALYSIS_OUTAGES ? outage_rows(cases)
                                                           : download_rows(cases);
    if (!cases->of_class)
        return g_strdup_printf("(%s)", all);
    return g_strdup_printf("(%s) WHERE (run_id, mn_id) IN (SELECT run_id, mn_id"
                           " FROM node_class WHERE run_id IN (%s) AND class = %s)", all,
                           cases->run_ids, analysis_sql_text(cases->of_class));
}

/* `record.downloads = off` leaves table `download` empty. Runs of earlier releases have rows, but
 * their metrics omit all unfinished downloads, so the rows do not match the metrics. */
static bool lacks_download_rows(analysis_results *r, const char *run_ids)
{
    return analysis_any(r,
        "SELECT 1 FROM run WHERE run_id IN (%s) AND (NOT EXISTS (SELECT 1 FROM metric m"
        "  WHERE m.run_id = run.run_id AND name = 'downloads_unfinished')"
        " OR EXISTS (SELECT 1 FROM run_param p WHERE p.run_id = run.run_id"
        "  AND key = 'record.downloads' AND value = 'off'))", run_ids);
}

static analysis_censoring count_censored(analysis_results *r, const analysis_cases *cases)
{
    if (cases->kind == ANALYSIS_NO_CASES ||
        (cases->kind == ANALYSIS_DOWNLOADS && lacks_download_rows(r, cases->run_ids)))
        return (analysis_censoring){0};
    g_autofree char *rows = case_rows(cases);
    g_autoptr(sqlite3_stmt) s = analysis_query(r, 0,
        "SELECT count(*), total(censored), total(censored AND cause = 'left'),"
        " total(censored AND cause = 'end') FROM %s", rows);
    if (!analysis_row(r, s))
        return (analysis_censoring){0};
    return (analysis_censoring){sqlite3_column_double(s, 0), sqlite3_column_double(s, 1),
                                sqlite3_column_double(s, 2), sqlite3_column_double(s, 3)};
}

static gpointer count_censored_outages(analysis_results *r, const char *ids)
{
    const analysis_censoring all = count_censored(r, &(analysis_cases){ANALYSIS_OUTAGES, ids,
                                                                       NULL, 0});
    return g_memdup2(&all, sizeof all);
}

/* Each metric of outages asks for the counts over all nodes and failures, so these are kept. */
analysis_censoring analysis_censoring_of(analysis_results *r, const analysis_cases *cases)
{
    static const analysis_fact fact = {count_censored_outages, g_free};
    if (cases->kind != ANALYSIS_OUTAGES || cases->of_class || cases->failure != 0)
        return count_censored(r, cases);
    return *(const analysis_censoring *)analysis_fact_of(r, &fact, cases->run_ids);
}

double analysis_time_cut_by_end(analysis_results *r, const analysis_cases *cases)
{
    if (cases->kind == ANALYSIS_DOWNLOADS && lacks_download_rows(r, cases->run_ids))
        return 0;
    g_autofree char *rows = case_rows(cases);
    return analysis_number(r, "SELECT total(ns * (censored AND cause = 'end')) / max(total(ns), 1)"
                              " FROM %s", rows);
}

analysis_survival analysis_survival_of(analysis_results *r, const analysis_cases *cases)
{
    g_autofree char *rows = case_rows(cases);
    g_autoptr(sqlite3_stmt) s = analysis_query(r, 0,
        "SELECT ns / 1e9, censored, count(*) OVER (PARTITION BY run_id) FROM %s"
        " ORDER BY run_id, ns, censored", rows);
    analysis_survival all = {0};
    double area_s = 0, last_s = 0, survival = 1;
    int64_t seen = 0;
    guint runs = 0;
    while (analysis_row(r, s)) {
        const int64_t at_risk = sqlite3_column_int64(s, 2) - seen++;
        area_s += survival * (sqlite3_column_double(s, 0) - last_s);
        last_s = sqlite3_column_double(s, 0);
        survival *= sqlite3_column_int(s, 1) ? 1 : 1 - 1 / (double)at_risk;
        if (at_risk > 1)
            continue;
        /* That was the longest case of its run. */
        runs++;
        all.tail = fmax(all.tail, survival);
        seen = 0;
        last_s = 0;
        survival = 1;
    }
    all.mean_s = runs > 0 ? area_s / runs : NAN;
    return all;
}

const char *analysis_arrows_meaning(const char *metric)
{
    return analysis_metric_row_find(metric)->kaplan_meier ? "likely too low" : "lower bounds";
}
