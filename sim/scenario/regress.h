/* The [regress] group of a scenario says how `mip6sim regress` runs it. Without this group,
 * defaults apply.
 *
 *     [regress]
 *     policies = static-dhaad, hybrid:tuned
 *     replications = 20
 *     optional = yes
 *     scenario.duration = 2 min
 *     home-agent ha3.join = 40 s
 *
 * `regress` and `bless` run a short form of the scenario: keys with a dot override its own. A key
 * without a value cancels that of an included file. Other commands do not apply these settings.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/scenario/scenario.h"

typedef struct sim_regress {
    GPtrArray *policies;        /* char *; may be NULL */
    bool inherits_policies;     /* an included file lists them */
    int64_t replications;       /* 0: not given */
    bool optional;              /* leave the scenario out if a file that it needs is missing */
    GArray *overrides;          /* sim_override, for the short form; strings belong to the arena */
    /* Those of the overrides that apply to a user's scenario: none from a shipped file, and none of
     * a key that an including file sets. */
    GArray *own_overrides;
    GPtrArray *arena;
    sim_load *load;             /* see sim_request */
} sim_regress;

enum { SIM_REGRESS_MOST_REPLICATIONS = 1000 };

/* The result is empty if the file has no such group. Returns NULL with errors appended. */
sim_regress *sim_regress_read(const sim_request *request, GPtrArray *errors);
void sim_regress_free(sim_regress *regress);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(sim_regress, sim_regress_free)

/* Does the short form override this key, such as "scenario.duration"? */
bool sim_regress_overrides(const sim_regress *regress, const char *key);
