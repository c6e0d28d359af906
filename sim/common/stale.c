/* See stale.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/common/stale.h"

#include <glob.h>
#include <math.h>
#include <string.h>
#include <sys/stat.h>

#include "analysis/base/each.h"
#include "sim/common/code_version.h"
#include "sim/common/notes.h"

/* The directory above `build`, ending with a slash; NULL if the program is elsewhere. g_free. */
static char *checkout_of_program(const char *program)
{
    static const char *const builds[] = {"/build/mip6sim", "/build/dev/mip6sim"};
    for (size_t i = 0; program && i < G_N_ELEMENTS(builds); i++)
        if (g_str_has_suffix(program, builds[i]))
            return g_strndup(program, strlen(program) - strlen(builds[i]) + 1);
    return NULL;
}

static int by_source_path(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

/* The paths of the simulation's sources, sorted as make sorts them; g_ptr_array_unref. */
static GPtrArray *simulation_sources(const char *checkout)
{
    g_autoptr(GString) literal = g_string_new(NULL);
    for (const char *c = checkout; *c; c++)
        g_string_append_printf(literal, "%s%c", strchr("*?[\\", *c) ? "\\" : "", *c);
    GPtrArray *paths = g_ptr_array_new_with_free_func(g_free);
    g_auto(GStrv) patterns = g_strsplit(sim_code_sources, " ", -1);
    for (char **pattern = patterns; *pattern; pattern++) {
        g_autofree char *whole = g_strconcat(literal->str, *pattern, NULL);
        glob_t found = {0};
        if (glob(whole, GLOB_NOSORT, NULL, &found) == 0)
            for (size_t i = 0; i < found.gl_pathc; i++)
                g_ptr_array_add(paths, g_strdup(found.gl_pathv[i]));
        globfree(&found);
    }
    g_ptr_array_sort(paths, by_source_path);
    return paths;
}

/* Returns 0 if the file cannot be examined. */
static int64_t modification_time_ns(const char *path)
{
    struct stat s;
    return stat(path, &s) == 0 ? s.st_mtim.tv_sec * INT64_C(1000000000) + s.st_mtim.tv_nsec : 0;
}

/* The source that was modified last, if that was after the program was built; otherwise NULL. */
static const char *newer_source(const GPtrArray *sources, const char *program)
{
    const char *newest = NULL;
    int64_t latest_ns = modification_time_ns(program);
    ANALYSIS_EACH(const char, path, sources) {
        const int64_t modified_ns = modification_time_ns(path);
        if (modified_ns > latest_ns) {
            latest_ns = modified_ns;
            newest = path;
        }
    }
    return newest;
}

/* Hashes the sources as the Makefile does: the name and the lines of each file that has any. */
static bool sources_match_program(const GPtrArray *sources, const char *checkout)
{
    g_autoptr(GChecksum) hash = g_checksum_new(G_CHECKSUM_SHA256);
    ANALYSIS_EACH(const char, path, sources) {
        g_autofree char *text = NULL;
        gsize length = 0;
        if (!g_file_get_contents(path, &text, &length, NULL) || length == 0)
            continue;
        g_autofree char *lines = g_strconcat(path + strlen(checkout), "\n", text,
                                             text[length - 1] == '\n' ? "" : "\n", NULL);
        g_checksum_update(hash, (const guchar *)lines, -1);
    }
    return strcmp(g_checksum_get_string(hash), sim_code_version) == 0;
}

/* A cheap test that spares most commands the hash. It uses the time of the last status change,
 * which even a restored backup renews. That of a directory shows a removed source. */
static bool untouched_since_hashed(const GPtrArray *sources, const char *checkout)
{
    g_autofree char *header = g_strconcat(checkout, "build/gen/version.h", NULL), *text = NULL;
    struct stat hashed, file, folder;
    if (stat(header, &hashed) != 0)
        return false;
    ANALYSIS_EACH(const char, path, sources) {
        g_autofree char *parent = g_path_get_dirname(path);
        if (stat(path, &file) != 0 || stat(parent, &folder) != 0 ||
            MAX(file.st_ctime, folder.st_ctime) >= MIN(hashed.st_mtime, hashed.st_ctime))
            return false;
    }
    return g_file_get_contents(header, &text, NULL, NULL) && strstr(text, sim_code_version);
}

bool sim_stale_check_is_due;

void sim_stale_warn(void)
{
    g_autofree char *program = g_file_read_link("/proc/self/exe", NULL);
    g_autofree char *checkout = sim_stale_check_is_due ? checkout_of_program(program) : NULL;
    sim_stale_check_is_due = false;
    if (!checkout)
        return;
    g_autoptr(GPtrArray) sources = simulation_sources(checkout);
    if (sources->len == 0 || untouched_since_hashed(sources, checkout) ||
        sources_match_program(sources, checkout))
        return;
    /* A restored backup differs from what was built, although it is older than the program. */
    const char *newer = newer_source(sources, program);
    sim_cli_tell_note("stale-program", newer ? newer + strlen(checkout) : "its sources", NAN);
}
