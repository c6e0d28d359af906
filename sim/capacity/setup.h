/* Turns the scenario into the configurations that the planner tries.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

/* All members are borrowed. */
typedef struct capacity_setup {
    const capacity_question *question;
    sim_inputs inputs;
    const char *file;
    const GPtrArray *policies;      /* of the command line, or one NULL: the scenario's own */
    const capacity_network *base;   /* of the scenario with its own value of the key */
    double times;                   /* traffic in this year, as a multiple of the scenario's */
    const GArray *grown;            /* overrides for the nodes of this year; or NULL */
    const GArray *steps;            /* overrides that choose the mode; or NULL */
    const GArray *assumed;          /* see capacity_method; may be NULL */
    bool crashes;                   /* failures are crashes, not planned outages */
    guint enlarged;                 /* size of the sample, where that of the search is 1; 0: the
                                     * scenario decides how many sessions are simulated */
} capacity_setup;

/* Lets the setup describe a later year of the scenario `own`. Returns the overrides of that year,
 * which must outlive the use of the setup. */
GArray *capacity_enter_year(capacity_setup *setup, const sim_config *own, guint year);
/* The number of nodes in the setup's year. NAN with errors appended. */
double capacity_count_nodes(const capacity_setup *setup, GPtrArray *errors);

/* Like capacity_read, but without the checks, which take long if there are millions of nodes. NULL
 * if the scenario cannot be read. */
sim_config *capacity_inspect(const capacity_setup *setup, guint policy, const sim_override *value);
/* The scenario of the setup's year under a policy. value: of the varied key; may be NULL. NULL with
 * errors appended. */
sim_plan *capacity_read(const capacity_setup *setup, guint policy, const sim_override *value,
                        GPtrArray *errors);
/* Like capacity_network_new. NULL with an error appended. */
capacity_network *capacity_network_of(const sim_plan *plan, GPtrArray *errors);
/* The tries of a value (capacity_try; freed with the array), one for each failure. search: the one
 * that they are for, or NULL. so_far: a partial failure to extend, or NULL. Returns NULL with
 * errors appended. */
GPtrArray *capacity_tries_new(const capacity_setup *setup, guint policy,
                              const capacity_policy *search, guint index,
                              const capacity_failure *so_far, GPtrArray *errors);
/* The configuration of a try, but with this duration. NULL with errors appended. */
sim_plan *capacity_prolonged(const capacity_setup *setup, guint policy, const capacity_try *t,
                             int64_t duration_ns, GPtrArray *errors);
/* The configuration of a try, with the tables that explain losses. NULL with errors appended. */
sim_plan *capacity_recorded(const capacity_setup *setup, guint policy, const capacity_try *t,
                            GPtrArray *errors);
