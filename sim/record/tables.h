/* The tables of a results file, for schema.c, rows.c and `mip6sim help results`.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "sim/engine/sink.h"

typedef enum sim_column_type {
    SIM_COLUMN_INTEGER,
    SIM_COLUMN_REAL,
    SIM_COLUMN_TEXT
} sim_column_type;

typedef struct sim_record_column {
    const char *name;           /* of the column, and of the member in the row's struct */
    /* The description. If it is NULL, the next column that has one also describes this column. */
    const char *words;
    sim_column_type type;
    bool optional;              /* may be null */
    size_t offset;              /* of the member */
} sim_record_column;

typedef struct sim_record_table {
    const char *name;
    const char *rows;           /* what a row is; for a view, what it shows */
    const char *select;         /* SQL of a view; NULL for a table */
    /* A part of `select` that the view of an earlier release lacks; NULL if it is unchanged. */
    const char *newest_part;
    /* All columns except run_id. Ends with an unnamed column. */
    const sim_record_column *columns;
    size_t row_size;            /* size of the row's struct; 0: rows.c does not write this table */
    /* Primary key of a row within its run; NULL: see `index`. */
    const char *key;
    const char *made;           /* SQL of a generated column, which comes last; or NULL */
    /* Column of an index, besides run_id; NULL: the index has only run_id. */
    const char *index;
    bool is_of_commands;        /* its rows describe commands, and have no run_id */
} sim_record_table;

const sim_record_table *sim_record_table_of(sim_table table);
/* Table or view i, tables first. NULL past the last. */
const sim_record_table *sim_record_table_at(size_t i);

/* The kinds of events in the table `event`, described like columns. */
extern const sim_record_column sim_record_events[];
