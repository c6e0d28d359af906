/* The option --during of `plot`. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/plot/plot.h"

/* Reads `text`, such as "200 s..280 s", and refuses a time in which some run of the subject has no
 * window. Returns an exit code, and prints the error. */
int sim_during_read(const char *text, const analysis_subject *subject, analysis_time_range *time);
