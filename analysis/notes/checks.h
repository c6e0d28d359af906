/* Derives notes from stored results. Only collect.c uses this.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

typedef struct analysis_check {
    const char *id;
    /* Returns a query with a row of run_id, subject, value and optionally detail for each of these
     * runs that has the note, or NULL if none has. Free it with g_free. */
    char *(*query)(analysis_results *results, const char *ids);
} analysis_check;

/* The table ends with a row of NULL. */
extern const analysis_check analysis_checks[];
