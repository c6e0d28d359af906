/* See candidates.h. The order is that of proto/ha/order.c, but for constant rates.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "models/steady/candidates.h"

#include <glib.h>

/* An agent has a list for each rate class, half an octave wide, and as many for far nodes. */
enum { CLASSES = 80, LISTS = 2 * CLASSES };

typedef struct candidate_link {
    uint32_t previous, next;
} candidate_link;

struct model_candidates {
    uint32_t n_nodes;
    bool by_rate;
    /* Circular lists: a link for each node, followed by the heads of each agent's lists. */
    candidate_link links[];
};

model_candidates *model_candidates_new(uint32_t n_nodes, uint32_t n_agents, bool by_rate)
{
    uint32_t n = n_nodes + n_agents * LISTS;
    model_candidates *c = g_malloc(sizeof *c + n * sizeof *c->links);
    c->n_nodes = n_nodes;
    c->by_rate = by_rate;
    for (uint32_t i = 0; i < n; i++)
        c->links[i] = (candidate_link){i, i};
    return c;
}

void model_candidates_free(model_candidates *c)
{
    g_free(c);
}

static uint32_t candidate_class(uint64_t rate)
{
    if (rate < 2)
        return 0;
    uint32_t octave = 63 - (uint32_t)__builtin_clzll(rate);
    return MIN(2 * octave + (uint32_t)(rate >> (octave - 1) & 1), CLASSES - 1);
}

void model_candidates_add(model_candidates *c, uint32_t node, uint32_t agent, uint64_t rate,
                          bool is_far)
{
    uint32_t head = c->n_nodes + agent * LISTS;
    if (c->by_rate)
        head += candidate_class(rate) + (is_far ? CLASSES : 0);
    uint32_t last = c->links[head].previous;
    c->links[node] = (candidate_link){last, head};
    c->links[last].next = c->links[head].previous = node;
}

void model_candidates_remove(model_candidates *c, uint32_t node)
{
    candidate_link link = c->links[node];
    c->links[link.previous].next = link.next;
    c->links[link.next].previous = link.previous;
    c->links[node] = (candidate_link){node, node};
}

/* Takes one node of each class, highest rate first, then a second one of each, and so on. n: the
 * number of nodes found before. */
static uint32_t collect_from_classes(const model_candidates *c, uint32_t first_head,
                                     uint32_t *nodes, uint32_t n, uint32_t most)
{
    uint32_t at[CLASSES], n_lists = CLASSES;
    for (uint32_t k = 0; k < CLASSES; k++)
        at[k] = first_head + CLASSES - 1 - k;
    while (n_lists > 0 && n < most) {
        uint32_t n_left = 0;
        for (uint32_t k = 0; k < n_lists && n < most; k++) {
            uint32_t next = c->links[at[k]].next;
            if (next < c->n_nodes)
                nodes[n++] = at[n_left++] = next;
        }
        n_lists = n_left;
    }
    return n;
}

uint32_t model_candidates_collect(const model_candidates *c, uint32_t agent,
                                  uint32_t nodes[MIP6_MAX_CANDIDATES])
{
    uint32_t heads = c->n_nodes + agent * LISTS;
    uint32_t n_far = collect_from_classes(c, heads + CLASSES, nodes, 0, MIP6_MAX_CANDIDATES / 2);
    return collect_from_classes(c, heads, nodes, n_far, MIP6_MAX_CANDIDATES);
}
