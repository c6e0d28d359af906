/* Selects and names the loads of links, which the queues and loads of agents do not show.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

/* SQL: a row of table `metric` has the load of a link in its busiest period. */
#define ANALYSIS_NAMES_LINK \
    "(name GLOB 'backhaul_load@*' OR name IN ('home_link_load', 'access_load'," \
    " 'correspondent_load'))"
/* SQL: the link of such a row, as a noun phrase. */
#define ANALYSIS_LINK_WORDS \
    "CASE name WHEN 'home_link_load' THEN 'the busiest port of the home link'" \
    " WHEN 'access_load' THEN 'the busiest access link'" \
    " WHEN 'correspondent_load' THEN 'the busiest link of a correspondent'" \
    " ELSE 'the backhaul of site ' || substr(name, instr(name, '@') + 1) END"
