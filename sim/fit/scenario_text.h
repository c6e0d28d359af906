/* Writes a fitted scenario. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/anchors.h"

/* Completes the report, and sets texts->scenario and texts->next. */
void sim_fitted_scenario_write(const sim_fitted_demand *demand, const sim_fitted_anchors *anchors,
                               const sim_fit_request *request, const char *path,
                               sim_fit_texts *texts);
