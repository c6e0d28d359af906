/* What the titles of throughput series say: directions, gateways and sites. No address or user name
 * leaves this file. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/cli/fit/series.h"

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
bool sim_title_is_total(const char *title);
bool sim_title_counts_sessions(const char *title);
bool sim_title_names_user(const char *title);
/* Does the text contain an IP, MAC or e-mail address, a host name or a key? */
bool sim_text_has_address(const char *text);

/* Groups the series that have samples in the busy hour. Returns sim_measured_site, owned. */
GPtrArray *sim_sites_of_series(const sim_throughputs *series, sim_series_kind kind);
