/* The `rate` that a traffic section's `load` amounts to in a stored run.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* `section` is "traffic" or "traffic NAME". Runs do not record this rate, so it is derived as in
 * model_settings_traffic_bps. Returns NAN if the packets are fragmented or carry ESP. */
double analysis_section_rate_bps(analysis_results *results, int64_t run_id, const char *section);
