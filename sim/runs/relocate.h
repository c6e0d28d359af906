/* Finds the input files of a stored run after its project was moved or copied.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

/* Returns the present path of the file that a run has recorded as `stored` (g_free), or NULL.
 * `then` and `now` are the directories of the results file when the run was stored (NULL: unknown)
 * and at present. All paths are absolute. The first readable file in these places is taken:
 *
 * 1. The same place relative to the results file, so that a copy does not depend on its original.
 *    This place is skipped if only the stored path has the contents `sha256` (NULL: unknown).
 * 2. The stored path, for a file outside the project, or results that were moved alone.
 * 3. The longest tail of the stored path in `now`, its parent, the current directory or the shipped
 *    scenarios. */
char *sim_relocate(const char *stored, const char *sha256, const char *then, const char *now);
