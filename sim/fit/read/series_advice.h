/* Names the options that a file of series needs. An error names all that may apply, since each
 * further error would cost the user another attempt. All texts are kept until the program ends.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/series.h"

/* The sentence for a file that may hold series, but whose time has not been found. */
#define SIM_SERIES_COLUMN_ADVICE \
    "If each row is a sample of throughput, add --column time=TITLE, --column rate=TITLE for " \
    "each column of traffic, and --column name=TITLE for each that tells series apart. " \
    "Rows of single packets or requests also need --repeats add.\n  " \
    "A separate date needs --column date=TITLE. If the date or the time stands in several " \
    "columns, name each of them.\n  Plain numbers need a unit, such as --unit bit/s " \
    "for rates, --unit B for volumes and counters, and --unit s or h for times that count from 0"

/* The sentence for series with many gaps, whose rows name them. */
#define SIM_SERIES_GAP_ADVICE \
    "If a missing row means no traffic, or the names are only remarks on one series, the demand " \
    "is too high: leave their column out with --column ignore=TITLE, and add --repeats add"

/* Returns the titles of the series' columns, each once. Those that suggest traffic come first. */
GPtrArray *sim_series_columns(const GPtrArray *series);
/* Lists the columns of these series, or their names if they are all from one column. */
const char *sim_series_list(const GPtrArray *series);

/* These return text that ends the previous sentence and continues on a new line, or "" if there is
 * nothing to ask for. */

const char *sim_series_unit_advice(double step_s);
/* n: the expected number of gateways or sites. */
const char *sim_series_kind_advice(const sim_throughputs *all, guint n);
/* Asks for units and for the columns of traffic, before the series have been checked. If some have
 * a unit, the checks may need no help, so this only asks if the series are in doubt anyway. */
const char *sim_series_early_advice(const sim_throughputs *all, bool are_in_doubt);
