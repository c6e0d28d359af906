/* See output.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/output.h"

#include <errno.h>
#include <glib/gstdio.h>
#include <string.h>

#include "analysis/base/error.h"
#include "analysis/base/files.h"

#define MARK "Written by mip6sim, which replaces this file unless it is edited: "

/* The first bytes of a file tell its format, such as SVG or PDF. */
enum { KIND = 5 };

/* The comment with the hash of these contents; g_free. Programs that show a PNG ignore it. */
static char *comment_of(const char *data, gsize len)
{
    g_autofree char *hash = g_compute_checksum_for_data(G_CHECKSUM_SHA256, (const guchar *)data,
                                                        len);
    const char *begin = *data == '<' ? "<!-- " : *data == '%' ? "% " : "# ";
    return g_strdup_printf("\n%s" MARK "%s%s\n", begin, hash, *data == '<' ? " -->" : "");
}

/* Does the file end with its hash? */
static bool is_intact(const char *data, gsize len)
{
    g_autofree char *any = comment_of(data, 0);
    gsize n = strlen(any);
    if (len < n)
        return false;
    g_autofree char *expected = comment_of(data, len - n);
    return memcmp(data + len - n, expected, n) == 0;
}

/* May this file be replaced by one that begins with `text`? *keep: rename the old file first, since
 * it has the same format but no hash. An older version may have written it, or the user may have
 * drawn the figure again with gnuplot. */
static bool output_check(const char *path, const char *text, bool *keep, GError **error)
{
    g_autofree char *data = NULL;
    gsize len = 0;
    *keep = false;
    if (!g_file_test(path, G_FILE_TEST_IS_REGULAR))
        return true;
    if (!g_file_get_contents(path, &data, &len, NULL))
        return analysis_cannot(error, path, "cannot be read, so it is not replaced");
    if (len == 0 || is_intact(data, len))
        return true;
    *keep = strncmp(data, text, KIND) == 0 && !memmem(data, len, MARK, strlen(MARK));
    return *keep || analysis_bad(error, "%s: is not overwritten: mip6sim did not write it, or it "
                                 "was edited since. Remove it, or choose another name", path);
}

bool analysis_output_keep(const char *path, GError **error)
{
    g_autofree char *kept = g_strconcat(path, "~", NULL);
    for (int i = 2; g_file_test(kept, G_FILE_TEST_EXISTS); i++) {
        g_free(kept);
        kept = g_strdup_printf("%s~%d", path, i);
    }
    return g_rename(path, kept) == 0 || analysis_cannot(error, kept, g_strerror(errno));
}

bool analysis_output_allowed(const char *path, const char *text, GError **error)
{
    bool keep;
    return output_check(path, text, &keep, error);
}

bool analysis_output_begin(const char *path, const char *text, GError **error)
{
    bool keep;
    return output_check(path, text, &keep, error) && (!keep || analysis_output_keep(path, error));
}

bool analysis_output_write(const char *path, const char *text, GError **error)
{
    if (g_file_test(path, G_FILE_TEST_EXISTS) && !g_file_test(path, G_FILE_TEST_IS_REGULAR))
        return analysis_write_whole(path, text, error);
    g_autofree char *comment = comment_of(text, strlen(text));
    g_autofree char *all = g_strconcat(text, comment, NULL);
    return analysis_output_begin(path, text, error) && analysis_write_whole(path, all, error);
}

bool analysis_output_end(const char *path, GError **error)
{
    g_autofree char *data = NULL;
    gsize len = 0;
    if (!g_file_test(path, G_FILE_TEST_IS_REGULAR))
        return true;
    if (!g_file_get_contents(path, &data, &len, NULL))
        return analysis_cannot(error, path, "cannot be read");
    g_autofree char *comment = comment_of(data, len);
    FILE *f = g_fopen(path, "ae");
    bool good = f && fputs(comment, f) != EOF;
    int e = errno;
    if (f && fclose(f) != 0 && good) {
        good = false;
        e = errno;
    }
    return good || analysis_cannot(error, path, g_strerror(e));
}

static void read_kind(const char *path, char kind[KIND + 1])
{
    FILE *f = g_fopen(path, "rbe");
    memset(kind, 0, KIND + 1);
    if (f && fread(kind, 1, KIND, f) < KIND)
        *kind = '\0';
    if (f)
        fclose(f);
}

bool analysis_output_move(const char *from, const char *to, const char *const *names,
                          GError **error)
{
    g_autoptr(GArray) keep = g_array_new(FALSE, FALSE, sizeof(bool));
    bool good = true;
    for (const char *const *name = names; good && *name; name++) {
        g_autofree char *new = g_build_filename(from, *name, NULL);
        g_autofree char *old = g_build_filename(to, *name, NULL);
        char kind[KIND + 1];
        bool one;
        read_kind(new, kind);
        good = output_check(old, kind, &one, error) && analysis_output_end(new, error);
        g_array_append_val(keep, one);
    }
    for (guint i = 0; good && names[i]; i++) {
        g_autofree char *new = g_build_filename(from, names[i], NULL);
        g_autofree char *old = g_build_filename(to, names[i], NULL);
        good = !g_array_index(keep, bool, i) || analysis_output_keep(old, error);
        if (good && g_rename(new, old) != 0)
            good = analysis_cannot(error, old, g_strerror(errno));
    }
    return good;
}
