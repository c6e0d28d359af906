/* The busy hour: sixty minutes that begin at a full quarter of an hour (ITU-T E.500).
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/notation.h"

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

/* The hours that may be chosen, on the clock of a file. */
typedef struct sim_hour_choice {
    sim_hour_kind kind;
    double start_s;             /* for SIM_HOUR_DAILY, since midnight */
    GTimeZone *zone;            /* borrowed */
} sim_hour_choice;

sim_file_clock sim_file_clock_of(const sim_notation *notation);
/* Reads a full quarter of an hour, such as 20:00 or "2026-03-04 20:15". */
bool sim_hour_request_read(const char *text, sim_hour_request *hour);
sim_hour_choice sim_hour_choice_of(const sim_hour_request *hour, const sim_file_clock *clock);
bool sim_hour_is_allowed(const sim_hour_choice *choice, double start_s);
/* Such as "2026-03-04 20:00 to 21:00 UTC". g_free. */
char *sim_period_text(sim_period period, const sim_file_clock *clock);
