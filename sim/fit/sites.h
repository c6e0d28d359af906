/* Groups series into gateways and sites. No address or user name gets into the name of a site.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/read/series.h"

typedef struct sim_measured_site {
    char *name;                 /* It is unique, and valid as the name of a section. */
    double bps;
    GArray *gateways;           /* double: the rate of each, with its directions added */
} sim_measured_site;

/* Groups the counted series that have traffic in the busy hour, and sets their `counts_as`. Returns
 * sim_measured_site, owned. */
GPtrArray *sim_sites_of_series(const sim_throughputs *all);
