/* The SQL of the view experiment_runs, which tables.c describes. Like latest_runs.h, it avoids
 * syntax newer than SQLite 3.31.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/record/latest_runs.h"

/* `swept_key`: the keys that each command swept. A reused run has the points of all its sweeps.
 * Release 1.2.0 did not record a sweep's keys, so those with several values count there. */
#define EXPERIMENT_KEYS \
    "swept_key AS (SELECT request_id, key FROM request JOIN sweep_point USING (run_id)" \
    "  LEFT JOIN experiment USING (request_id) WHERE key <> 'policy.name' GROUP BY 1, 2" \
    "  HAVING ifnull(instr(char(10) || swept, char(10) || key || char(10))," \
    "   command = 'sweep' AND count(DISTINCT value) > 1))"

/* `point`: the values that a run has for these keys, with the paths that the command gave. */
#define EXPERIMENT_POINTS \
    "point AS (SELECT DISTINCT request_id, run_id," \
    "  group_concat(', ' || key || ' = ' || ifnull(path, value), '')" \
    VIEW_BY_KEY("request_id, run_id") " AS point FROM request JOIN sweep_point USING (run_id)" \
    "  LEFT JOIN run_input USING (run_id, key) LEFT JOIN experiment_input" \
    "  USING (request_id, key, sha256) WHERE (request_id, key) IN swept_key)"

/* The values of --set in the same form, each after a comma. */
#define EXPERIMENT_SETS \
    "ifnull(replace(replace(rtrim(char(10) || sets, char(10)), '=', ' = '), char(10), ', '), '')"

/* `member`: the runs of each experiment. A cell has one point and policy. Its runs of one
 * configuration form a variant. Both are named by their first run. `mixed`: the variants of cells
 * that have several, as those of a plan or of an earlier release may. */
#define EXPERIMENT_MEMBERS \
    "member AS (SELECT request_id, run_id, command, point," \
    "  min(run_id) OVER (PARTITION BY request_id, point, policy) AS cell," \
    "  min(run_id) OVER (PARTITION BY request_id, point, policy, run.scenario, config_sha256," \
    "   code_version, series) AS variant FROM request JOIN run USING (run_id)" \
    "  LEFT JOIN run_program USING (run_id) LEFT JOIN point USING (request_id, run_id)" \
    "  WHERE status = 'complete')," \
    " mixed AS (SELECT * FROM (SELECT request_id, cell, run_id, count(*) OVER (PARTITION BY" \
    "  request_id, cell) AS variants FROM member WHERE run_id = variant) WHERE variants > 1)"

/* Runs that differ only in these keys are alike, although their config_sha256 differs. */
#define EXPERIMENT_NEUTRAL \
    "(key GLOB 'record.*' OR key IN ('scenario.seed', 'scenario.traffic-seed'," \
    " 'scenario.decision-seed'))"

/* `fact`: what may tell variants apart. `distinction`: the facts that do. */
#define EXPERIMENT_DISTINCTIONS \
    "fact AS (SELECT mixed.*, key, value || ifnull(' ' || substr(sha256, 1, 12), '') AS value" \
    "   FROM mixed CROSS JOIN run_param USING (run_id) LEFT JOIN run_input USING (run_id, key)" \
    "   WHERE key NOT IN ('scenario.name', 'scenario.replications', 'record.pcap')" \
    "  UNION ALL SELECT mixed.*, 'scenario', scenario FROM mixed JOIN run USING (run_id)" \
    "  UNION ALL SELECT mixed.*, 'code_version', substr(code_version, 1, 12)" \
    "   FROM mixed JOIN run USING (run_id)" \
    "  UNION ALL SELECT mixed.*, 'series', series FROM mixed JOIN run_program USING (run_id))," \
    " distinction AS (SELECT DISTINCT request_id, run_id," \
    "  group_concat(', ' || key || ' = ' || value, '') FILTER (WHERE NOT " EXPERIMENT_NEUTRAL ")" \
    VIEW_BY_KEY("request_id, run_id") " AS facts," \
    "  group_concat(key || value)" VIEW_BY_KEY("request_id, run_id") " AS all_facts" \
    "  FROM (SELECT *, count(*) OVER (PARTITION BY request_id, cell, key, value) AS sharing" \
    "   FROM fact) WHERE sharing < variants)"

/* `label`: if variants agree in all facts, a file has changed whose hash was not recorded. */
#define EXPERIMENT_LABELS \
    "label AS (SELECT request_id, run_id AS variant, ifnull(facts, '') ||" \
    "  CASE count(*) OVER (PARTITION BY request_id, cell, all_facts) WHEN 1 THEN ''" \
    "  ELSE ', config_sha256 = ' || substr(config_sha256, 1, 12) END AS label" \
    "  FROM mixed JOIN run USING (run_id) LEFT JOIN distinction USING (request_id, run_id))"

#define SIM_EXPERIMENT_RUNS_SQL \
    "WITH " EXPERIMENT_KEYS ", " EXPERIMENT_POINTS ", " EXPERIMENT_MEMBERS ", " \
    EXPERIMENT_DISTINCTIONS ", " EXPERIMENT_LABELS \
    " SELECT request_id AS experiment, command," \
    "  substr(ifnull(point, '') || " EXPERIMENT_SETS " || ifnull(label, ''), 3) AS settings, s.*" \
    " FROM member JOIN run_summary s USING (run_id) LEFT JOIN experiment USING (request_id)" \
    " LEFT JOIN label USING (request_id, variant) ORDER BY run_id, request_id"
