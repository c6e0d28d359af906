/* What the user asks of a fit. Each member is 0 or NULL unless an option sets it.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

#include "sim/units/unit.h"

/* What a column, or one of the series in a column, is used for. */
typedef enum sim_role {
    SIM_ROLE_NONE,
    /* The user can assign these roles to columns. A role that the user assigns is withdrawn from
     * the columns whose titles suggest it. */
    SIM_ROLE_START,
    SIM_ROLE_END,
    SIM_ROLE_DURATION,
    SIM_ROLE_BYTES,             /* Several such columns are added. */
    SIM_ROLE_SESSION_ID,
    SIM_ROLE_USER,
    SIM_ROLE_TIME,
    SIM_ROLE_DATE,              /* Another column has the time of day. */
    SIM_ROLE_NAME,              /* Several such columns together name the series of a row. */
    SIM_ROLE_RATE,              /* Only such columns hold traffic. */
    /* The user can assign these to columns or series, without an effect on the others. */
    SIM_ROLE_GATEWAY,
    SIM_ROLE_SITE,
    SIM_ROLE_DIRECTION,
    SIM_ROLE_TRAFFIC,           /* It counts, and its title decides as what. */
    SIM_ROLE_VOLUME,            /* Each value is the volume of one interval. */
    SIM_ROLE_COUNTER,           /* Each value is the volume since some earlier time. */
    SIM_ROLE_PER_SECOND,        /* Its unit names no time, but each value is a rate. */
    SIM_ROLE_TOTAL,
    SIM_ROLE_IGNORED,
    /* These are only recognised by their titles. */
    SIM_ROLE_UNIT,
    SIM_ROLE_END_DATE,
    SIM_ROLE_UPDATE,
    SIM_ROLE_BYTES_IN,
    SIM_ROLE_BYTES_OUT,
    SIM_ROLE_GIGAWORDS_IN,
    SIM_ROLE_GIGAWORDS_OUT,
    SIM_ROLE_UNIQUE_ID,
    SIM_ROLE_CLIENT,            /* It holds the client's address. */
    SIM_ROLES
} sim_role;

enum { SIM_LAST_ASSIGNABLE_ROLE = SIM_ROLE_IGNORED };

typedef struct sim_named_column {
    sim_role role;
    const char *title;          /* It may contain *, or be the column's number, from 1. */
    bool found;                 /* The fitter sets this in its own copy. */
} sim_named_column;

typedef struct sim_stated_unit {
    double size;                /* in s, B or bit/s */
    const char *text;
} sim_stated_unit;

typedef enum sim_hour_kind { SIM_HOUR_ANY, SIM_HOUR_DAILY, SIM_HOUR_ONE } sim_hour_kind;

/* The hours among which the busiest is chosen. */
typedef struct sim_hour_request {
    sim_hour_kind kind;
    double start_s;             /* since midnight for SIM_HOUR_DAILY, otherwise since 1970 */
    bool is_utc;                /* Otherwise start_s is in the time zone of the measurements. */
} sim_hour_request;

typedef enum sim_series_kind {
    SIM_SERIES_BY_TITLE,        /* Titles that differ only in numbers are gateways of one site. */
    SIM_SERIES_SITES,
    SIM_SERIES_GATEWAYS,
    SIM_SERIES_SESSIONS
} sim_series_kind;

/* The treatment of spikes in a series, and of sessions with counters at 2^32 or no duration. */
typedef enum sim_outliers { SIM_OUTLIERS_AUTO, SIM_OUTLIERS_KEEP, SIM_OUTLIERS_DROP } sim_outliers;
/* The treatment of several values that a series has for one time. */
typedef enum sim_repeats { SIM_REPEATS_AUTO, SIM_REPEATS_ADD, SIM_REPEATS_AVERAGE } sim_repeats;

/* All pointers are borrowed. */
typedef struct sim_fit_request {
    const char *const *files;   /* The list ends with NULL; "-" is standard input. */
    const sim_named_column *columns;
    guint n_columns;
    sim_stated_unit units[SIM_DIMENSIONS];  /* for values whose cell and title state no unit */
    GTimeZone *zone;            /* of times without an offset */
    char date_order;            /* the first field of a date: 'd', 'm' or 'y' */
    char decimal;               /* '.' or ',' */
    sim_hour_request hour;
    sim_series_kind series;
    sim_outliers outliers;
    sim_repeats repeats;
    const char *policy;
    double agents, sessions, capacity_bps, duration_s;
} sim_fit_request;
