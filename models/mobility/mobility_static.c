/* Mobility: nodes that stay where they are. SPDX-License-Identifier: GPL-3.0-or-later */

#include <stddef.h>

#include "models/base/keys.h"
#include "models/mobility/mobility.h"
#include "sim/engine/engine.h"

enum { PLACE_UNIFORM, PLACE_GRID, PLACE_CELLS };

typedef struct static_config {
    int64_t placement;
} static_config;

static const char *const placements[] = { "uniform", "grid", "cells", NULL };

static const sim_key static_keys[] = {
    KEY(static_config, placement, "placement", CHOICE, "uniform",
      "where the nodes are: uniformly at random over the area, on a grid, or round-robin over the "
      "access cells",
      .choices = placements),
};

struct model_mobility {
    model_mobility_env env;         /* must be first */
    int64_t placement;
    uint32_t columns, rows;         /* of the grid */
    bool placed[];                  /* by node: the node has got its only leg */
};

static model_mobility *static_open(const void *config, const model_mobility_env *env,
                                   GError **error)
{
    model_mobility *m = model_mobility_new(env, sizeof *m + env->n_nodes, error);
    if (m == NULL)
        return NULL;
    m->placement = ((const static_config *)config)->placement;
    m->columns = 1;
    while ((uint64_t)m->columns * m->columns < env->n_nodes)
        m->columns++;
    m->rows = (env->n_nodes + m->columns - 1) / m->columns;
    return m;
}

/* The middle of part i of a side that is cut into n equal parts. */
static int64_t middle(int64_t side_mm, uint32_t i, uint32_t n)
{
    return (int64_t)((__int128)side_mm * (2 * (int64_t)i + 1) / (2 * (int64_t)n));
}

static void static_place(const model_mobility *m, uint32_t node, model_leg *leg)
{
    sim_stream stream;
    int64_t x, y;
    switch (m->placement) {
    case PLACE_CELLS:
        model_leg_empty(leg, MODEL_LEG_CELL, 0, SIM_NEVER);
        leg->cell = node % m->env.n_cells;
        return;
    case PLACE_GRID:
        x = middle(m->env.width_mm, node % m->columns, m->columns);
        y = middle(m->env.height_mm, node / m->columns, m->rows);
        break;
    default:
        stream = model_mobility_stream(&m->env, node);
        x = (int64_t)sim_below(sim_stream_u64(&stream), (uint64_t)m->env.width_mm);
        y = (int64_t)sim_below(sim_stream_u64(&stream), (uint64_t)m->env.height_mm);
        break;
    }
    model_leg_still(leg, 0, SIM_NEVER, x, y);
}

static void static_next(model_mobility *m, uint32_t node, model_leg *leg)
{
    g_assert(node < m->env.n_nodes && !m->placed[node]);
    m->placed[node] = true;
    static_place(m, node, leg);
}

static const model_mobility_class static_class = {
    .open = static_open,
    .close = model_mobility_free,
    .n_nodes = model_mobility_n_nodes,
    .next = static_next,
};

bool model_mobility_is_static(const sim_section *section)
{
    return section->variant->impl == &static_class;
}

bool model_mobility_is_by_cell(const sim_section *section)
{
    return model_mobility_is_static(section) &&
           ((const static_config *)section->variant_data)->placement == PLACE_CELLS;
}

const sim_variant model_mobility_static = {
    TABLE("static", static_keys, static_config, "nodes do not move"),
    .impl = &static_class};
