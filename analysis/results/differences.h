/* Finds the keys in which the settings of two runs differ, apart from swept keys and those of
 * ANALYSIS_OF_ONE_RUN.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* All texts are interned. */
typedef struct analysis_settings {
    GPtrArray *keys, *values;   /* sorted by key */
    const char *hash;           /* of `keys` and `values` */
    const char *network;        /* the same without [policy] and [system] */
} analysis_settings;

/* The result is kept until the file is closed. */
const analysis_settings *analysis_settings_of(analysis_results *results, int64_t run_id);
/* The value of an interned key, or NULL. */
const char *analysis_settings_value(const analysis_settings *settings, const char *key);

/* A run's settings, and the interned keys in which it may differ from other runs. */
typedef struct analysis_swept_settings {
    const analysis_settings *settings;
    const GPtrArray *swept;
} analysis_swept_settings;

typedef enum analysis_key_scope {
    ANALYSIS_ALL_KEYS,
    ANALYSIS_NETWORK_KEYS       /* all except those of [policy] and [system] */
} analysis_key_scope;

/* The first keys, up to `most`, that differ although they are not swept. The keys are interned. */
GPtrArray *analysis_differing_keys(analysis_swept_settings a, analysis_swept_settings b,
                                   analysis_key_scope scope, guint most);
/* Is there such a key, if both runs have the same swept keys? */
bool analysis_settings_differ(const analysis_settings *a, const analysis_settings *b,
                              const GPtrArray *swept, analysis_key_scope scope);
/* The interned keys that differ among the runs ("1, 2, 5") of some policy, although no sweep of
 * these runs varies them. */
GPtrArray *analysis_unswept_differences(analysis_results *results, const char *ids);

/* Does a swept key vary this key? */
bool analysis_sweeps_key(analysis_swept_settings run, const char *key);
bool analysis_is_same_section(const char *key, const char *other_key);
