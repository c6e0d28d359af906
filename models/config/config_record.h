/* Limits the output that [record] may ask for. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/config/config.h"

/* The most rows that a run may add to a table. They would take about 400 GB. */
#define MODEL_MOST_ROWS 1e10
#define MODEL_ROWS_LIMIT G_STRINGIFY(MODEL_MOST_ROWS) " rows per run"

/* The table node_load has a row for each node in each interval of this length. */
#define MODEL_NODE_LOAD_INTERVAL_S 10

/* False with *error if a key asks for more than MODEL_MOST_ROWS. Only periodic rows are counted:
 * the other tables and captures grow no faster than the events or nodes that are simulated. */
bool model_record_check_limit(const model_settings *settings, GError **error);
