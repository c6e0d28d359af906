/* The overrides that make a failure happen: as a planned outage, or as a crash.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "sim/capacity/failures.h"
#include "sim/scenario/override.h"

/* Appends the overrides for a planned outage: the agents are down for the whole run. */
void capacity_take_down(const model_settings *settings, const capacity_failure *failure,
                        GArray *overrides);
/* Appends overrides that cancel the failures which the scenario itself gives these agents. */
void capacity_cancel_own_failures(const model_settings *settings, const capacity_failure *failure,
                                  GArray *overrides);

/* The times of a run with a crash. The network settles until at_ns, the agents crash, and their
 * nodes get recovery_ns to register again. Then the part of the scenario that follows its warm-up
 * takes place, with all its events delayed, and is measured. */
typedef struct capacity_crash {
    int64_t at_ns, recovery_ns, measured_ns;
    int64_t longest_recovery_ns;        /* more than the protocol's timers can explain */
    int64_t step_ns;                    /* the longest step of fluid mode, or 0 */
    int64_t detection_ns;               /* mobile-nodes.failure-detection */
    bool has_redundancy;
    bool has_events;                    /* a schedule, a trace or the like changes the network */
} capacity_crash;

/* Appends the overrides for a crash. The settings include those of capacity_cancel_own_failures.
 * The time for recovery follows from the protocol's timers, but is at least recovery_ns. */
capacity_crash capacity_add_crash(const model_settings *settings, const capacity_failure *failure,
                                  int64_t recovery_ns, GArray *overrides);
/* Appends an override of a time, with the unit that a person would use. */
void capacity_set_time(GArray *overrides, const char *section, const char *name, const char *key,
                       int64_t ns);
