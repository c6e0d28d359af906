/* Checks a comparison in fluid mode against packet-level runs of the same seeds.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include "analysis/compare/compare.h"

typedef struct analysis_fluid_check {
    /* The same policies and replications in both modes; owned. */
    analysis_comparison *fluid, *packets;
    int64_t scale;              /* by which their rates and buffers were divided; 1: real rates */
} analysis_fluid_check;

void analysis_fluid_check_clear(analysis_fluid_check *check);
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(analysis_fluid_check, analysis_fluid_check_clear)

/* The first policy whose verdicts are so close that the errors of fluid mode could change them; or
 * NULL. */
const char *analysis_fluid_close_policy(const analysis_comparison *c);

/* These are for a comparison that has a `check`. It passes if the packet-level runs contradict no
 * verdict, and no value is significantly outside its tolerance. */
bool analysis_fluid_check_passes(const analysis_comparison *c);
void analysis_fluid_check_text(const analysis_comparison *c, GString *out);
void analysis_fluid_check_json(const analysis_comparison *c, GString *out);
