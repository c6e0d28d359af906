/* Mobility: nodes stay in an access cell for an exponential time, then go to a random other one.
 * Nodes have no coordinates. The process has no memory, so it is stationary from the start.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>
#include <stddef.h>

#include "models/base/keys.h"
#include "models/mobility/mobility.h"
#include "sim/engine/engine.h"

typedef struct sojourn_config {
    int64_t mean_sojourn;       /* ns */
    int64_t handover_rate;      /* per second * 1e6; or SIM_NOT_SET */
} sojourn_config;

static const char *const names[] = { "mean-sojourn", "handover-rate", NULL };

#define K(...) KEY(sojourn_config, __VA_ARGS__)
static const sim_key sojourn_keys[] = {
    K(mean_sojourn, "mean-sojourn", TIME, "?60 s",
      "mean sojourn time of a node in a cell", 1, 1e18, .instead = names),
    K(handover_rate, "handover-rate", PER_S, "-",
      "handover rate of one node, the reciprocal of mean-sojourn; 0 /s: none",
      0, 1e15, .instead = names),
};

/* There may be a million nodes. To save memory, a node stores only the position in its random
 * stream; each leg derives the stream again from the node's number. */
typedef struct sojourn_node {
    int64_t until_ns;
    uint32_t draws;             /* random numbers drawn so far; 0: no leg yet */
    uint32_t cell;
} sojourn_node;

struct model_mobility {
    model_mobility_env env;     /* must be first */
    int64_t mean_ns;            /* SIM_NEVER: nodes stay for good */
    sojourn_node nodes[];
};

static int64_t mean_ns(const sojourn_config *c, uint32_t n_cells)
{
    if (n_cells == 1 || c->handover_rate == 0)
        return SIM_NEVER;
    if (c->handover_rate == SIM_NOT_SET)
        return c->mean_sojourn;
    return MAX(1000000 * SIM_SECOND_NS / c->handover_rate, 1);
}

static model_mobility *sojourn_open(const void *config, const model_mobility_env *env,
                                    GError **error)
{
    const sojourn_config *c = config;
    if (c->handover_rate != SIM_NOT_SET && sim_section_given(env->section, "mean-sojourn")) {
        sim_config_fail(env->section, "handover-rate", error,
                        "expected handover-rate or mean-sojourn, found both");
        return NULL;
    }
    model_mobility *m =
        model_mobility_new(env, sizeof *m + env->n_nodes * sizeof *m->nodes, error);
    if (m != NULL)
        m->mean_ns = mean_ns(c, env->n_cells);
    return m;
}

/* The first cell is drawn from all cells, each later one from all but the current. */
static uint32_t pick_cell(const model_mobility *m, const sojourn_node *node, uint64_t bits)
{
    if (node->draws == 0)
        return (uint32_t)sim_below(bits, m->env.n_cells);
    uint32_t other = (uint32_t)sim_below(bits, m->env.n_cells - 1);
    return other >= node->cell ? other + 1 : other;
}

static void sojourn_next(model_mobility *m, uint32_t index, model_leg *leg)
{
    g_assert(index < m->env.n_nodes);
    sojourn_node *node = &m->nodes[index];
    int64_t start_ns = node->until_ns;
    sim_stream stream = model_mobility_stream(&m->env, index);
    g_assert(start_ns != SIM_NEVER);
    stream.next = node->draws;
    node->cell = pick_cell(m, node, sim_stream_u64(&stream));
    if (m->mean_ns == SIM_NEVER) {
        node->until_ns = SIM_NEVER;
    } else {
        int64_t stay_ns = sim_exponential_ns(sim_stream_u64(&stream), m->mean_ns);
        node->until_ns = stay_ns < SIM_NEVER - start_ns ? start_ns + stay_ns : SIM_NEVER;
    }
    node->draws = (uint32_t)stream.next;
    model_leg_empty(leg, MODEL_LEG_CELL, start_ns, node->until_ns);
    leg->cell = node->cell;
}

static void sojourn_notes(const model_mobility *m, GArray *notes)
{
    if (m->env.n_cells == 1)
        sim_notes_add(notes, "single-cell", NULL, NAN);
}

static const model_mobility_class sojourn_class = {
    .open = sojourn_open,
    .close = model_mobility_free,
    .n_nodes = model_mobility_n_nodes,
    .next = sojourn_next,
    .notes = sojourn_notes,
};

const sim_variant model_mobility_sojourn = {
    TABLE("exponential-sojourn", sojourn_keys, sojourn_config,
          "exponential sojourn time in a cell, then a handover to any other cell"),
    .impl = &sojourn_class};
