/* See fit.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/fit.h"

void sim_fit_result_free(sim_fit_result *fit)
{
    g_clear_pointer(&fit->demand, sim_fitted_demand_free);
    g_free(fit->anchors.counts);
    sim_fit_texts_free(fit->texts);
    g_free(fit);
}

static void report_fitted_anchors(const sim_fit_result *fit, const sim_fit_request *request)
{
    const sim_fitted_anchors *anchors = &fit->anchors;
    const char *capacity = sim_fit_rate_text(anchors->capacity_bps);
    const double too_fast = sim_share_above(&fit->demand->measured, anchors->capacity_bps);
    if (too_fast > 0.001)
        sim_fit_warn(fit->texts, "some measured sessions are faster than an anchor of %s, and "
                     "would lose %.2g %% of all traffic with any number of anchors. The fitted "
                     "scenario may lose less: check the capacity, and the counters of very short "
                     "sessions", capacity, 100 * too_fast);
    sim_fit_report(fit->texts, "anchors", "%u (%s) of %s (%s)", anchors->all, anchors->count_from,
                   capacity, request->capacity_bps > 0 ? anchors->capacity_from
                                                       : "ASSUMED; set it with --capacity");
}

sim_fit_result *sim_fit(const sim_fit_request *request, GError **error)
{
    g_autoptr(sim_fit_result) fit = g_new0(sim_fit_result, 1);
    fit->texts = sim_fit_texts_new();
    g_autoptr(sim_measurements) data = sim_measurements_read(request, fit->texts, error);
    fit->demand = data ? sim_demand_fit(data, request, fit->texts, error) : NULL;
    if (!fit->demand)
        return NULL;
    fit->anchors = sim_anchors_assume(fit->demand, request);
    report_fitted_anchors(fit, request);
    return g_steal_pointer(&fit);
}
