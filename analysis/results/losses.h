/* Lost packets in summaries, comparisons and reports, and what causes the losses.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

typedef enum analysis_loss_kind {
    ANALYSIS_LOSS_CAUSE, ANALYSIS_LOSS_ALL, ANALYSIS_LOSS_SIGNALLING
} analysis_loss_kind;

/* A line of the table of losses. */
typedef struct analysis_loss {
    analysis_loss_kind kind;
    const char *cause;          /* name in the results file; NULL for sums and signalling */
    const char *words;          /* text for the reader; tables have room for 27 characters */
} analysis_loss;

extern const char analysis_losses_heading[];

/* Returns the analysis_loss lines of the table: the causes, their sum, and signalling. In older
 * files the causes count both application packets and signalling, and the line for signalling is
 * missing. The array owns the lines. */
GPtrArray *analysis_losses(analysis_results *results, const char *ids);
/* Lost packets in each run, for one line of the table. The warm-up counts, too. */
analysis_sample analysis_loss_value(analysis_results *results, const analysis_runs *runs,
                                   const analysis_loss *line);
/* Write the members `cause` and `words` of a JSON object. */
void analysis_loss_json(const analysis_loss *line, GString *out);
/* Counts the runs whose longest queue after the warm-up was full, so that their peak queue shows
 * only the buffer size. A run is not counted if only a shorter queue, in a smaller buffer,
 * overflowed. */
guint analysis_runs_with_full_queue(analysis_results *r, const char *ids);

/* A cause of loss, as `mip6sim help losses` explains it. */
typedef struct analysis_cause {
    const char *name;           /* name in the results file */
    const char *words;          /* short label for tables */
    const char *where;          /* where and why it happens */
    const char *advice;
    /* `row` is the label in the summary of `run`, where scripts expect it; NULL means `words`. */
    const char *row;
} analysis_cause;

/* Returns cause number i, or NULL if i is past the last cause. */
const analysis_cause *analysis_cause_at(size_t i);
/* The `words` of a cause; an unknown cause is returned unchanged. */
const char *analysis_cause_words(const char *cause);
/* The `row` of a cause. NULL if it has none, or if `cause` is NULL. */
const char *analysis_cause_row(const char *cause);
