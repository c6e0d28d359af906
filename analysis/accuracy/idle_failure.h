/* Failures of an agent that served no node, such as a standby. Nothing fails over then, so short
 * or absent outages say nothing about the policy's failover.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* Returns an SQL condition: the row `f` of table `failure` met an idle agent. Do not free it. */
const char *analysis_idle_failure_sql(analysis_results *results);
