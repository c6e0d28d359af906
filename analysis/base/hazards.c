/* See hazards.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/hazards.h"

#include "analysis/base/bottlenecks.h"

/* SQL: begins a query with table `used`, which has the runs %s. */
#define WITH_USED \
    "WITH used AS MATERIALIZED (SELECT run_id, policy, substr(" ANALYSIS_POINT ", 3) AS point" \
    " FROM run WHERE run_id IN (%s))"

/* SQL: table `scope`, with the words that say which of the `used` runs have each text of table
 * `noted`. Up to %d points of a sweep are named. A sweep may reuse a run that was made outside it,
 * whose point then has no name. Points are never counted, since the runs of a policy that lacks the
 * swept key belong to all points. */
#define SCOPES \
    " places AS (SELECT text, count(*) AS points, group_concat(point, '; ') AS names," \
    "  min(point) = '' AS is_unnamed" \
    "  FROM (SELECT DISTINCT text, point FROM noted) GROUP BY text)," \
    " whole AS (SELECT count(DISTINCT point) AS points FROM used)," \
    " sizes AS (SELECT policy, count(*) AS runs FROM used GROUP BY policy)," \
    " shares AS (SELECT text, group_concat(policy, ', ') AS names, hit, runs," \
    "  iif(count(*) > 1, 'each of ', '') AS each_of" \
    "  FROM (SELECT text, policy, count(*) AS hit FROM noted GROUP BY 1, 2)" \
    "  JOIN sizes USING (policy) GROUP BY text, hit, runs ORDER BY hit DESC, names)," \
    " policies AS (SELECT text, min(hit = runs) AS is_always," \
    "  group_concat(names, ', ') AS names," \
    "  group_concat(printf('%%d of %%d runs under %%s', hit, runs, each_of || names), ' and ')" \
    "  AS counts FROM shares GROUP BY text)," \
    " scope AS (SELECT text, iif(is_always, 'under ' || p.names, 'in ' || counts ||" \
    "   iif(places.points = whole.points OR is_unnamed OR places.points > %d, ''," \
    "    ' (only at ' || places.names || ')')) AS words" \
    "  FROM policies p JOIN places USING (text), whole)"

enum { MOST_NAMED_POINTS = 3 };

GPtrArray *analysis_recorded_hazards(analysis_results *r, const char *ids)
{
    return analysis_texts(r,
        WITH_USED ", noted AS MATERIALIZED (SELECT text, policy, point FROM " ANALYSIS_UNIFIED_NOTES
        "  JOIN used USING (run_id) WHERE " ANALYSIS_IS_HAZARD ")," SCOPES
        " SELECT words || ', ' || text FROM scope ORDER BY text", ids, ids, MOST_NAMED_POINTS);
}

char *analysis_scope_of_runs(analysis_results *r, const char *ids, const char *some_ids)
{
    return analysis_text(r,
        WITH_USED ", noted AS MATERIALIZED (SELECT '' AS text, policy, point FROM used"
        "  WHERE run_id IN (%s))," SCOPES
        " SELECT words FROM scope WHERE (SELECT count(*) FROM noted) < (SELECT count(*) FROM used)",
        ids, some_ids, MOST_NAMED_POINTS);
}

GPtrArray *analysis_hazard_notes(analysis_results *r, const char *ids)
{
    GPtrArray *notes = analysis_recorded_hazards(r, ids);
    g_ptr_array_extend_and_steal(notes, analysis_bottleneck_notes(r, ids));
    return notes;
}
