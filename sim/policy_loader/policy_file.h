/* Loads policies from shared objects and programs, and adds them to the built-in ones.
 *
 * A file stays loaded until the process ends, because configurations and worker processes use its
 * code. The hash of a configuration contains the SHA-256 of the file in place of its path.
 * proto/mip6_policy.h describes what a shared object must define.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

#include "mip6_policy.h"

/* Load a policy from `path` (absolute), unless it is loaded already. folder: of the scenario that
 * names the file; NULL if the user names it. A file outside this folder is refused unless
 * sim_policy_is_known. Returns the policy's name (never freed), or NULL with *error
 * (SIM_ERROR_BAD). */
const char *sim_policy_file_load(const char *path, const char *folder, GError **error);
/* For commands that run nothing: a shared object that a scenario names is replaced by a policy
 * without keys of its own, unless sim_policy_is_known. */
void sim_policy_only_read(void);
/* The same for every shared object that is not loaded yet. */
void sim_policy_run_no_code(void);
/* Load and remember the file that the user names, and return the policy's name: "mine:tuned" for
 * "./mine.so:tuned". Other names are returned unchanged. g_free; NULL with *error. */
char *sim_policy_choice(const char *choice, GError **error);
/* Apply sim_policy_choice to each policy of a list, which may be NULL. False with *error. */
bool sim_policy_choices(char **policies, GError **error);

/* Load the files in a list of policies ("hybrid:safe", "./x.so:tuned", NULL), which may be NULL. Do
 * this before reading a scenario, which may have settings for them. Ignores errors. */
void sim_policy_files_load(char *const *policies);

/* ---- policy_known.c ------------------------------------------------------------------------- */

/* Remember that the user trusts this file, having named or run it. */
void sim_policy_remember(const char *path);
/* Remember the files that the settings in [policy] name. params: key, value, ... of a plan. */
void sim_policy_remember_all(const GPtrArray *params);
/* Is a file with this SHA-256 remembered? */
bool sim_policy_is_known(const char *contents);
/* For a scenario by somebody else, such as that of a results file. False with *error if the
 * policy's file, or one that its settings name, is not remembered. Loads nothing. */
bool sim_policy_is_trusted(const char *scenario, GError **error);

/* ---- policy_problem.c ----------------------------------------------------------------------- */

/* Returns what is wrong with a policy, such as "its state_size is 5000, and an agent has at most
 * 4096 bytes for it", or NULL. g_free. */
char *sim_policy_problem(const mip6_policy *policy);
/* Find a key that every policy has; may return NULL. */
const mip6_key *sim_policy_common_key(const char *name);
