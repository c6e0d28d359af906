/* See config_record.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/config/config_record.h"

#include "models/config/config_nodes.h"

bool model_record_check_limit(const model_settings *s, GError **error)
{
    const double duration_ns = (double)s->scenario->duration_ns;
    const double seconds = duration_ns / SIM_SECOND_NS;
    double nodes = model_nodes_simulated(s->config);
    for (uint32_t i = 0; i < s->n_classes; i++)
        nodes += s->classes[i].n;
    const struct {
        const char *key, *table, *remedy;
        double rows;
    } outputs[] = {
        {"sample", "ha_sample", "lengthen the interval",
         s->n_agents * duration_ns / (double)s->record.sample_ns},
        {"fingerprints", "fingerprint", "turn it off",
         s->record.fingerprints ? s->n_agents * seconds : 0},
        {"node-history", "node_load", "simulate fewer nodes",
         s->record.node_history ? nodes * seconds / MODEL_NODE_LOAD_INTERVAL_S : 0},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(outputs); i++)
        if (outputs[i].rows > MODEL_MOST_ROWS)
            return sim_config_fail(sim_config_section(s->config, "record"), outputs[i].key, error,
                                   "asks for %.3g rows in the table %s, and the limit is "
                                   MODEL_ROWS_LIMIT ": %s, or shorten `duration`", outputs[i].rows,
                                   outputs[i].table, outputs[i].remedy);
    return true;
}
