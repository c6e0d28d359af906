/* Reads the numbers (numbers.c) and times (times.c) in the cells of one file.
 *
 * Cells such as 1,234 and 03/04/2026 have two meanings. They are read provisionally until another
 * cell shows the file's convention; the file must then be read again.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>
#include <stdint.h>

#include "sim/fit/units.h"

typedef enum sim_cell_state {
    SIM_CELL_VALUE,
    SIM_CELL_EMPTY,             /* also NULL, \N, NaN and the like */
    SIM_CELL_BAD,
    SIM_CELL_NO_UNIT,           /* a number whose unit is stated nowhere */
    SIM_CELL_ODD_UNIT           /* a number that is followed by an unknown unit */
} sim_cell_state;

typedef struct sim_convention {
    char value;                 /* 0 while it is unknown */
    char doubt[40];             /* the first cell that was read provisionally, or "" */
    int64_t doubt_line;
} sim_convention;

typedef struct sim_notation {
    sim_convention decimal;     /* '.' or ',' */
    sim_convention date_order;  /* the field that comes first: 'd', 'm' or 'y' */
    double units[SIM_DIMENSIONS];   /* of cells and columns that state none; 0: unknown */
    GTimeZone *zone;            /* of times without an offset, borrowed; NULL: taken as UTC */
    char separator;
    int64_t line;               /* that is being read */
    bool has_offset;            /* a time was in Unix seconds or had an offset from UTC */
    int32_t offset_s;           /* of the first such time */
    bool has_clock;             /* a time was more than a date */
    bool lacks_date;            /* a time was only a time of day */
    bool is_relative;           /* a time was a number that counts from the start of the file */
} sim_notation;

/* Smaller times, in seconds, count from the start of the measurement and not from 1970. */
#define SIM_FIRST_UNIX_TIME 6e8

bool sim_cell_is_empty(const char *cell);
/* Reads a number, which is converted from the cell's own unit, else from `unit` (that of the
 * column; 0: none), else from that of the notation. With SIM_CELL_NO_UNIT, *value is the number. */
sim_cell_state sim_cell_quantity(sim_notation *notation, const char *cell, sim_dimension dimension,
                                 double unit, double *value);
/* Like sim_cell_quantity, in seconds, but also reads 1:30:00 and "2 days 01:30:00". */
sim_cell_state sim_cell_duration(sim_notation *notation, const char *cell, double unit,
                                 double *seconds);
/* Reads a date with a time of day, or a number, as seconds from 0 to 2^32. */
sim_cell_state sim_cell_time(sim_notation *notation, const char *cell, double unit,
                             double *seconds);

/* Notes that a cell was read without knowing the convention. */
void sim_convention_doubt(const sim_notation *notation, sim_convention *convention,
                          const char *cell);
