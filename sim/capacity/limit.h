/* Decides what limits an answer: which resource runs out first, or why no value is enough.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/tries.h"

typedef enum capacity_resource {
    CAPACITY_NO_RESOURCE,       /* everything is unlimited, or none of the others decides */
    CAPACITY_BITS,
    CAPACITY_PACKETS,
    CAPACITY_SESSIONS,
    CAPACITY_LINK
} capacity_resource;

typedef struct capacity_use {
    capacity_resource resource;
    double load;
    const char *link_section;   /* for CAPACITY_LINK: "site", "access" ...; static */
    const char *site;           /* for the link of a site; borrowed from the capacity_try */
} capacity_use;

/* The resource with the highest utilisation in the runs of a try. */
capacity_use capacity_tightest(const capacity_try *t);
/* The resource that decides a search, with its utilisation at the limit. It is CAPACITY_NO_RESOURCE
 * if the value beyond the limit fails although it has as much room. */
capacity_use capacity_deciding_resource(const capacity_question *question,
                                        const capacity_policy *policy);
/* The try that an answer describes: at the limit, the failure that loads the deciding resource
 * most; without a limit, the one that loads an agent most with the nearest value. */
const capacity_try *capacity_quoted(const capacity_question *question,
                                    const capacity_policy *policy);
/* Does a try fail although its agents have room in all, because the policy loads them unevenly? */
bool capacity_is_due_to_policy(const capacity_policy *policy, const capacity_try *t);
/* Offered load of all agents in service at the policy's limit; NAN if there is none. */
double capacity_limit_load(const capacity_question *question, const capacity_policy *policy);
