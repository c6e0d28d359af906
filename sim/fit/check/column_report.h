/* Tells the user what was made of the columns that hold no series.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/source.h"
#include "sim/fit/read/texts.h"

/* Adds a row to the table for each such column of a file that has been read, unless an earlier file
 * had the same. Warns if the bytes of sessions are those of one direction. */
void sim_columns_report(const sim_source *source, sim_fit_texts *texts);
/* Enters the traffic of the sessions' busy hour into the rows of their bytes. */
void sim_columns_report_traffic(sim_fit_texts *texts, double bps, double first_column_bps);
