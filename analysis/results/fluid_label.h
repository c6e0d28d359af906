/* The label that every result of fluid-mode runs carries.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* "fluid mode (step 1 s): results are approximate", for these runs ("1, 4, 7", or a query for their
 * ids). NULL if all of them are packet-level. Free with g_free. */
char *analysis_fluid_label(analysis_results *results, const char *ids);
/* Append the label, if there is one, to a text as a sentence. */
void analysis_fluid_label_append(analysis_results *results, const char *ids, GString *text);
