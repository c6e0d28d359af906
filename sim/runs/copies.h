/* Copies the files that stored runs need (parts.h). The copy of /a/x is ROOT/a/x, so that the
 * copies find each other by relative paths.
 *
 * The directory of a policy program is copied too, up to a limit. Everything else in and around it
 * is represented by a symbolic link to the original, so that ../lib still leads to the same place.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

/* Limits for the directory of each program. The help text of --parts states them. */
enum { SIM_COPY_MOST_MB = 100, SIM_COPY_MOST_FILES = 2000 };

typedef struct sim_copies sim_copies;

/* root: an empty directory. */
sim_copies *sim_copies_new(const char *root);
/* Copy a file that a configuration names, by an absolute path. */
void sim_copies_add(sim_copies *copies, const char *path);
/* Copy a policy program. sim_copies_finish copies its directory. */
void sim_copies_add_program(sim_copies *copies, const char *path);
/* Frees `copies`. notes: gets texts (g_free) that say what was copied for programs; may be NULL.
 * False with *error if any file could not be copied. */
bool sim_copies_finish(sim_copies *copies, GPtrArray *notes, GError **error);

/* Copy a single file, which stays executable or private. False with *error. */
bool sim_copy_file(const char *from, const char *to, GError **error);
