/* See figures.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/figures/figures.h"

#include <string.h>

/* To add a figure, define analysis_figure_NAME in a file of this folder, and add a row here. */
#define FIGURES(X)      \
    X(load)             \
    X(load_by_name)     \
    X(lorenz)           \
    X(loads)            \
    X(queue)            \
    X(nodes)            \
    X(delay)            \
    X(downloads)        \
    X(loss)             \
    X(classes)          \
    X(moves)            \
    X(age)              \
    X(timeline)         \
    X(sweep)            \
    X(trade)            \
    X(outages)          \
    X(failure_queue)    \
    X(failure_nodes)

#define X(name) extern const analysis_figure analysis_figure_##name;
FIGURES(X)
#undef X

#define X(name) &analysis_figure_##name,
static const analysis_figure *const figures[] = {FIGURES(X)};
#undef X

const analysis_figure *analysis_figure_at(size_t i)
{
    return i < G_N_ELEMENTS(figures) ? figures[i] : NULL;
}

const analysis_figure *analysis_figure_find(const char *name)
{
    if (strcmp(name, "sweep") == 0)
        return &analysis_figure_sweep;
    for (size_t i = 0; i < G_N_ELEMENTS(figures); i++)
        if (strcmp(figures[i]->name, name) == 0)
            return figures[i];
    return NULL;
}
