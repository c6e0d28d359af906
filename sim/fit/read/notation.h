/* How one file writes numbers and times.
 *
 * Cells such as 1,234 and 03/04/2026 have two meanings. They are read provisionally until another
 * cell shows the file's convention; the file must then be read again.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/request.h"

typedef enum sim_cell_state {
    SIM_CELL_VALUE,
    SIM_CELL_EMPTY,             /* also NULL, \N, NaN and the like */
    SIM_CELL_BAD,
    SIM_CELL_NO_UNIT,           /* a number whose unit is stated nowhere */
    SIM_CELL_ODD_UNIT           /* a number that is followed by an unknown unit */
} sim_cell_state;

typedef struct sim_convention {
    char value;                 /* It is 0 while the convention is unknown. */
    char doubt[40];             /* the first cell that was read provisionally, or "" */
    int64_t doubt_line;
} sim_convention;

/* What the hyphen in "2026-03-04 04:00-05:00" means. */
typedef enum sim_hyphen { SIM_HYPHEN_UNKNOWN, SIM_HYPHEN_RANGE, SIM_HYPHEN_OFFSET } sim_hyphen;

typedef struct sim_notation {
    sim_convention decimal;     /* '.' or ',' */
    sim_convention date_order;  /* the field that comes first: 'd', 'm' or 'y' */
    sim_stated_unit units[SIM_DIMENSIONS];
    GTimeZone *zone;            /* of times without an offset, borrowed; NULL means UTC */
    char separator;
    sim_hyphen hyphen;
    int64_t line;               /* the line that is being read */
    bool has_serial_dates;      /* Numeric times count days since 1900, as in spreadsheets. */
    bool has_compact_hours;     /* Ten digits are a date and an hour, not a Unix time. */
    bool has_iso_dates;         /* A date began with a year of four digits. */
    uint32_t hours;             /* a bit for each hour that a written time of day had */
    bool has_offset;            /* A time was in Unix seconds or had an offset from UTC. */
    int32_t offset_s;           /* of the first such time */
    bool has_clock;             /* A time was more than a date. */
    bool lacks_date;            /* A time was only a time of day. */
    bool is_relative;           /* A time was a number that counts from the start of the file. */
} sim_notation;

/* Was a cell read provisionally, so that its row must be read again? */
static inline bool sim_notation_has_doubt(const sim_notation *notation)
{
    return *notation->date_order.doubt || *notation->decimal.doubt;
}

/* Notes that a cell was read without knowing the convention. */
static inline void sim_convention_doubt(const sim_notation *notation, sim_convention *convention,
                                        const char *cell)
{
    if (*convention->doubt)
        return;
    g_strlcpy(convention->doubt, cell, sizeof convention->doubt);
    convention->doubt_line = notation->line;
}
