/* Tells the settings of a run from their defaults. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/results.h"

/* The defaults of scenario keys, which only the simulator knows. */
typedef struct analysis_defaults {
    const char *code_version;   /* of the program that has these defaults */
    /* The value that a run would have recorded if its scenario had not set the key; NULL if that is
     * unknown. Free with g_free. */
    char *(*of)(analysis_results *results, int64_t run_id, const char *key);
    bool (*is_used)(analysis_results *results, int64_t run_id, const char *key);  /* used_keys.h */
    /* The settings of `rate` that the run's `load` amounts to, as text for a note; interned. */
    const char *(*rates)(analysis_results *results, int64_t run_id);
} analysis_defaults;

void analysis_use_defaults(analysis_defaults defaults);
/* Its members are NULL until analysis_use_defaults is called. */
analysis_defaults analysis_known_defaults(void);

/* Is this the profile, rule or system that the label names, as in "assign:random+haha"? */
bool analysis_is_in_label(const char *key, const char *value, const char *label);

/* Is this the profile of a run in which it has no effect? Without redundancy, failures or threats,
 * static DHAAD and the oracle use none of the mechanisms that a profile configures. */
bool analysis_is_idle_profile(analysis_results *results, int64_t run_id, const char *key);

/* A run that lacks a key is from a release before that key, and usually behaved as its default.
 * Returns the value if the run behaved as another one, and otherwise NULL. */
const char *analysis_earlier_value(analysis_results *results, int64_t run_id, const char *key);
