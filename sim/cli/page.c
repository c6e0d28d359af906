/* HTML files that commands write. See cli.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include <errno.h>
#include <string.h>

#include "analysis/base/output.h"
#include "sim/cli/cli.h"

char *sim_page_name(const char *db, const char *ending)
{
    size_t stem = strlen(db) - (g_str_has_suffix(db, ".db") ? strlen(".db") : 0);
    return g_strdup_printf("%.*s%s", (int)stem, db, ending);
}

int sim_page_check(const char *path)
{
    GError *error = NULL;
    return analysis_output_allowed(path, "<!DOCTYPE html>", &error)
        ? SIM_EXIT_DONE : sim_cli_failure(NULL, error);
}

int sim_page_write(const char *path, const char *html, bool quiet)
{
    g_autofree char *folder = g_path_get_dirname(path);
    GError *error = NULL;
    if (g_mkdir_with_parents(folder, 0777) != 0)
        return sim_cli_fail(SIM_EXIT_CANNOT, "%s: cannot create its directory: %s", path,
                            g_strerror(errno));
    if (!analysis_output_write(path, html, &error))
        return sim_cli_failure(NULL, error);
    if (g_regex_match_simple("\\.(pdf|png|svg|gif|mp4|md|tex|docx|csv|json)$", path,
                             G_REGEX_CASELESS | G_REGEX_RAW, 0))
        sim_cli_say("warning", 0, "%s is an HTML page, despite its name: give it the ending .html. "
                    "A browser can print it as PDF", path);
    g_autofree char *line = g_strdup_printf("%s\n", path);
    return quiet ? SIM_EXIT_DONE : sim_cli_print(line);
}
