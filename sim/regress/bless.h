/* Writes new baselines, and their log. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/regress/session.h"

/* Write the baselines that have changed, and print the log's new entry. Simultaneous commands take
 * turns. Returns an exit code; errors are printed. */
int sim_bless_write(const sim_regress_outcome *outcome, const char *reason);
