/* The SQL of the view latest_runs, which tables.c describes. It avoids syntax newer than SQLite
 * 3.31, because an older program cannot read a file with a view that it cannot parse.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

/* Orders group_concat by `key`, which SQLite guarantees only in a window. */
#define VIEW_BY_KEY(partition) \
    " OVER (PARTITION BY " partition " ORDER BY key" \
    " ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING)"

/* Orders runs by when they were last requested, as the reading commands do (ANALYSIS_RECENCY). */
#define LATEST_RECENCY \
    "ifnull((SELECT max((request_id << 32) + position) FROM request q" \
    " WHERE q.run_id = run.run_id), (1 << 62) + run.run_id)"

/* `done`: the complete runs of each scenario's latest code version, with their seeds. */
#define LATEST_DONE \
    "version AS (SELECT scenario, code_version, max(" LATEST_RECENCY ") FROM run" \
    "  WHERE status = 'complete' GROUP BY scenario)," \
    " done AS (SELECT run_id, scenario, policy, config_sha256, replication, series," \
    "  policy_sha256, " LATEST_RECENCY " AS recency," \
    "  seed || ifnull((SELECT group_concat(' ' || value, '')" VIEW_BY_KEY("p.run_id") \
    "   FROM run_param p WHERE p.run_id = run.run_id" \
    "   AND key IN ('scenario.decision-seed', 'scenario.traffic-seed')), '') AS seeds" \
    "  FROM run JOIN version USING (scenario, code_version)" \
    "  LEFT JOIN run_program USING (run_id) LEFT JOIN run_policy USING (run_id)" \
    "  WHERE status = 'complete')"

/* `param`: the keys of one run of each configuration, except those that name or repeat it. A key
 * of [policy] or [system] is compared only among the runs of its policy, which is its scope.
 * A trace that has several paths is given by the last one. */
#define LATEST_PARAM \
    "config AS (SELECT scenario, policy, config_sha256, min(run_id) AS run_id FROM done" \
    "  GROUP BY 1, 2, 3)," \
    " param AS (SELECT run_id, scenario, key, ifnull((SELECT path FROM experiment_input e" \
    "   WHERE e.key = i.key AND e.sha256 = i.sha256 ORDER BY is_swept DESC, request_id DESC)," \
    "   value) AS value, CASE WHEN key GLOB 'policy.*'" \
    "   OR key GLOB 'system.*' THEN policy ELSE '' END AS scope" \
    "  FROM config JOIN run_param USING (run_id) LEFT JOIN run_input i USING (run_id, key)" \
    "  WHERE key NOT GLOB 'record.*'" \
    "  AND key NOT IN ('policy.name', 'policy.profile', 'scenario.name', 'scenario.seed'," \
    "   'scenario.replications', 'scenario.traffic-seed', 'scenario.decision-seed'))"

/* `described`: for each configuration, its keys that differ from another's or that another lacks,
 * and its [record] keys. */
#define LATEST_DESCRIBED \
    "size AS (SELECT scenario, '' AS scope, count(*) AS configs FROM config GROUP BY 1" \
    "  UNION ALL SELECT scenario, policy, count(*) FROM config GROUP BY 1, 2)," \
    " varied AS (SELECT scenario, scope, key FROM (SELECT scenario, scope, key, count(*) AS n," \
    "   min(value) <> max(value) AS differs FROM param GROUP BY 1, 2, 3)" \
    "  JOIN size USING (scenario, scope) WHERE differs OR n < configs)," \
    " listed AS (SELECT DISTINCT run_id, group_concat(key || ' = ' || value, ', ')" \
    VIEW_BY_KEY("run_id") " AS settings FROM param WHERE (scenario, scope, key) IN varied)," \
    " described AS (SELECT scenario, policy, config_sha256, ifnull(settings, '') AS settings," \
    "  (SELECT group_concat(key || value)" VIEW_BY_KEY("p.run_id") \
    "   FROM run_param p WHERE p.run_id = config.run_id" \
    "   AND key GLOB 'record.*' AND key <> 'record.pcap') AS recording" \
    "  FROM config LEFT JOIN listed USING (run_id))"

/* `kept`: runs of the last requested series, policy file and input files. If two runs have the same
 * keys and seeds but different hashes, a file has changed. Of repeated runs, the newest counts. */
#define LATEST_KEPT \
    "ranked AS (SELECT *, first_value(ifnull(series, policy_sha256)) OVER" \
    "   (PARTITION BY scenario, policy, settings ORDER BY recency DESC) AS newest_policy," \
    "  first_value(config_sha256) OVER (PARTITION BY scenario, policy, settings, seeds, recording" \
    "   ORDER BY recency DESC) AS newest_files" \
    "  FROM done JOIN described USING (scenario, policy, config_sha256))," \
    " kept AS (SELECT run_id, settings, max(recency) FROM ranked" \
    "  WHERE ifnull(series, policy_sha256) IS newest_policy AND config_sha256 = newest_files" \
    "  GROUP BY scenario, policy, settings, seeds, replication)"

#define SIM_LATEST_RUNS_SQL \
    "WITH " LATEST_DONE ", " LATEST_PARAM ", " LATEST_DESCRIBED ", " LATEST_KEPT \
    " SELECT settings, s.* FROM run_summary s JOIN kept USING (run_id)"
