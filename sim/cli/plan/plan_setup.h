/* Turns the scenario into the configurations that `mip6sim plan` tries.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/cli/plan/plan_tries.h"

/* All members are borrowed. */
typedef struct sim_plan_setup {
    const sim_plan_question *question;
    sim_inputs inputs;
    const char *file;
    const GPtrArray *policies;      /* of the command line, or one NULL: the scenario's own */
    const sim_plan_network *base;   /* of the scenario with its own value of the key */
    double times;                   /* traffic in this year, as a multiple of the scenario's */
    const GPtrArray *grown;         /* char *: overrides for the nodes of this year; or NULL */
    const GPtrArray *steps;         /* char *: overrides that choose the mode; or NULL */
    const GPtrArray *assumed;       /* see sim_plan_method; may be NULL */
    guint enlarged;                 /* size of the sample, where that of the search is 1; 0: the
                                     * scenario decides how many sessions are simulated */
} sim_plan_setup;

/* Like sim_plan_read, but without the checks, which take long if there are millions of nodes. NULL
 * if the scenario cannot be read. */
sim_config *sim_plan_inspect(const sim_plan_setup *setup, guint policy, const char *value);
/* The scenario of the setup's year under a policy. value: "KEY=VALUE"; may be NULL. NULL with
 * errors appended. */
sim_plan *sim_plan_read(const sim_plan_setup *setup, guint policy, const char *value,
                        GPtrArray *errors);
/* Like sim_plan_network_new. NULL with an error appended. */
sim_plan_network *sim_plan_network_of(const sim_plan *plan, GPtrArray *errors);
/* The tries of a value (sim_plan_try; freed with the array), one for each failure. dead_site, if
 * not NULL, is the only site to fail. so_far: a partial failure to extend, or NULL. NULL with
 * errors appended. */
GPtrArray *sim_plan_tries_new(const sim_plan_setup *setup, guint policy, const char *dead_site,
                              guint index, const sim_plan_failure *so_far, GPtrArray *errors);
/* The configuration of a try, with the tables that explain losses. NULL with errors appended. */
sim_plan *sim_plan_recorded(const sim_plan_setup *setup, guint policy, const sim_plan_try *t,
                            GPtrArray *errors);
