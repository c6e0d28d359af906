/* See anchors.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/anchors.h"

#include <math.h>

static const double assumed_load = 0.8;
enum { USUAL_ANCHORS = 4, MOST_ANCHORS = 1000 };

/* The steps are small, so that the load stays high enough for policies to differ. */
static double round_capacity_up(double bps)
{
    static const double steps[] = {1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 8, 10};
    const double decade = pow(10, floor(log10(fmax(bps, 1e4))));
    size_t i = 0;
    while (i + 1 < G_N_ELEMENTS(steps) && steps[i] * decade < bps)
        i++;
    return fmin(steps[i] * decade, 1e13);
}

static double demand_at_site(const sim_fitted_demand *demand, guint site)
{
    return demand->sites ? ((const sim_measured_site *)demand->sites->pdata[site])->bps
                         : demand->bps;
}

/* Returns 0 if neither the user nor the measurements give the number. */
static guint known_anchors_at(const sim_fitted_demand *demand, const sim_fit_request *request,
                              guint site)
{
    if (request->agents > 0 || !demand->sites)
        return request->agents > 0 ? (guint)request->agents : demand->gateways;
    const guint n = ((const sim_measured_site *)demand->sites->pdata[site])->gateways->len;
    return n > 1 ? n : 0;
}

/* Each site can carry its own demand, and each anchor the heaviest session. */
static double assumed_capacity(const sim_fitted_demand *demand, const sim_fit_request *request,
                               guint n_sites)
{
    sim_rate_histogram rates;
    const double n = demand->sessions * (1 + demand->duration_s / demand->length_s);
    sim_spread_rates(demand->spread, n + 6 * sqrt(n) + 12, demand->bps / demand->sessions, &rates);
    double bps = rates.highest_bps;
    for (guint i = 0; i < n_sites; i++) {
        const guint known = known_anchors_at(demand, request, i);
        bps = fmax(bps, demand_at_site(demand, i) / (known > 0 ? known : USUAL_ANCHORS));
    }
    return round_capacity_up(bps / assumed_load);
}

sim_fitted_anchors sim_anchors_assume(const sim_fitted_demand *demand,
                                      const sim_fit_request *request)
{
    const guint n_sites = demand->sites ? demand->sites->len : 1;
    const bool is_given = request->capacity_bps > 0;
    sim_fitted_anchors anchors = {
        .capacity_bps = is_given ? request->capacity_bps
                                 : assumed_capacity(demand, request, n_sites),
        .capacity_from = is_given ? "given by --capacity" : "ASSUMED: take it from the data sheet",
        .counts = g_new(guint, n_sites),
        .count_from = request->agents > 0 ? "given by --agents" : "as in the measurements"};
    for (guint i = 0; i < n_sites; i++) {
        const double enough = ceil(demand_at_site(demand, i) / assumed_load / anchors.capacity_bps);
        anchors.counts[i] = known_anchors_at(demand, request, i);
        if (anchors.counts[i] == 0) {
            anchors.counts[i] = (guint)CLAMP(enough, 2, MOST_ANCHORS);
            anchors.count_from = "ASSUMED: enough for a load of 80 %";
        }
        anchors.all += anchors.counts[i];
    }
    return anchors;
}
