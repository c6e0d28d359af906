/* Groups runs by version: that of the program, of the scenario, and of the files that it names,
 * such as a policy's. Each series of a policy program (programs.h) is a version of its own. Seeds
 * and swept keys do not count, except for the keys of [policy].
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* SQL: keys that may differ between runs of one version. Policies are told apart by their label
 * instead of policy.name and policy.profile. */
#define ANALYSIS_OF_ONE_RUN "(key GLOB 'record.*' OR key IN ('policy.name', 'policy.profile'," \
                            " 'scenario.name', 'scenario.replications', 'scenario.seed'," \
                            " 'scenario.traffic-seed', 'scenario.decision-seed'))"

typedef struct analysis_recorded_key {
    const char *key, *value;    /* interned */
    bool of_one_run;            /* see ANALYSIS_OF_ONE_RUN */
} analysis_recorded_key;

/* Returns a borrowed array with an analysis_recorded_key for each key of the run, sorted by key. */
const GArray *analysis_recorded_keys(analysis_results *results, int64_t run_id);

/* Does a swept key, which may be a pattern, select this key? As in a scenario file, `traffic *`
 * includes the section without a name. */
bool analysis_key_matches(const char *pattern, const char *key);
/* Does the key describe what is compared ([policy] and [system]), rather than the network? */
bool analysis_is_policy_key(const char *key);
/* Does a sweep of `swept` also vary `key`? `nodes *.count` is a key of each class of nodes, and
 * [home-agent ha0] has its defaults from [home-agents]: both keys then have the same value. */
bool analysis_is_swept(const char *swept, const char *swept_value, const char *key,
                       const char *value);

typedef struct analysis_version {
    int64_t run_id;
    const char *code;       /* code version of the program */
    /* Runs of a scenario and policy have the same `build` if they used the same program and input
     * files, and the same `version` if their settings are the same, too. A policy's runs in one
     * request have one build. Both numbers are the run_id of one of these runs. */
    int64_t build;
    int64_t version;
    bool newest_build;      /* same build as the policy's newest complete run, if any */
} analysis_version;

/* The versions of these runs ("1, 4, 7"): analysis_version, in order of run_id. g_array_unref. */
GArray *analysis_versions(analysis_results *results, const char *ids);
/* Do these runs ("1, 4, 7") have a policy with several versions of its shared object or program? */
bool analysis_has_changed_policy_file(analysis_results *results, const char *ids);
/* The element of a run, or NULL. */
const analysis_version *analysis_version_of(const GArray *versions, int64_t run_id);
