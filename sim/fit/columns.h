/* Finds the separator and the header of a file of measurements, and what its columns mean.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/delimited.h"

typedef enum sim_role {
    SIM_ROLE_NONE,
    /* The user can give columns these roles. */
    SIM_ROLE_START,
    SIM_ROLE_END,
    SIM_ROLE_DURATION,
    SIM_ROLE_BYTES,             /* several columns are added */
    SIM_ROLE_TIME,
    SIM_ROLE_NAME,              /* several columns are joined to the name of a series */
    SIM_ROLE_RATE,
    SIM_ROLE_DATE,              /* beside a column with the time of day */
    /* These are only recognised by their titles. */
    SIM_ROLE_END_DATE,
    SIM_ROLE_UPDATE,
    SIM_ROLE_BYTES_IN,
    SIM_ROLE_BYTES_OUT,
    SIM_ROLE_GIGAWORDS_IN,
    SIM_ROLE_GIGAWORDS_OUT,
    SIM_ROLE_SESSION_ID,
    SIM_ROLE_UNIQUE_ID,
    SIM_ROLE_USER,
    SIM_ROLE_GATEWAY,
    SIM_ROLE_CLIENT,            /* its address */
    SIM_ROLES
} sim_role;

/* A value of --column. */
typedef struct sim_named_column {
    sim_role role;
    const char *title;          /* or the column's number, from 1 */
    bool found;                 /* in any file so far */
} sim_named_column;

typedef struct sim_column {
    char *title;
    sim_role role;
    bool is_named;              /* by the user */
    double unit;                /* that the title states, for the role's dimension; or 0 */
} sim_column;

typedef struct sim_columns {
    char separator;
    int64_t header_line;        /* data follow it */
    bool has_sessions;          /* otherwise series */
    GArray *all;                /* sim_column */
    int first[SIM_ROLES];       /* the first column with each role, or -1 */
} sim_columns;

/* Parses ROLE=TITLE, which must outlive *named. */
bool sim_named_column_parse(const char *text, sim_named_column *named);
/* named: sim_named_column. NULL with *error. */
sim_columns *sim_columns_find(sim_delimited *text, GArray *named, GError **error);
void sim_columns_free(sim_columns *columns);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(sim_columns, sim_columns_free)

static inline sim_column *sim_column_at(const sim_columns *columns, int i)
{
    return &g_array_index(columns->all, sim_column, i);
}

static inline bool sim_columns_have(const sim_columns *columns, sim_role role)
{
    return columns->first[role] >= 0;
}

static inline bool sim_role_counts_bytes(sim_role role)
{
    return role == SIM_ROLE_BYTES || role == SIM_ROLE_BYTES_IN || role == SIM_ROLE_BYTES_OUT;
}
