/* See hazards.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/hazards.h"

#include "analysis/base/bottlenecks.h"

GPtrArray *analysis_recorded_hazards(analysis_results *r, const char *ids)
{
    /* A sweep may reuse a run that was made outside it, whose point then has no name. Points are
     * named but never counted, since the runs of a policy that lacks the swept key belong to all
     * points. */
    return analysis_texts(r,
        "WITH used AS MATERIALIZED (SELECT run_id, policy, substr(" ANALYSIS_POINT ", 3) AS point"
        "  FROM run WHERE run_id IN (%s)),"
        " noted AS MATERIALIZED (SELECT text, policy, point FROM " ANALYSIS_UNIFIED_NOTES
        "  JOIN used USING (run_id) WHERE " ANALYSIS_IS_HAZARD "),"
        " places AS (SELECT text, count(*) AS points, group_concat(point, '; ') AS names,"
        "  min(point) = '' AS is_unnamed"
        "  FROM (SELECT DISTINCT text, point FROM noted) GROUP BY text),"
        " whole AS (SELECT count(DISTINCT point) AS points FROM used),"
        " sizes AS (SELECT policy, count(*) AS runs FROM used GROUP BY policy),"
        " shares AS (SELECT text, group_concat(policy, ', ') AS names, hit, runs"
        "  FROM (SELECT text, policy, count(*) AS hit FROM noted GROUP BY 1, 2)"
        "  JOIN sizes USING (policy) GROUP BY text, hit, runs ORDER BY hit DESC, names),"
        " policies AS (SELECT text, min(hit = runs) AS is_always,"
        "  group_concat(names, ', ') AS names,"
        "  group_concat(printf('%%d of %%d runs under %%s', hit, runs, names), ' and ') AS counts"
        "  FROM shares GROUP BY text)"
        " SELECT iif(is_always, 'under ' || p.names, 'in ' || counts ||"
        "   iif(places.points = whole.points OR is_unnamed OR places.points > %d, '',"
        "    ' (only at ' || places.names || ')'))"
        "  || ', ' || text"
        " FROM policies p JOIN places USING (text), whole ORDER BY text", ids, ids,
        ANALYSIS_MOST_NAMED_POINTS);
}

GPtrArray *analysis_hazard_notes(analysis_results *r, const char *ids)
{
    GPtrArray *notes = analysis_recorded_hazards(r, ids);
    g_ptr_array_extend_and_steal(notes, analysis_bottleneck_notes(r, ids));
    return notes;
}
