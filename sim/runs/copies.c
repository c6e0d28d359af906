/* See copies.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/runs/copies.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "sim/common/say.h"
#include "sim/record/place.h"
#include "sim/record/record.h"

/* Paths without symbolic links are called real here. Only they are written to below the root, so
 * that nothing is ever written through a link to an original. */
struct sim_copies {
    char *root;                 /* real */
    GPtrArray *named;           /* paths of the files that configurations name */
    GPtrArray *homes;           /* real paths of the directories of programs */
    GPtrArray *around;          /* real paths of the directories above all these files */
    GError *error;              /* the first error */
};

typedef struct copy_size {
    int64_t bytes, files;
} copy_size;

/* A file or subdirectory in the directory of a program. */
typedef struct home_entry {
    const char *path;
    copy_size size;
} home_entry;

/* Those who may read the original may also write the copy, as far as the umask allows. A private
 * file thus stays private. */
static mode_t mode_of_copy(const struct stat *original)
{
    const mode_t readers = (original->st_mode & 0444) | S_IRUSR;
    return readers | readers >> 1 | (original->st_mode & 0111);
}

bool sim_copy_file(const char *from, const char *to, GError **error)
{
    struct stat st;
    int fd = open(from, O_RDONLY | O_CLOEXEC);
    if (fd < 0)
        return sim_cli_cannot(error, from, g_strerror(errno));
    bool good = fstat(fd, &st) == 0 ? sim_place_copy_file(fd, to, mode_of_copy(&st), error)
                                    : sim_cli_cannot(error, from, g_strerror(errno));
    close(fd);
    return good;
}

sim_copies *sim_copies_new(const char *root)
{
    sim_copies *c = g_new0(sim_copies, 1);
    c->root = realpath(root, NULL);
    if (!c->root)
        sim_cli_cannot(&c->error, root, g_strerror(errno));
    c->named = g_ptr_array_new_with_free_func(g_free);
    c->homes = g_ptr_array_new_with_free_func(g_free);
    c->around = g_ptr_array_new_with_free_func(g_free);
    return c;
}

/* ---- single entries ------------------------------------------------------------------------- */

static bool add_path_once(GPtrArray *paths, const char *path)
{
    bool is_new = !g_ptr_array_find_with_equal_func(paths, path, g_str_equal, NULL);
    if (is_new)
        g_ptr_array_add(paths, g_strdup(path));
    return is_new;
}

/* Where the copy of a real path belongs (g_free). NULL if it exists, or after an error. */
static char *vacant_place(const sim_copies *c, const char *path)
{
    struct stat st;
    g_autofree char *to = c->error ? NULL : g_strconcat(c->root, path, NULL);
    return to && lstat(to, &st) != 0 ? g_steal_pointer(&to) : NULL;
}

static void place_link(sim_copies *c, const char *path, const char *target)
{
    g_autofree char *to = vacant_place(c, path);
    if (to && symlink(target, to) != 0)
        sim_cli_cannot(&c->error, to, g_strerror(errno));
}

/* Copy a file, or create an empty directory. */
static void place_entry(sim_copies *c, const char *path)
{
    struct stat st;
    g_autofree char *to = vacant_place(c, path);
    if (!to)
        return;
    if (stat(path, &st) != 0 || !S_ISDIR(st.st_mode))
        sim_copy_file(path, to, &c->error);
    else if (mkdir(to, mode_of_copy(&st) | S_IRWXU) != 0)
        sim_cli_cannot(&c->error, to, g_strerror(errno));
}

/* Copy what an absolute path leads to, with the directories and symbolic links on the way. Returns
 * the real path; g_free. */
static char *place_path(sim_copies *c, const char *path)
{
    if (strcmp(path, "/") == 0)
        return g_strdup(path);
    g_autofree char *parent = g_path_get_dirname(path), *name = g_path_get_basename(path);
    g_autofree char *folder = place_path(c, parent), *entry = g_build_filename(folder, name, NULL);
    g_autofree char *real = realpath(entry, NULL);
    add_path_once(c->around, folder);
    if (!real || strcmp(real, entry) == 0) {
        place_entry(c, entry);
        return g_steal_pointer(&entry);
    }
    g_autoptr(GString) target = g_string_new(".");
    for (const char *slash = entry; (slash = strchr(slash + 1, '/')) != NULL;)
        g_string_append(target, "/..");
    place_link(c, entry, g_string_append(target, real)->str);
    return place_path(c, real);
}

void sim_copies_add(sim_copies *c, const char *path)
{
    if (add_path_once(c->named, path))
        g_free(place_path(c, path));
}

/* If the program is a symbolic link, it may look for files beside the link or beside its target. */
void sim_copies_add_program(sim_copies *c, const char *path)
{
    g_autofree char *parent = g_path_get_dirname(path), *of_link = place_path(c, parent);
    g_autofree char *real = place_path(c, path), *of_target = g_path_get_dirname(real);
    add_path_once(c->homes, of_link);
    add_path_once(c->homes, of_target);
}

/* ---- the directory of a program ------------------------------------------------------------- */

/* The paths of all entries of a directory, hidden ones included; owned. */
static GPtrArray *entries_in(const char *folder)
{
    GPtrArray *paths = g_ptr_array_new_with_free_func(g_free);
    g_autoptr(GDir) dir = g_dir_open(folder, 0, NULL);
    for (const char *name; dir && (name = g_dir_read_name(dir)) != NULL;)
        g_ptr_array_add(paths, g_build_filename(folder, name, NULL));
    return paths;
}

static bool has_results_header(const char *path)
{
    enum { APPLICATION_ID_AT = 68 };    /* in the header of an SQLite file */
    guint32 id = 0;
    int fd = g_file_test(path, G_FILE_TEST_IS_REGULAR) ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (fd < 0)
        return false;
    bool whole = pread(fd, &id, sizeof id, APPLICATION_ID_AT) == (ssize_t)sizeof id;
    close(fd);
    return whole && GUINT32_FROM_BE(id) == SIM_RECORD_APPLICATION_ID;
}

/* Is this a results file, what mip6sim keeps beside one, or the root of the copies? */
static bool is_our_output(const sim_copies *c, const char *path)
{
    static const char *const endings[] = {"", ".parts", ".parts.new", ".shards"};
    for (size_t i = 0; i < G_N_ELEMENTS(endings); i++) {
        if (!g_str_has_suffix(path, endings[i]))
            continue;
        g_autofree char *results = g_strndup(path, strlen(path) - strlen(endings[i]));
        if (has_results_header(results))
            return true;
    }
    return g_strcmp0(path, c->root) == 0;
}

/* Only readable files and directories are copied. Sets *st. */
static bool is_copyable(const sim_copies *c, const char *path, struct stat *st)
{
    return lstat(path, st) == 0 && (S_ISREG(st->st_mode) || S_ISDIR(st->st_mode)) &&
           access(path, R_OK) == 0 && !is_our_output(c, path);
}

static bool is_within_limits(copy_size size)
{
    return size.bytes <= (int64_t)SIM_COPY_MOST_MB * 1000000 && size.files <= SIM_COPY_MOST_FILES;
}

/* Add the size of what copy_tree would copy. Stops above the limits. */
static void measure_tree(const sim_copies *c, const char *path, copy_size *size)
{
    struct stat st;
    if (!is_copyable(c, path, &st))
        return;
    if (S_ISREG(st.st_mode)) {
        size->bytes += st.st_size;
        size->files++;
        return;
    }
    g_autoptr(GPtrArray) paths = entries_in(path);
    for (guint i = 0; i < paths->len && is_within_limits(*size); i++)
        measure_tree(c, paths->pdata[i], size);
}

static void copy_tree(sim_copies *c, const char *path)
{
    struct stat st;
    if (!is_copyable(c, path, &st)) {
        g_autofree char *target = g_file_read_link(path, NULL);
        place_link(c, path, target ? target : path);
        return;
    }
    place_entry(c, path);
    g_autoptr(GPtrArray) paths = entries_in(path);
    ANALYSIS_EACH(const char, inner, paths)
        copy_tree(c, inner);
}

/* The larger of the fractions of the two limits. */
static double share_of_limits(copy_size size)
{
    return MAX((double)size.bytes / 1e6 / SIM_COPY_MOST_MB,
               (double)size.files / SIM_COPY_MOST_FILES);
}

static int by_share_of_limits(const void *a, const void *b)
{
    const home_entry *x = a, *y = b;
    double first = share_of_limits(x->size), second = share_of_limits(y->size);
    return first < second ? -1 : first > second ? 1 : strcmp(x->path, y->path);
}

/* "a, b, c and 4 more". */
static void append_some_names(GString *text, const GPtrArray *names)
{
    enum { MOST = 8 };
    for (guint i = 0; i < MIN(names->len, MOST); i++)
        g_string_append_printf(text, "%s%s", i > 0 ? ", " : "", (const char *)names->pdata[i]);
    if (names->len > MOST)
        g_string_append_printf(text, " and %u more", names->len - MOST);
}

/* Copy the entries of a program's directory, the smallest first. Returns a note; g_free. */
static char *copy_home(sim_copies *c, const char *home)
{
    g_autoptr(GPtrArray) paths = entries_in(home), left = g_ptr_array_new();
    g_autoptr(GArray) entries = g_array_new(FALSE, FALSE, sizeof(home_entry));
    ANALYSIS_EACH(const char, path, paths) {
        home_entry entry = {.path = path};
        measure_tree(c, path, &entry.size);
        g_array_append_val(entries, entry);
    }
    g_array_sort(entries, by_share_of_limits);
    copy_size copied = {0};
    for (guint i = 0; i < entries->len; i++) {
        const home_entry *entry = &g_array_index(entries, home_entry, i);
        copy_size with = {copied.bytes + entry->size.bytes, copied.files + entry->size.files};
        if (is_within_limits(with)) {
            copy_tree(c, entry->path);
            copied = with;
        } else if (!g_ptr_array_find_with_equal_func(c->named, entry->path, g_str_equal, NULL)) {
            g_ptr_array_add(left, strrchr(entry->path, '/') + 1);
        }
    }
    GString *note = g_string_new(NULL);
    g_string_printf(note, "copied the policy program's directory %s (%" G_GINT64_FORMAT " file%s, "
                    "%" G_GINT64_FORMAT " kB)", home, copied.files, copied.files == 1 ? "" : "s",
                    (copied.bytes + 999) / 1000);
    if (left->len > 0)
        g_string_append_printf(note, ", except for what exceeds the limit of %d MB and %d files: ",
                               SIM_COPY_MOST_MB, SIM_COPY_MOST_FILES);
    append_some_names(note, left);
    return g_string_free(note, FALSE);
}

static void copy_homes(sim_copies *c, GPtrArray *notes)
{
    ANALYSIS_EACH(const char, home, c->homes)
        g_ptr_array_add(notes, copy_home(c, home));
    ANALYSIS_EACH(const char, folder, c->around) {
        g_autoptr(GPtrArray) paths = entries_in(folder);
        ANALYSIS_EACH(const char, path, paths)
            place_link(c, path, path);
    }
    if (c->named->len > 0) {
        GString *note = g_string_new("copied the files that settings name: ");
        append_some_names(note, c->named);
        g_ptr_array_add(notes, g_string_free(note, FALSE));
    }
    g_ptr_array_add(notes, g_strdup("the program reads all other files in place, as they are when "
                                    "a part runs: the machines must share them"));
}

bool sim_copies_finish(sim_copies *c, GPtrArray *notes, GError **error)
{
    g_autoptr(GPtrArray) unread = g_ptr_array_new_with_free_func(g_free);
    if (c->homes->len > 0)
        copy_homes(c, notes ? notes : unread);
    bool good = !c->error;
    if (!good)
        g_propagate_error(error, c->error);
    g_ptr_array_unref(c->named);
    g_ptr_array_unref(c->homes);
    g_ptr_array_unref(c->around);
    free(c->root);
    g_free(c);
    return good;
}
