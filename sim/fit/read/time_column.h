/* Settles what the cells of a file's first column of times mean, by comparing several of them.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/source.h"

/* Sets the source's has_false_time_unit, date_parts and clock_parts, and its notation's
 * has_serial_dates, has_compact_hours and hyphen. It may also give columns of dates their role, and
 * a column of hours its unit. */
void sim_time_column_inspect(sim_source *source);
