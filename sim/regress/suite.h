/* The quick suite, which comes with mip6sim. scenarios/quick/README.md describes it.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

#include "sim/engine/config.h"

/* The name of the subdirectory for quick baselines, and of their form. */
#define SIM_SUITE_NAME "quick"

/* Paths of the suite's scenarios with these names; names NULL: all. Names of call tests are
 * passed over. Errors are appended. */
GPtrArray *sim_suite_files(char **names, GPtrArray *errors);
/* Is this file one of the suite's scenarios? */
bool sim_suite_has(const char *file);
/* Is this scenario of the suite one of those on which policies are judged? */
bool sim_suite_is_calm(const char *file);
/* Is this file one of the suite's stress scenarios, whose results say nothing about merit? */
bool sim_suite_is_stress(const char *file);
/* May the complete baselines of an earlier release lack this scenario of the suite? */
bool sim_suite_may_be_new(const char *file);

/* The labels of all built-in policies, profiles and rules; g_ptr_array_unref. */
GPtrArray *sim_suite_built_in(void);
/* The label of a configuration's policy, without the system of agents that the scenario adds to it:
 * "fair:safe", "assign:random". g_free. */
char *sim_suite_label(const sim_config *config);

/* The directory of quick baselines within a directory of baselines. g_free. */
char *sim_suite_folder(const char *baselines);
/* The directory of the quick baselines that come with mip6sim, or NULL. g_free. */
char *sim_suite_shipped_baselines(void);
