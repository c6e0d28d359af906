/* See lines.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/scenario/lines.h"

#include <stdarg.h>
#include <string.h>
#include <unistd.h>

#include "sim/engine/config.h"
#include "sim/engine/file.h"
#include "sim/scenario/bytes.h"

typedef struct line_reader {
    sim_lines *out;
    GPtrArray *errors;
    GArray *found;              /* sim_line */
    GHashTable *seen;           /* "[group]" or "[group]key" -> its first line */
    const char *group;          /* NULL before the first header */
    int line;
    bool by_default;            /* the line ends with "# default" */
} line_reader;

char *sim_lines_place(const char *file, int line)
{
    return line > 0 ? g_strdup_printf("%s:%d", file, line) : g_strdup(file);
}

bool sim_lines_error(GPtrArray *errors, int code, const char *file, int line,
                     const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    g_autofree char *place = sim_lines_place(file, line);
    g_ptr_array_add(errors, g_error_new(SIM_CONFIG_ERROR, code, "%s: %s", place, text));
    return false;
}

#define BAD(r, ...) \
    sim_lines_error((r)->errors, SIM_ERROR_BAD, (r)->out->file, (r)->line, __VA_ARGS__)

/* ---- the file's bytes ---------------------------------------------------------------- */

/* In place. Some editors and shells write UTF-16. */
static bool to_utf8(GString *text, const char *file, GPtrArray *errors)
{
    size_t mark;
    const char *encoding = sim_text_encoding(text->str, text->len, &mark);
    g_string_erase(text, 0, (gssize)mark);
    if (!encoding || strcmp(encoding, "UTF-8") == 0)
        return true;
    gsize len;
    GError *error = NULL;
    g_autofree char *utf8 = g_convert(text->str, (gssize)text->len, "UTF-8", encoding, NULL, &len,
                                      &error);
    if (!utf8) {
        sim_lines_error(errors, SIM_ERROR_BAD, file, 0, "cannot be read as %s: %s; save it as "
                        "UTF-8", encoding, error->message);
        g_error_free(error);
        return false;
    }
    g_string_truncate(text, 0);
    g_string_append_len(text, utf8, (gssize)len);
    return true;
}

static bool check_utf8(const GString *text, const char *file, GPtrArray *errors)
{
    const char *end;
    if (g_utf8_validate_len(text->str, text->len, &end))
        return true;
    if (g_str_has_prefix(text->str, "SQLite format 3"))
        return sim_lines_error(errors, SIM_ERROR_BAD, file, 1, "is a results file, not a scenario: "
                               "name the scenario's .ini file");
    int line = 1;
    for (const char *p = text->str; p < end; p++)
        line += *p == '\n';
    return sim_lines_error(errors, SIM_ERROR_BAD, file, line, "is not UTF-8 text: byte 0x%02x; "
                           "save it as UTF-8", (unsigned char)*end);
}

/* ---- structure ----------------------------------------------------------------------- */

/* Is this the first time that the file has this group or key? If not, an error is appended. */
static bool is_first(line_reader *r, const char *group, const char *key)
{
    g_autofree char *id = g_strdup_printf("[%s]%s", group, key ? key : "");
    int before = GPOINTER_TO_INT(g_hash_table_lookup(r->seen, id));
    if (before && key)
        return BAD(r, "`%s` is given twice in [%s]: first in line %d. Keep one; to run several "
                   "values, list them in [sweep]", key, group, before);
    if (before)
        return BAD(r, "[%s] is given twice: first in line %d. Merge the two", group, before);
    g_hash_table_insert(r->seen, g_steal_pointer(&id), GINT_TO_POINTER(r->line));
    return true;
}

/* Remove white space at both ends, including no-break spaces from editors and web pages. */
static char *strip_blanks(char *text)
{
    char *end = text + strlen(text), *last;
    while (g_unichar_isspace(g_utf8_get_char(text)))
        text = g_utf8_next_char(text);
    while ((last = g_utf8_find_prev_char(text, end)) && g_unichar_isspace(g_utf8_get_char(last)))
        end = last;
    *end = '\0';
    return text;
}

/* "home-agent   ha1" becomes "home-agent ha1". */
static char *fold_blanks(char *name)
{
    for (char *p = name; (p = strstr(p, "\xc2\xa0"));)
        memcpy(p, "  ", 2);
    g_strstrip(name);
    char *blank = strpbrk(name, " \t");
    if (blank) {
        char *rest = blank + strspn(blank, " \t");
        *blank = ' ';
        memmove(blank + 1, rest, strlen(rest) + 1);
    }
    return name;
}

static void read_group_header(line_reader *r, char *text)
{
    size_t len = strlen(text);
    if (text[len - 1] != ']') {
        BAD(r, "write a section as `[name]`, alone on its line");
        return;
    }
    text[len - 1] = '\0';
    char *name = fold_blanks(text + 1);
    /* Brackets may only enclose numbers in the name, as in [home-agent gw[1-4]]. */
    if (*name == '\0' || (strpbrk(name, "[]") &&
                          !g_regex_match_simple("^[\\w-]+ ([^][]|\\[[\\d.-]+\\])+$", name, 0, 0))) {
        BAD(r, "`[%s]` is not a section name: write `[traffic]` or `[traffic NAME]`", name);
        return;
    }
    r->group = g_string_chunk_insert_const(r->out->strings, name);
    if (!is_first(r, name, NULL))
        return;
    g_array_append_val(r->found, ((sim_line){.group = r->group, .line = r->line}));
}

static void set_include(line_reader *r, const char *value)
{
    if (r->out->include) {
        BAD(r, "`include` is given twice: first in line %d. Keep one, and let that file include "
            "the other", r->out->include_line);
    } else if (*value == '\0') {
        BAD(r, "`include` needs the name of a file");
    } else {
        r->out->include = g_string_chunk_insert(r->out->strings, value);
        r->out->include_line = r->line;
    }
}

static bool unescape(line_reader *r, char *value)
{
    static const struct { char letter, meaning; } escapes[] = {
        {'s', ' '}, {'t', '\t'}, {'n', '\n'}, {'r', '\r'}, {'#', '#'}, {'\\', '\\'}};
    char *to = value;
    for (const char *p = value; *p; p++) {
        size_t i = 0;
        if (*p != '\\') {
            *to++ = *p;
            continue;
        }
        while (i < G_N_ELEMENTS(escapes) && escapes[i].letter != p[1])
            i++;
        if (i == G_N_ELEMENTS(escapes))
            return BAD(r, "`%.2s` is not an escape sequence: write a backslash as `\\\\`", p);
        *to++ = escapes[i].meaning;
        p++;
    }
    *to = '\0';
    return true;
}

static void read_key_and_value(line_reader *r, char *text, char *equals)
{
    *equals = '\0';
    char *key = strip_blanks(text), *value = strip_blanks(equals + 1);
    if (*key == '\0') {
        BAD(r, "there is no key before the `=`");
    } else if (strcmp(key, "include") == 0 &&
               (!r->group || strcmp(r->group, "scenario") == 0)) {
        set_include(r, value);
    } else if (!r->group) {
        BAD(r, "`%s` precedes the first [section]: put a header such as [scenario] above it", key);
    } else if (is_first(r, r->group, key) && unescape(r, value)) {
        g_array_append_val(r->found, ((sim_line){
            .group = r->group, .key = g_string_chunk_insert_const(r->out->strings, key),
            .value = g_string_chunk_insert(r->out->strings, value), .line = r->line,
            .by_default = r->by_default}));
    }
}

/* Cut off a comment after a value. Returns the comment, or "". */
static const char *cut_comment(char *text)
{
    for (char *p = text; *p; p++)
        if (*p == '#' && p > text && (p[-1] == ' ' || p[-1] == '\t')) {
            *p = '\0';
            return p + 1;
        }
    return "";
}

/* g_free. */
static char *line_correction(const line_reader *r, const char *text)
{
    const int key_length = (int)strcspn(text, ": \t");
    const char *value = text + key_length + strspn(text + key_length, ": \t");
    if (strchr("{<", *text) || g_str_has_prefix(text, "---"))
        return g_strdup("a scenario is an INI file, as `mip6sim new FILE.ini` writes one");
    if (!g_ascii_isalpha(*text))
        return g_strdup("if it continues a value, join it to the line above");
    if (*value)
        return g_strdup_printf("write `%.*s = %s`", key_length, text, value);
    if (text[key_length] == ':' || !r->group)
        return g_strdup_printf("write a section as `[%.*s]`", key_length, text);
    return g_strdup_printf("write `%s = VALUE` or `KEY = %s` (see `mip6sim list keys %.*s`)", text,
                           text, (int)strcspn(r->group, " "), r->group);
}

static void refuse_line(line_reader *r, const char *text)
{
    g_autofree char *hint = line_correction(r, text);
    BAD(r, "`%s` is neither `key = value`, nor `[section]`, nor a # comment; %s", text, hint);
}

static void read_scenario_line(line_reader *r, char *text)
{
    text = strip_blanks(text);
    if (*text == '\0' || *text == '#')
        return;
    r->by_default = strcmp(cut_comment(text), " default") == 0;
    text = strip_blanks(text);
    char *equals = strchr(text, '=');
    if (*text == ';' || g_str_has_prefix(text, "//"))
        BAD(r, "a comment begins with #, not with %s", *text == ';' ? ";" : "//");
    else if (*text == '[')
        read_group_header(r, text);
    else if (equals)
        read_key_and_value(r, text, equals);
    else
        refuse_line(r, text);
}

static void read_text(line_reader *r, GString *text)
{
    /* A line may end in LF, CR LF or CR. */
    for (char *p = text->str; p;) {
        char *end = strpbrk(p, "\r\n");
        size_t n = end && g_str_has_prefix(end, "\r\n") ? 2 : 1;
        if (end)
            *end = '\0';
        r->line++;
        read_scenario_line(r, p);
        p = end ? end + n : NULL;
    }
}

static sim_lines *read_file_lines(const char *file, GPtrArray *errors)
{
    g_autoptr(GString) text = sim_scenario_bytes(file, errors);
    if (!text || !to_utf8(text, file, errors) || !check_utf8(text, file, errors))
        return NULL;
    sim_lines *out = g_new0(sim_lines, 1);
    out->file = g_strdup(file);
    out->strings = g_string_chunk_new(1024);
    line_reader r = {
        .out = out,
        .errors = errors,
        .found = g_array_new(FALSE, TRUE, sizeof(sim_line)),
        .seen = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL),
    };
    read_text(&r, text);
    out->n = r.found->len;
    out->line = (sim_line *)(void *)g_array_free(r.found, FALSE);
    g_hash_table_destroy(r.seen);
    return out;
}

/* A scenario may have any name. A CSV file in which nothing parses gets one hint instead of an
 * error for each of its rows. */
sim_lines *sim_lines_read(const char *file, GPtrArray *errors)
{
    const guint before = errors->len;
    sim_lines *lines = read_file_lines(file, errors);
    if (errors->len == before || (lines && (lines->n > 0 || lines->include)) ||
        !g_regex_match_simple("\\.[ct]sv(\\.gz)?$", file, G_REGEX_CASELESS | G_REGEX_RAW, 0) ||
        access(file, R_OK) != 0)
        return lines;
    sim_lines_free(lines);
    g_ptr_array_set_size(errors, (gint)before);
    sim_lines_error(errors, SIM_ERROR_BAD, file, 0, "is not a scenario. To fit one to measured "
                    "sessions or throughput: mip6sim new FILE.ini --from %s", file);
    return NULL;
}

void sim_lines_free(sim_lines *lines)
{
    if (!lines)
        return;
    g_free(lines->line);
    g_free(lines->file);
    g_string_chunk_free(lines->strings);
    g_free(lines);
}
