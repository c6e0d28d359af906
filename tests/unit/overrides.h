/* Overrides for tests of the scenario reader. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <criterion/criterion.h>

#include "sim/scenario/scenario.h"

/* What `--set TEXT` gives. A text of NULL gives an empty override, which must not be used. */
static inline sim_override set_option(const char *text)
{
    g_autoptr(GPtrArray) errors = sim_errors_new();
    g_autoptr(GArray) list = sim_overrides_new();
    cr_assert(sim_overrides_parse(list, (const char *const[]){text, NULL}, errors), "%s", text);
    return text ? g_array_index(list, sim_override, 0) : (sim_override){0};
}
