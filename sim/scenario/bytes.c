/* See bytes.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/scenario/bytes.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "sim/engine/config.h"
#include "sim/scenario/lines.h"
#include "sim/scenario/shipped.h"

enum { MAX_BYTES = 16 << 20 };

static bool names_descriptor(const char *file)
{
    g_autofree char *folder = g_path_get_dirname(file);
    return strcmp(file, "/dev/stdin") == 0 || strcmp(folder, "/dev/fd") == 0 ||
           strcmp(folder, "/proc/self/fd") == 0;
}

bool sim_scenario_is_stream(const char *file)
{
    struct stat st;
    return names_descriptor(file) ||
           (stat(file, &st) == 0 && (S_ISFIFO(st.st_mode) || S_ISCHR(st.st_mode)));
}

char *sim_scenario_base_folder(const char *file)
{
    return names_descriptor(file) ? g_strdup(".") : g_path_get_dirname(file);
}

/* Stop after MAX_BYTES, in case somebody names /dev/zero or a trace by mistake. */
static GString *slurp(const char *file, GPtrArray *errors)
{
    FILE *in = fopen(file, "rb");
    struct stat st;
    if (!in || fstat(fileno(in), &st) != 0 || S_ISDIR(st.st_mode)) {
        int e = in ? EISDIR : errno;
        int code = e == EACCES || e == EPERM || e == EIO ? SIM_ERROR_CANNOT : SIM_ERROR_BAD;
        sim_lines_error(errors, code, file, 0, "cannot be read: %s%s", g_strerror(e),
                        e == ENOENT ? sim_scenario_hint(file, file, "scenarios") : "");
        if (in)
            fclose(in);
        return NULL;
    }
    g_autoptr(GString) text = g_string_new(NULL);
    char chunk[4096];
    size_t n;
    while (text->len <= MAX_BYTES && (n = fread(chunk, 1, sizeof chunk, in)) > 0)
        g_string_append_len(text, chunk, (gssize)n);
    int failed = ferror(in);
    fclose(in);
    if (failed) {
        sim_lines_error(errors, SIM_ERROR_CANNOT, file, 0, "cannot be read: %s", g_strerror(EIO));
        return NULL;
    }
    if (text->len > MAX_BYTES) {
        sim_lines_error(errors, SIM_ERROR_BAD, file, 0, "is larger than 16 MiB: not a scenario");
        return NULL;
    }
    return g_steal_pointer(&text);
}

GString *sim_scenario_bytes(const char *file, GPtrArray *errors)
{
    static GData *streams;      /* path -> GString */
    if (!sim_scenario_is_stream(file))
        return slurp(file, errors);
    GString *text = g_datalist_get_data(&streams, file);
    if (!text && (text = slurp(file, errors)) != NULL)
        g_datalist_set_data(&streams, file, text);
    return text ? g_string_new_len(text->str, (gssize)text->len) : NULL;
}
