/* Measured throughput over time: series_rows.c reads it, and series_hour.c finds its busy hour.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/hour.h"
#include "sim/fit/source.h"

enum { SIM_DAY_QUARTERS = 96 };

/* The samples of a quarter of an hour. Only these summaries are kept, in any order of rows. */
typedef struct sim_quarter {
    float mean_bps, highest_bps;
    uint32_t samples;
} sim_quarter;

typedef struct sim_throughput {
    char *title;
    GHashTable *days;           /* day since 1970 -> sim_quarter[SIM_DAY_QUARTERS] */
    int rank;                   /* see sim_title_rank */
    int file;                   /* the first one with samples of this series */
    double first_s, last_s;     /* in that file */
    double earliest_s, latest_s;    /* in all files */
    double earliest_bps;
    bool is_mixed;              /* another value has the earliest time, too */
    double previous_s, previous_bps;
    int64_t samples, rises, falls;
    double mean_bps, highest_bps;   /* in the busy hour; NAN without a sample */
} sim_throughput;

typedef struct sim_throughputs {
    GPtrArray *all;             /* sim_throughput */
    GHashTable *by_title;
    GPtrArray *ignored;         /* titles of columns and series that are not added */
    double first_s, last_s;
    int files;
    guint days;                 /* of all series together */
    int64_t unreadable;         /* cells in rows that were used */
} sim_throughputs;

sim_throughputs *sim_throughputs_new(void);
void sim_throughputs_free(sim_throughputs *series);
/* Adds a file with a column for each series, or with the name of the series in each row. */
bool sim_throughputs_read(sim_throughputs *series, sim_source *source, GError **error);
/* Drops series that are totals or maxima of others, or no throughput. Call it after the last
 * file. */
void sim_throughputs_drop_totals(sim_throughputs *series);

/* Finds the hour in which the sum of all series is highest, and sets their rates in it. False if
 * there is no traffic in any allowed hour. */
bool sim_throughputs_hour(sim_throughputs *series, const sim_hour_choice *choice,
                          sim_period *period);
