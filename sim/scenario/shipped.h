/* Finds the scenarios that come with mip6sim, by name. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

/* Folder of these scenarios, or NULL. Free with g_free. */
char *sim_scenarios_folder(void);
/* Is there a file at this path? It takes precedence over a shipped scenario of that name; a folder
 * does not. */
bool sim_scenario_is_here(const char *path);
/* The file at this path, or else the one with .ini appended; NULL: neither. Free with g_free. */
char *sim_scenario_at(const char *path);
/* Paths of the scenarios in a folder and its subfolders, sorted. The folder may be NULL. */
GPtrArray *sim_scenarios_in(const char *folder);
/* Path of a scenario in a folder, by a name such as `quickstart` or `anchors/upf`. subfolders: find
 * anchors/upf.ini as `upf`, too. NULL if there is none. Free with g_free. */
char *sim_scenario_in(const char *folder, const char *name, bool subfolders);
/* The path of `quickstart` or `scenarios/quickstart.ini`, or NULL. Free with g_free. */
char *sim_scenario_shipped(const char *name);
/* Does this file come with mip6sim? A copy of such a file does not. */
bool sim_scenario_is_shipped(const char *file);
/* A hint for a scenario `name` that is not at `path`: "; did you mean `upf`?" if one beside that
 * path, in the folder `own` (may be NULL) or among those of mip6sim has a similar name; otherwise
 * the command that lists the latter. */
const char *sim_scenario_hint(const char *name, const char *path, const char *own);
