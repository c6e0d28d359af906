/* The failures that the planner tries in a network in order to find the worst.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "models/config/config.h"

/* Agents that fail together. */
typedef struct capacity_failure {
    char **agents;              /* their names; may be empty */
    char *name;                 /* "ha0, ha3", or the name of a site; "" if nothing is down */
    bool is_site;
    bool partial;               /* a step of the greedy search: further agents will be added */
} capacity_failure;

capacity_failure *capacity_failure_copy(const capacity_failure *failure);
void capacity_failure_free(capacity_failure *failure);

/* Name of an agent's site, or NULL. Borrowed. */
const char *capacity_site_of(const model_settings *settings, uint32_t agent);
/* A text that is the same for interchangeable agents: it has their site, their settings, and the
 * times at which the scenario lets them join or fail. Free with g_free. */
char *capacity_kind(const model_settings *settings, uint32_t agent);

/* The next two return capacity_failure, freed with the array. */

/* The distinct failures of n agents that include those of `so_far`, which may be NULL. If these are
 * too many to try, the partial failures with one further agent instead. The last step of that
 * greedy search also has n agents of each kind. Empty if the network has too few agents. */
GPtrArray *capacity_agent_failures(const model_settings *settings, guint n,
                                   const capacity_failure *so_far);
/* The failure of this site; site NULL: of each site. */
GPtrArray *capacity_site_failures(const model_settings *settings, const char *site);
