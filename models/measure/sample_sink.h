/* Filters the results of a run that simulates a sample of sessions (`scale`). It withholds what
 * would describe the sample instead of the network, and turns counts of simulated sessions into
 * counts of real ones. For metrics, their definitions decide (model_metric.scaling).
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/config/config.h"
#include "sim/engine/sink.h"

/* A sink that passes rows on to `next`, which must outlive it. NULL if all sessions are simulated.
 * Free with g_free. */
sim_sink *model_sample_sink_new(const model_settings *settings, sim_sink *next);
