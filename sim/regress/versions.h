/* Shell commands that run the old and the new version of a policy, for `regress` and `diff` to
 * suggest. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>

/* In a suggested command, this word stands for a program that only the user can name. */
#define SIM_OLD_BUILD "OLD_BUILD"

typedef struct sim_versions {
    const char *scenario;
    const char *policy;         /* as in --policy */
    char **options;             /* further words for `mip6sim run` */
    const char *out[2];         /* results files of the old and the new version; may be equal */
} sim_versions;

/* Append the commands, each on an indented line. The old version of a built-in policy is that of
 * SIM_OLD_BUILD, and that of a file is the one of the last commit. */
void sim_versions_commands(const sim_versions *versions, GString *out);
/* The call of `make compare-edit` (g_free); NULL outside a git checkout or for a shared object. */
char *sim_compare_edit_command(const char *scenario, const char *policy);

/* The end of a path that lies below the working directory; otherwise the whole path. */
const char *sim_path_from_here(const char *path);
