/* What the titles of throughput series say: directions, gateways and sites. No address or user name
 * leaves this file. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/fit/series.h"

/* What one series measures. */
typedef enum sim_series_kind {
    SIM_SERIES_BY_TITLE,        /* titles that differ only in numbers are gateways of one site */
    SIM_SERIES_SITES,
    SIM_SERIES_GATEWAYS,
    SIM_SERIES_SESSIONS
} sim_series_kind;

typedef struct sim_measured_site {
    char *name;                 /* valid as the name of a section, and unique */
    double bps;
    GArray *gateways;           /* double: the rate of each, with its directions added */
} sim_measured_site;

bool sim_title_has_direction(const char *title);
/* Does the series measure something else than throughput, such as sessions, packets or CPU time? */
bool sim_title_is_other_quantity(const char *title);
/* 0 for a plain throughput. A series adds nothing to those of a lower rank, since it is their
 * total, their maximum or another quantity. */
int sim_title_rank(const char *title);
bool sim_title_names_user(const char *title);

/* Groups the series that have samples in the busy hour. Returns sim_measured_site, owned. */
GPtrArray *sim_sites_of_series(const sim_throughputs *series, sim_series_kind kind);
