/* A cell of a table of results: one metric over the runs of one configuration. Summaries,
 * comparisons, sweeps, reports and the figure of a sweep all print these cells.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/accuracy/omitted.h"
#include "analysis/base/format.h"

/* The confidence level, except in comparisons, for which the user may choose another. */
#define ANALYSIS_LEVEL 0.95

typedef struct analysis_cell {
    const analysis_metric_row *row;
    size_t n_runs;                      /* including those without a value */
    analysis_sample sample;             /* over the runs that have a value */
    analysis_interval interval;         /* confidence interval of the mean */
    analysis_accuracy accuracy;         /* of the mean */
    /* Only the cells of a comparison have the remaining members. */
    double *values;                     /* by pair; or NAN */
    size_t eventless;                   /* runs left out by analysis_drop_eventless */
    const char *invalid_note;           /* id of an invalid note that affects it; or NULL */
} analysis_cell;

analysis_cell analysis_cell_of(analysis_results *results, const analysis_runs *runs,
                               const char *metric);
/* Like analysis_cell_of, but without values if the metric does not apply to the runs' policy. */
analysis_cell analysis_shown_cell(analysis_results *results, const analysis_runs *runs,
                                  const char *metric);
/* A cell without marks, for values that are no metric of runs. `as` says how they are printed; NULL
 * suits counts. */
analysis_cell analysis_plain_cell(const analysis_metric_row *as, const analysis_sample *sample);
/* The highest value of any run, as a cell with a single value. */
analysis_cell analysis_worst_run_cell(const analysis_cell *cell);

/* Compares a metric in the replications that both sets of runs have. */
analysis_paired analysis_pair_runs(analysis_results *results, const analysis_runs *a,
                                   const analysis_runs *b, const char *metric);

typedef enum analysis_cell_form {
    ANALYSIS_CELL_MEAN,         /* "57.7k" */
    ANALYSIS_CELL_INTERVAL,     /* "57.7k ±1.4k", or "0.780 +1.8/−0.3 %" if it is skewed */
    /* The next two forms abbreviate only a mean that has a confidence interval. */
    ANALYSIS_CELL_FULL,         /* otherwise "57,712" */
    ANALYSIS_CELL_SPREAD        /* otherwise with the standard deviation: "57,712 (950)" */
} analysis_cell_form;

/* The marks that the cells of a table have needed so far. */
typedef struct analysis_legend {
    const char *bound_mark;     /* as it was printed; NULL if no value is a lower bound */
    bool has_gaps;              /* a mean covers only some of the runs */
    bool has_empty_cells;
} analysis_legend;

/* The value with its marks, as in "≥ 1.50 ±0.20 s (n=7)". Do not free the text. The marks are
 * added to `legend`, which is NULL for a text that is only measured. */
const char *analysis_cell_text(const analysis_cell *cell, analysis_cell_form form,
                               const analysis_style *style, analysis_legend *legend);
/* The mark that precedes a value: "≥ " for a lower bound (">= " without Unicode), or "". */
const char *analysis_bound_mark(const analysis_cell *cell, const analysis_style *style,
                                analysis_legend *legend);
/* Appends a line on lower bounds and one on gaps, if the table has them. */
void analysis_legend_print(const analysis_legend *legend, GString *out);
