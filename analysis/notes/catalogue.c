/* See catalogue.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/notes/catalogue.h"

#include <string.h>

#include "analysis/base/each.h"
#include "analysis/results/metrics.h"
#include "note_texts.h"

static const char *const severity_names[] = {"invalid", "warning", "diagnosis"};

const char *analysis_severity_name(analysis_note_severity severity)
{
    return severity_names[severity];
}

/* ---- reading ------------------------------------------------------------------------------ */

/* GKeyFile has no continuation lines, so an indented line is first joined to the line above. */
static GKeyFile *load_catalogue(void)
{
    g_auto(GStrv) parts = g_regex_split_simple("\n +", notes_ini, G_REGEX_RAW, 0);
    g_autofree char *joined = g_strjoinv(" ", parts);
    GKeyFile *file = g_key_file_new();
    g_autoptr(GError) error = NULL;
    if (!g_key_file_load_from_data(file, joined, strlen(joined), G_KEY_FILE_NONE, &error))
        g_error("the catalogue of notes is malformed: %s", error->message);
    return file;
}

static char **catalogue_list(GKeyFile *file, const char *id, const char *key, const char *separator)
{
    g_autofree char *value = g_key_file_get_value(file, id, key, NULL);
    char **list = g_strsplit(value ? value : "", separator, -1);
    for (char **item = list; *item; item++)
        g_strstrip(*item);
    return list;
}

static analysis_note_severity catalogue_severity(GKeyFile *file, const char *id)
{
    g_autofree char *name = g_key_file_get_value(file, id, "severity", NULL);
    for (size_t i = 0; i < G_N_ELEMENTS(severity_names); i++)
        if (g_strcmp0(name, severity_names[i]) == 0)
            return (analysis_note_severity)i;
    g_error("the note %s has no valid severity", id);
}

/* Returns the array of analysis_note_kind, which is never freed. */
static const GArray *note_kinds(void)
{
    static GArray *all;
    if (!g_once_init_enter(&all))
        return all;
    GArray *kinds = g_array_new(FALSE, FALSE, sizeof(analysis_note_kind));
    g_autoptr(GKeyFile) file = load_catalogue();
    g_auto(GStrv) ids = g_key_file_get_groups(file, NULL);
    for (char **id = ids; *id; id++) {
        const analysis_note_kind kind = {
            .id = g_intern_string(*id),
            .severity = catalogue_severity(file, *id),
            .text = g_key_file_get_value(file, *id, "text", NULL),
            .help = g_key_file_get_value(file, *id, "help", NULL),
            .advice = g_key_file_get_value(file, *id, "advice", NULL),
            .affects = catalogue_list(file, *id, "affects", ","),
            .older = catalogue_list(file, *id, "older", "|")};
        g_array_append_val(kinds, kind);
    }
    g_once_init_leave(&all, kinds);
    return all;
}

const analysis_note_kind *analysis_note_kind_at(size_t i)
{
    return i < note_kinds()->len ? &g_array_index(note_kinds(), analysis_note_kind, i) : NULL;
}

const analysis_note_kind *analysis_note_kind_find(const char *id)
{
    const GArray *kinds = note_kinds();
    ANALYSIS_EACH_IN(const analysis_note_kind, kind, kinds)
        if (g_strcmp0(kind->id, id) == 0)
            return kind;
    return NULL;
}

/* The longest pattern wins, so that one entry can be a special case of another. */
const analysis_note_kind *analysis_note_kind_of_older(const char *text)
{
    const analysis_note_kind *best = analysis_note_kind_find("other-note");
    size_t longest = 0;
    const GArray *kinds = note_kinds();
    ANALYSIS_EACH_IN(const analysis_note_kind, kind, kinds)
        for (char **beginning = kind->older; *beginning; beginning++) {
            g_autofree char *pattern = g_strconcat(*beginning, "*", NULL);
            if (strlen(pattern) > longest && g_pattern_match_simple(pattern, text)) {
                best = kind;
                longest = strlen(pattern);
            }
        }
    return best;
}

/* ---- affected metrics --------------------------------------------------------------------- */

bool analysis_is_metric_family(const char *word)
{
    return strcmp(word, "all") == 0 || strcmp(word, "none") == 0 ||
           analysis_families_named(word) != 0;
}

bool analysis_note_kind_affects(const analysis_note_kind *kind, const char *metric)
{
    const analysis_metric_row *row = analysis_metric_row_find(metric);
    const char *name = row->of_all ? row->of_all->name : metric;
    for (char **word = kind->affects; *word; word++)
        if (strcmp(*word, "all") == 0 || strcmp(*word, name) == 0 ||
            (row->families & analysis_families_named(*word)))
            return true;
    return false;
}
