/* The SQL of the view experiment_runs, which tables.c describes. Like latest_runs.h, it avoids
 * syntax newer than SQLite 3.31.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

/* `swept_key`: the keys that each command swept. A reused run has the points of all its sweeps.
 * Release 1.2.0 did not record a sweep's keys, so those with several values count there. */
#define EXPERIMENT_KEYS \
    "swept_key AS (SELECT request_id, key FROM request JOIN sweep_point USING (run_id)" \
    "  LEFT JOIN experiment USING (request_id) WHERE key <> 'policy.name' GROUP BY 1, 2" \
    "  HAVING ifnull(instr(char(10) || swept, char(10) || key || char(10))," \
    "   command = 'sweep' AND count(DISTINCT value) > 1))"

/* `point`: the values that a run has for these keys. */
#define EXPERIMENT_POINTS \
    "point AS (SELECT request_id, run_id, group_concat(key || ' = ' || value, ', ') AS point" \
    "  FROM (SELECT request_id, run_id, key, value FROM request JOIN sweep_point USING (run_id)" \
    "   WHERE (request_id, key) IN swept_key ORDER BY 1, 2, 3) GROUP BY 1, 2)"

/* The values of --set in the same form, each after a comma. */
#define EXPERIMENT_SETS \
    "ifnull(replace(replace(rtrim(char(10) || sets, char(10)), '=', ' = '), char(10), ', '), '')"

#define SIM_EXPERIMENT_RUNS_SQL \
    "WITH " EXPERIMENT_KEYS ", " EXPERIMENT_POINTS \
    " SELECT request_id AS experiment, command," \
    "  substr(ifnull(', ' || point, '') || " EXPERIMENT_SETS ", 3) AS settings, s.*" \
    " FROM request JOIN run_summary s USING (run_id) LEFT JOIN experiment USING (request_id)" \
    " LEFT JOIN point USING (request_id, run_id) WHERE status = 'complete'"
