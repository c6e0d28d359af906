/* For test_models_measure.c: a model_measure, and a sink that keeps its rows.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <criterion/criterion.h>
#include <math.h>
#include <stdio.h>

#include "models/measure/measure_internal.h"
#include "models/world.h"
#include "net_fixture.h"

#define S SIM_SECOND_NS
#define MS SIM_MS_NS
#define AGENTS 3
#define NODES 4
#define MAX_ROWS 4000
static fixture f;
static model_measure *m;

static void queue_is(uint32_t agent, uint32_t packets, uint64_t bytes, int64_t at_ns)
{
    model_queue_course course = {0};
    model_queue_course_add(&course, (model_amount){packets, bytes}, at_ns);
    model_measure_queue(m, agent, &course);
}

static void set_queue(uint32_t agent, uint32_t packets, uint64_t bytes)
{
    queue_is(agent, packets, bytes, sim_now(f.net.engine));
}
static void offer(uint32_t agent, uint32_t bytes, bool taken)
{
    model_measure_offered(m, agent, (model_amount){1, bytes}, (model_amount){taken, taken * bytes});
}
static model_measure_setup setup;
static model_account accounts[AGENTS];
static model_detail details[AGENTS];
static const sim_id node_ids[NODES] = {200, 201, 202, 203};
static mip6_addr addresses[AGENTS];
static model_measured_agent agents[AGENTS];

/* ---- Rows written ----------------------------------------------------------------- */

static struct {
    int64_t node;
    char name[48], unit[16];
    bool has;
    double value;
} metrics[MAX_ROWS];
static unsigned n_metrics, n_bins;
static uint64_t in_bins;
static sim_row_ha_sample sample;
static sim_row_decision decision;
static char events[4096], decisions[4096];

static void on_metric(const sim_row_metric *row)
{
    cr_assert_lt(n_metrics, MAX_ROWS);
    metrics[n_metrics].node = row->node_id;
    metrics[n_metrics].has = isfinite(row->value);
    metrics[n_metrics].value = row->value;
    snprintf(metrics[n_metrics].name, sizeof metrics[0].name, "%s", row->name);
    snprintf(metrics[n_metrics++].unit, sizeof metrics[0].unit, "%s", row->unit);
}

static void on_sample(const sim_row_ha_sample *row)
{
    sample = *row;
}

static void on_decision(const sim_row_decision *row)
{
    size_t at = strlen(decisions);
    decision = *row;
    snprintf(decisions + at, sizeof decisions - at, "%s:%s ", row->branch, row->outcome);
}

static void on_event(const sim_row_event *row)
{
    size_t at = strlen(events);
    snprintf(events + at, sizeof events - at, "%s(%lld,%lld,%lld%s%s) ", row->kind,
             (long long)row->mn_id, (long long)row->from_node_id, (long long)row->to_node_id,
             row->detail ? "," : "", row->detail ? row->detail : "");
}

static void on_histogram(const sim_row_histogram *row)
{
    n_bins++;
    in_bins += row->node_id == SIM_NO_NODE ? (uint64_t)row->count : 0;
    cr_assert_gt(row->bin_high, row->bin_low);
}

static void put(sim_sink *sink, sim_table table, const void *row)
{
    (void)sink;
    switch (table) {
    case SIM_TABLE_metric: on_metric(row); break;
    case SIM_TABLE_ha_sample: on_sample(row); break;
    case SIM_TABLE_decision: on_decision(row); break;
    case SIM_TABLE_event: on_event(row); break;
    case SIM_TABLE_histogram: on_histogram(row); break;
    default: break;
    }
}

static sim_sink sink = {.put = put};

/* The value of a metric, which must be written exactly once; -1 for NULL. */
static double metric(int64_t node, const char *name)
{
    double value = NAN;
    for (unsigned i = 0; i < n_metrics; i++) {
        if (metrics[i].node != node || strcmp(metrics[i].name, name) != 0)
            continue;
        cr_assert(isnan(value), "%s is there twice", name);
        value = metrics[i].has ? metrics[i].value : -1;
    }
    cr_assert_not(isnan(value), "no %s", name);
    return value;
}

static bool is_there(const char *name)
{
    for (unsigned i = 0; i < n_metrics; i++)
        if (strcmp(metrics[i].name, name) == 0)
            return true;
    return false;
}

static void near(double got, double expected)
{
    cr_assert_float_eq(got, expected, 1e-9 * fabs(expected) + 1e-12, "%.17g, expected %.17g", got,
                       expected);
}
