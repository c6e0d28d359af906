/* See relocate.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/runs/relocate.h"

#include <glib.h>
#include <string.h>
#include <unistd.h>

#include "sim/scenario/shipped.h"

/* The absolute path of `file` in `folder` (g_free), or NULL if it cannot be read. */
static char *readable_in(const char *folder, const char *file)
{
    g_autofree char *joined = g_build_filename(folder, file, NULL);
    g_autofree char *path = g_canonicalize_filename(joined, NULL);
    return g_file_test(path, G_FILE_TEST_IS_REGULAR) && access(path, R_OK) == 0
        ? g_steal_pointer(&path) : NULL;
}

/* The relative path that leads from `folder` to `file`, such as "./../walk.movements"; g_free. */
static char *path_from_folder(const char *folder, const char *file)
{
    g_auto(GStrv) from = g_strsplit(folder, "/", -1), to = g_strsplit(file, "/", -1);
    size_t common = 0;
    while (from[common] && g_strcmp0(from[common], to[common]) == 0)
        common++;
    GString *path = g_string_new(".");
    for (size_t i = common; from[i] && *from[i]; i++)
        g_string_append(path, "/..");
    for (size_t i = common; to[i]; i++)
        g_string_append_printf(path, "/%s", to[i]);
    return g_string_free(path, FALSE);
}

static char *find_by_tail(const char *stored, const char *now)
{
    g_autofree char *parent = g_path_get_dirname(now), *current = g_get_current_dir();
    g_autofree char *shipped = sim_scenarios_folder();
    const char *const folders[] = {now, parent, current, shipped, NULL};
    char *found = NULL;
    for (const char *slash = stored; slash && !found; slash = strchr(slash + 1, '/'))
        for (size_t i = 0; folders[i] && !found; i++)
            found = readable_in(folders[i], slash + 1);
    return found;
}

char *sim_relocate(const char *stored, const char *then, const char *now)
{
    g_autofree char *relative = then ? path_from_folder(then, stored) : NULL;
    char *found = relative ? readable_in(now, relative) : NULL;
    found = found ? found : readable_in("/", stored);
    return found ? found : find_by_tail(stored, now);
}
