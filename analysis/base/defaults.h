/* Tells the settings of a run from their defaults. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/base/results.h"

/* The defaults of scenario keys, which only the simulator knows. */
typedef struct analysis_defaults {
    const char *code_version;   /* of the program that has these defaults */
    /* The value that a run would have recorded if its scenario had not set the key; NULL if that is
     * unknown. Free with g_free. */
    char *(*of)(analysis_results *results, int64_t run_id, const char *key);
} analysis_defaults;

void analysis_use_defaults(analysis_defaults defaults);
/* Its members are NULL until analysis_use_defaults is called. */
analysis_defaults analysis_known_defaults(void);

/* Is this the profile, rule or system that the label names, as in "assign:random+haha"? */
bool analysis_is_in_label(const char *key, const char *value, const char *label);

/* Is this the profile of a run in which it has no effect? Without redundancy, failures or threats,
 * static DHAAD and the oracle use none of the mechanisms that a profile configures. */
bool analysis_is_idle_profile(analysis_results *results, int64_t run_id, const char *key);

/* What a note on a terminal adds to the text below. */
#define ANALYSIS_DEFAULTS_ADVICE ". To report these results, state the changes with them"

/* A label such as fair:safe suggests the policy's defaults. If these runs ("1, 2") changed some,
 * returns "Changed defaults: policy.margin = 40 % (fair:safe)", without a full stop; otherwise
 * NULL. A key that varies among the runs of a policy is omitted, since labels name it. */
const char *analysis_changed_defaults_note(analysis_results *results, const char *ids);
