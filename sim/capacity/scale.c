/* See scale.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/capacity/scale.h"

#include <math.h>

#include "models/config/config_nodes.h"
#include "models/config/config_scale.h"
#include "models/config/support.h"
#include "sim/capacity/network.h"

/* Kish's effective sample size: few sessions that carry much of the traffic lower it. */
static double effective_sessions(const capacity_network *n)
{
    double sum = 0;
    ANALYSIS_EACH_IN(const capacity_traffic, t, n->traffic)
        if (t->bps > 0 && t->nodes > 0)
            sum += t->bps / n->traffic_bps * t->bps / n->traffic_bps / t->nodes;
    return sum * n->nodes > 1 ? 1 / sum : n->nodes;
}

/* What matters is how many sessions fill an agent, so spare agents add little to the sample. A
 * sample that would take long, because of many agents or short sessions, starts smaller: the
 * confirmation shows if that was too small. An overloaded network loses its excess with any sample.
 */
static double sessions_wanted(const model_settings *s, const capacity_network *n)
{
    static const double PER_FULL_AGENT = 1000, FEWEST_PER_FULL_AGENT = 250, PER_AGENT = 50;
    static const double QUICK = 4000;       /* long sessions that take about half a second */
    const double agents = MAX(n->in_service, 1);
    const double load = fmin(fmax(n->load, n->binding_load), 1);
    const double in_smallest = isfinite(n->capacity_bps) && n->smallest_bps > 0
        ? n->capacity_bps / n->smallest_bps : agents;
    const double turnover = (double)model_nodes_count(s->config) / fmax(n->nodes, 1);
    const double usual = fmin(PER_FULL_AGENT * fmax(load * agents, 1), 2 * QUICK / (1 + turnover));
    const double wanted = fmax(usual, FEWEST_PER_FULL_AGENT * load * in_smallest);
    return fmax(n->mean_load > 1 ? wanted / CAPACITY_ENLARGEMENT : wanted, PER_AGENT * agents);
}

/* A multiple of CAPACITY_ENLARGEMENT, or 1. */
static int64_t automatic_scale(const model_settings *s, const capacity_network *n)
{
    g_autofree char *obstacle = model_obstacle(s, MODEL_SAMPLE, NULL);
    const double scale = fmin(effective_sessions(n) / sessions_wanted(s, n),
                              model_scale_largest(s, NULL));
    return obstacle ? 1 : MAX((int64_t)(scale / CAPACITY_ENLARGEMENT) * CAPACITY_ENLARGEMENT, 1);
}

int64_t capacity_scale_for(const sim_config *config, guint enlarged)
{
    g_autoptr(capacity_network) network = capacity_network_new(config);
    if (!network)
        return 0;
    model_settings *s = model_settings_new(config, NULL);
    const int64_t own = s->mobile_nodes->scale, automatic = automatic_scale(s, network);
    model_settings_free(s);
    /* A scenario's own sample serves for the search or, if it is large enough, to confirm. */
    const int64_t scale = own == 1 ? automatic
                        : own * CAPACITY_ENLARGEMENT <= automatic ? own * CAPACITY_ENLARGEMENT
                                                                  : own;
    return MAX(scale / enlarged, 1);
}
