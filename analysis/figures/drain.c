/* See drain.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/figures/drain.h"

double analysis_drained_s(const analysis_agent_samples *agent, const analysis_absence *away)
{
    double end_s = away->from_s;
    if (!away->drains)
        return end_s;
    ANALYSIS_EACH_IN(const analysis_load_sample, s, agent->samples)
        if (s->t_s > away->from_s && s->t_s < away->to_s && (s->nodes > 0 || s->packets > 0))
            end_s = s->t_s;
    return end_s;
}
