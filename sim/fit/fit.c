/* The order of the fit's steps, and its texts. See fit.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/fit.h"

#include <math.h>

#include "analysis/base/format.h"
#include "sim/fit/scenario_text.h"
#include "sim/common/say.h"
#include "sim/engine/config.h"
#include "sim/units/quantity.h"

sim_fit_texts *sim_fit_texts_new(void)
{
    sim_fit_texts *texts = g_new(sim_fit_texts, 1);
    *texts = (sim_fit_texts){.scenario = g_string_new(NULL), .report = g_string_new(NULL),
                             .warnings = g_ptr_array_new_with_free_func(g_free)};
    return texts;
}

void sim_fit_texts_free(sim_fit_texts *texts)
{
    g_string_free(texts->scenario, TRUE);
    g_string_free(texts->report, TRUE);
    g_ptr_array_unref(texts->warnings);
    g_free(texts->next);
    g_free(texts);
}

void sim_fit_report(sim_fit_texts *texts, const char *label, const char *format, ...)
{
    enum { INDENT = 20 };
    va_list args;
    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    g_autofree char *clean = sim_cli_clean(text, "");
    sim_cli_add_line(texts->report, INDENT, label, clean);
}

void sim_fit_warn(sim_fit_texts *texts, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_ptr_array_add(texts->warnings, g_strdup_vprintf(format, args));
    va_end(args);
}

bool sim_fit_fail(GError **error, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    g_set_error(error, SIM_CONFIG_ERROR, SIM_ERROR_BAD, "mip6sim: %s", text);
    return false;
}

const char *sim_fit_rate_text(double bps)
{
    const double resolution = fmax(pow(10, floor(log10(bps)) - 3), 1);
    return sim_rate_text(round(bps / resolution) * resolution);
}

const char *sim_fit_time_text(double seconds)
{
    return seconds < 600 ? analysis_print("%.3g s", seconds)
         : seconds < 36000 ? analysis_print("%.0f min", seconds / 60)
                           : analysis_print("%.0f h", seconds / 3600);
}

bool sim_fit(const sim_fit_request *request, const char *path, sim_fit_texts *texts, GError **error)
{
    g_autoptr(sim_measurements) data = sim_measurements_read(request, texts, error);
    g_autoptr(sim_fitted_demand) demand = data ? sim_demand_fit(data, request, texts, error) : NULL;
    if (!demand)
        return false;
    sim_fitted_anchors anchors = sim_anchors_assume(demand, request);
    const double too_fast = sim_share_above(&demand->measured, anchors.capacity_bps);
    if (too_fast > 0.001)
        sim_fit_warn(texts, "some measured sessions are faster than an anchor of %s, and would "
                     "lose %.2g %% of all traffic with any number of anchors. The fitted scenario "
                     "may lose less: check the capacity, and the counters of very short sessions",
                     sim_fit_rate_text(anchors.capacity_bps), 100 * too_fast);
    sim_fitted_scenario_write(demand, &anchors, request, path, texts);
    g_free(anchors.counts);
    return true;
}
