/* Fits the demand of a scenario to the busy hour of the measurements. Series give the level, and
 * sessions give the number, length and spread. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/check/spread.h"
#include "sim/fit/measurements.h"
#include "sim/fit/sites.h"

/* With a steady start, this is enough for the agents' estimates of their loads to settle. */
enum { SIM_FITTED_WARM_UP_S = 90 };

typedef struct sim_fitted_demand {
    sim_period busy_hour;
    double bps, sessions, length_s;
    sim_spread spread;
    sim_rate_histogram measured;    /* the rates of sessions; empty if none were measured */
    /* Comments for the scenario, on where the values come from. */
    const char *sessions_from, *length_from, *spread_from;
    double duration_s;          /* of a run */
    GPtrArray *sites;           /* sim_measured_site, if there are two or more; else NULL */
    guint gateways;             /* without sites; 0: unknown */
} sim_fitted_demand;

/* NULL with *error. */
sim_fitted_demand *sim_demand_fit(const sim_measurements *data, const sim_fit_request *request,
                                  sim_fit_texts *texts, GError **error);
void sim_fitted_demand_free(sim_fitted_demand *demand);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(sim_fitted_demand, sim_fitted_demand_free)
