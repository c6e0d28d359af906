/* Which features of a scenario work with which approximation. support_table.c has the table, and
 * whatever it does not declare is not supported. tests/validation/approximations.py compares each
 * supported combination with exact runs.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/config/config.h"
#include "sim/engine/note.h"

typedef enum model_approximation {
    MODEL_FLUID,            /* `step` of [traffic] */
    MODEL_SAMPLE,           /* `scale` of [mobile-nodes] */
    MODEL_STEADY_START,     /* `steady-start` of [mobile-nodes] */
    MODEL_N_APPROXIMATIONS
} model_approximation;

/* In order of severity. An entry that the table omits is 0. */
typedef enum model_support {
    MODEL_SUPPORTED = -1,
    MODEL_UNSUPPORTED = 0,  /* it runs with a warning, and no command chooses it */
    MODEL_IGNORED,          /* it runs without the approximation, and with a warning */
    MODEL_REFUSED
} model_support;

/* Returns NULL if the approximation supports everything in the scenario, whether or not the
 * scenario uses that approximation yet. Otherwise names the features with the most severe level,
 * as in "a flash crowd (crowd of [mobile-nodes])"; free with g_free. `level` may be NULL. */
char *model_obstacle(const model_settings *settings, model_approximation approximation,
                     model_support *level);

/* Does the scenario ask for this approximation? */
bool model_is_approximated(const model_settings *settings, model_approximation approximation);
/* False with *error if the scenario asks for an approximation that refuses one of its features. */
bool model_support_check(const model_settings *settings, GError **error);
/* Appends a sim_note for each feature of the scenario that an approximation in use does not
 * support. */
void model_support_notes(const model_settings *settings, GArray *notes);

/* ---- the table ------------------------------------------------------------------------------- */

/* Does a policy send all sessions between two load reports to the same agents? */
typedef enum model_herding {
    MODEL_NO_HERDING,
    MODEL_HERDS_WITH_SITES,
    MODEL_HERDS
} model_herding;

/* When does a policy choose an agent of another site? All 0: it may do so at any time. */
typedef struct model_reach {
    const char *spill_over_key;     /* only above the load that this key of [policy] sets */
    bool is_nearest_only;           /* never, while a nearer agent can serve */
} model_reach;

typedef struct model_feature {
    const char *name;
    struct {
        model_support level;
        const char *reason;     /* may be NULL */
    } with[MODEL_N_APPROXIMATIONS];
    /* The keys that the row declares, such as "[traffic] rate model=cbr,pareto [threat] *". A key
     * with values declares only these values, and * declares all other keys of a section. NULL if
     * the feature is a combination of keys that other rows declare. */
    const char *keys;
    /* Does the scenario have the feature? If this is NULL, it has it if one of the keys differs
     * from its default, or selects a model or a policy. */
    bool (*applies)(const model_settings *settings);
    /* The rest is for the rows of policies. */
    bool evens_out;             /* it corrects random differences between the agents' loads */
    model_herding herding;      /* see model_start_is_rushed */
    model_reach reach;          /* see model_backhaul_notes */
} model_feature;

/* Static storage. */
const model_feature *model_features(size_t *n);
/* The row that declares a key, or NULL. value: of a choice or of a key that selects a model or a
 * policy; otherwise NULL. */
const model_feature *model_feature_of(const sim_group *group, const char *key, const char *value);
/* The most that any feature of the scenario herds. */
model_herding model_herding_of(const model_settings *settings);
/* What the table declares of the scenario's policy. */
bool model_policy_evens_out(const model_settings *settings);
model_reach model_reach_of(const model_settings *settings);
