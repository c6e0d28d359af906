/* Says which runs were not chosen, and why. The caller records its reasons in these types.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/results/differences.h"

/* How a setup differs from a chosen one. All texts are interned. */
typedef struct difference {
    const char *subject;        /* a key, or the header of a section that only one setup has */
    const char *value, *chosen; /* of the key; NULL if a setup lacks it, "" for a section */
    const char *id;             /* equal for differences that are alike except for `value` */
} difference;

/* What runs of one configuration, policy and code version share. */
typedef struct setup {
    const char *scenario, *policy, *code;
    const analysis_settings *settings;
    GPtrArray *swept;           /* keys that may differ within a set of runs that belong together */
    const char *why;            /* why all its runs are left out, as in `candidate`; or NULL */
    GArray *differences;        /* difference; empty unless differences are the reason in `why` */
    bool whole;                 /* has a complete run */
    bool seen, fits;            /* seen: in a set that was tried; fits: in the chosen set */
} setup;

typedef struct candidate {
    int64_t id;
    setup *of;
    bool is_program;
    const char *status, *fingerprint;
    const char *replication;    /* ANALYSIS_REPLICATION */
    /* Why the run is left out; "": users are not told; NULL: it is kept. If its setup has
     * differences, this is the id of one of them. */
    const char *why;
} candidate;

/* The setup's difference with the id of `like`, or NULL. */
static inline const difference *find_difference(const setup *s, const difference *like)
{
    ANALYSIS_EACH_IN(const difference, d, s->differences)
        if (d->id == like->id)
            return d;
    return NULL;
}

/* Such as "run 9 (interrupted)", or NULL; g_free. The runs (candidate) must be sorted by id. */
char *analysis_left_out_text(const GPtrArray *setups, const GPtrArray *runs);
