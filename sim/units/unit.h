/* The table of units. Scenarios, options, requirements and measurement files all read it, and all
 * output takes its symbols from it. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <stdbool.h>
#include <stdint.h>

/* A value is either a double in the base unit of its dimension, or an exact integer that counts
 * the dimension's resolution. */
typedef enum sim_dimension {
    /*                             base unit   resolution */
    SIM_DIMENSION_TIME,         /* s           1 ns */
    SIM_DIMENSION_VOLUME,       /* B           1 B */
    SIM_DIMENSION_RATE,         /* bit/s       1 bit/s */
    SIM_DIMENSION_PACKETS,      /* packets     1 packet */
    SIM_DIMENSION_PACKET_RATE,  /* pps         1 pps */
    SIM_DIMENSION_FREQUENCY,    /* /s          0.000001 /s */
    SIM_DIMENSION_SHARE,        /* %           0.0001 % */
    SIM_DIMENSION_LENGTH,       /* m           1 mm */
    SIM_DIMENSION_SPEED,        /* m/s         0.001 m/s */
    SIM_DIMENSIONS
} sim_dimension;

typedef struct sim_unit {
    sim_dimension dimension;
    const char *symbol;
    int64_t num, den;           /* The unit is num / den times the resolution. */
    unsigned uses;              /* The kinds of output in which it appears; see unit.c. */
} sim_unit;

/* Returns the unit with exactly this symbol, or NULL. spelling.h accepts other spellings too. */
const sim_unit *sim_unit_of_symbol(sim_dimension dimension, const char *symbol);
const sim_unit *sim_unit_base(sim_dimension dimension);
/* Returns the size of a unit in the base unit, such as 0.001 for ms. */
double sim_unit_size(const sim_unit *unit);

/* Chooses the unit in which scenarios and results files write an exact value. */
const sim_unit *sim_unit_for_exact(sim_dimension dimension, int64_t value);
/* Chooses the unit for a rounded time, volume or rate: the largest one with an SI prefix that does
 * not exceed `size`. Times range from us to s. largest: the symbol of an upper limit, or NULL. */
const sim_unit *sim_unit_for_rounded(sim_dimension dimension, double size, const char *largest);
