/* The busy hour: sixty minutes that begin at a full quarter of an hour (ITU-T E.500).
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/notation.h"

enum { SIM_QUARTER_S = 900, SIM_HOUR_S = 3600 };

/* How the times of a file are shown, and how --hour is meant. */
typedef struct sim_file_clock {
    GTimeZone *zone;            /* owned */
    bool is_known;              /* otherwise the times are as written, in an unknown zone */
} sim_file_clock;

/* Shorter than an hour if the measurement is. */
typedef struct sim_period {
    double start_s, length_s;
} sim_period;

/* The hours that may be chosen. */
typedef struct sim_hour_choice {
    enum { SIM_HOUR_ANY, SIM_HOUR_DAILY, SIM_HOUR_ONE } kind;
    double start_s;             /* for SIM_HOUR_DAILY, since midnight */
    GTimeZone *zone;            /* borrowed */
} sim_hour_choice;

sim_file_clock sim_file_clock_of(const sim_notation *notation);
/* Parses the value of --hour, which may be NULL. */
bool sim_hour_choice_parse(const char *text, const sim_file_clock *clock, sim_hour_choice *choice);
bool sim_hour_is_allowed(const sim_hour_choice *choice, double start_s);
/* Such as "2026-03-04 20:00 to 21:00 UTC". g_free. */
char *sim_period_text(sim_period period, const sim_file_clock *clock);
