/* See sample_sink.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/measure/sample_sink.h"

#include "models/measure/metric.h"

typedef struct sample_sink {
    sim_sink sink;              /* must be first */
    sim_sink *next;
    int64_t scale;
    bool has_history;           /* node-history asks for a log of the simulated sessions */
    bool reassigns;             /* the policy does */
} sample_sink;

static void pass_metric(const sample_sink *s, sim_row_metric row)
{
    const model_metric *m = model_metric_find(row.name, row.node_id == SIM_NO_NODE);
    if (!m || m->scaling == MODEL_WITHHELD)
        return;
    /* A reassigned node is one heavy session, but would count as `scale` sessions. */
    if (m->scaling == MODEL_TIMES_SCALE && s->reassigns)
        return;
    if (m->scaling == MODEL_TIMES_SCALE)
        row.value *= (double)s->scale;
    sim_put(s->next, metric, &row);
}

static void pass_agent_sample(const sample_sink *s, sim_row_ha_sample row)
{
    row.mn_count *= s->scale;
    sim_put(s->next, ha_sample, &row);
}

static void pass_stale_bindings(const sample_sink *s, sim_row_stale_binding row)
{
    row.bindings *= s->scale;
    sim_put(s->next, stale_binding, &row);
}

static void pass_failure(const sample_sink *s, sim_row_failure row)
{
    row.nodes_bound *= s->scale;
    row.nodes_hit *= s->scale;
    row.nodes_unhurt *= s->scale;
    sim_put(s->next, failure, &row);
}

static bool describes_sessions(const sample_sink *s, sim_table table, const void *row)
{
    switch (table) {
    case SIM_TABLE_signalling: case SIM_TABLE_storm: return true;
    case SIM_TABLE_decision: case SIM_TABLE_outage: case SIM_TABLE_downtime:
        return !s->has_history;
    case SIM_TABLE_event: return !s->has_history && ((const sim_row_event *)row)->mn_id >= 0;
    default: return false;
    }
}

static void sample_sink_put(sim_sink *sink, sim_table table, const void *row)
{
    const sample_sink *s = (const sample_sink *)sink;
    if (table == SIM_TABLE_metric)
        pass_metric(s, *(const sim_row_metric *)row);
    else if (table == SIM_TABLE_ha_sample)
        pass_agent_sample(s, *(const sim_row_ha_sample *)row);
    else if (table == SIM_TABLE_stale_binding)
        pass_stale_bindings(s, *(const sim_row_stale_binding *)row);
    else if (table == SIM_TABLE_failure)
        pass_failure(s, *(const sim_row_failure *)row);
    else if (!describes_sessions(s, table, row))
        s->next->put(s->next, table, row);
    sink->failed = s->next->failed;
}

sim_sink *model_sample_sink_new(const model_settings *settings, sim_sink *next)
{
    if (settings->mobile_nodes->scale == 1)
        return NULL;
    sample_sink *s = g_new(sample_sink, 1);
    *s = (sample_sink){.sink.put = sample_sink_put, .next = next,
                       .scale = settings->mobile_nodes->scale,
                       .has_history = settings->record.node_history,
                       .reassigns = settings->policy_class->policy->look != NULL};
    return &s->sink;
}
