/* See probes.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/probes.h"

#include "analysis/base/format.h"

const char *analysis_probe_note(analysis_results *r, const char *ids)
{
    const bool partial = analysis_any(r,
        "WITH probe AS (SELECT run_id, substr(key, 1, length(key) - length('probe')) AS section"
        "  FROM run_param WHERE run_id IN (SELECT run_id FROM failure WHERE run_id IN (%s))"
        "  AND key GLOB 'traffic*.probe' AND value = 'on')"
        " SELECT 1 FROM probe GROUP BY run_id HAVING min(EXISTS (SELECT 1 FROM run_param p"
        "  WHERE p.run_id = probe.run_id AND (key = section || 'nodes' AND value <> '100 %%'"
        "  OR key IN (section || 'class', section || 'site') AND value <> '')))", ids);
    return partial ? "Outages and nodes hit by failures are counted only for nodes with probe "
                     "traffic" : NULL;
}

const char *analysis_outage_resolution_note(analysis_results *r, const char *ids)
{
    /* The resolution is coarse if it exceeds a fifth of the mean outage, and 20 ms. */
    const double gap_s = analysis_number(r,
        "SELECT max(gap_s) FROM (SELECT"
        "  avg(value) FILTER (WHERE name = 'failure_outage_gap') AS gap_s,"
        "  avg(value) FILTER (WHERE name = 'failure_outage_mean' AND value > 0) AS mean_s"
        "  FROM metric JOIN run USING (run_id) WHERE run_id IN (%s)"
        "  AND name IN ('failure_outage_gap', 'failure_outage_mean') GROUP BY policy)"
        " WHERE gap_s > max(coalesce(mean_s, 0), 0.1) / 5", ids);
    return gap_s > 0 ? analysis_print("Outages are detected only through packet loss, so they may "
                                      "be about %s longer than shown",
                                      analysis_format_seconds(gap_s)) : NULL;
}
