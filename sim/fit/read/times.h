/* Reads dates, times of day and durations. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/notation.h"

/* Smaller times, in seconds, count from the start of the measurement and not from 1970. */
#define SIM_FIRST_UNIX_TIME 6e8

/* Reads a date with a time of day, or a number of `unit` seconds (0 if unknown), as seconds from 0
 * to 2^32. Of a range, such as "2026-03-04 20:00 - 21:00", it reads the beginning. */
sim_cell_state sim_cell_time(sim_notation *notation, const char *cell, double unit,
                             double *seconds);
/* Does the cell have a hyphen between two times of day, which may be a range, or a time and its
 * offset from UTC? Sets both times. */
bool sim_cell_has_two_clocks(const char *cell, double clocks_s[2]);
/* Is this a date with a time of day, written as text? */
bool sim_cell_is_date_time(const char *cell);
/* Converts a local time, in seconds since 1970, to UTC. */
double sim_local_to_utc(GTimeZone *zone, double seconds);
/* Like sim_cell_quantity, in seconds, but also reads 1:30:00, 02:01:30:00, "2 days 01:30:00" and
 * 2d1h30m. */
sim_cell_state sim_cell_duration(sim_notation *notation, const char *cell, double unit,
                                 double *seconds);
/* Is this a time such as 20:15, or a whole hour? unit: that of a plain number, in seconds. */
bool sim_cell_is_time_of_day(const char *cell, double unit);
