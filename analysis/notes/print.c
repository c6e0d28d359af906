/* See print.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/notes/print.h"

#include <sys/stat.h>
#include <unistd.h>

#include "analysis/base/format.h"

enum { MOST_WARNINGS = 3 };

/* The set of announced notes, by their announcement_key; or NULL. */
static GHashTable *announced;

static gpointer announcement_key(const analysis_note *note)
{
    return (gpointer)analysis_print("%s %s", note->kind->id, note->subject ? note->subject : "");
}

static bool was_announced(const analysis_note *note)
{
    return announced && g_hash_table_contains(announced, announcement_key(note));
}

void analysis_notes_forget_announced(void)
{
    g_clear_pointer(&announced, g_hash_table_unref);
}

/* Within a severity, notes stand in the order of the catalogue, which is one array. */
static int by_severity_and_kind(const void *a, const void *b)
{
    const analysis_note_kind *x = (*(analysis_note *const *)a)->kind;
    const analysis_note_kind *y = (*(analysis_note *const *)b)->kind;
    return x->severity != y->severity ? (int)x->severity - (int)y->severity : (x > y) - (x < y);
}

/* Returns the notes that a display shows, in order, and adds the other warnings to `counted`. */
static GPtrArray *shown_notes(const GPtrArray *notes, bool details, GPtrArray *counted)
{
    g_autoptr(GPtrArray) sorted = g_ptr_array_new();
    ANALYSIS_EACH(analysis_note, note, notes)
        g_ptr_array_add(sorted, note);
    g_ptr_array_sort(sorted, by_severity_and_kind);
    GPtrArray *shown = g_ptr_array_new();
    guint warnings = 0;
    ANALYSIS_EACH(analysis_note, note, sorted) {
        if (details || note->kind->severity == ANALYSIS_NOTE_INVALID)
            g_ptr_array_add(shown, note);
        else if (note->kind->severity == ANALYSIS_NOTE_WARNING)
            g_ptr_array_add(++warnings <= MOST_WARNINGS ? shown : counted, note);
    }
    return shown;
}

/* The identifiers let the reader look the warnings up, also where a command has no --details. */
static const char *count_of_warnings(const GPtrArray *counted)
{
    g_autoptr(GHashTable) named = g_hash_table_new(NULL, NULL);
    g_autoptr(GString) line = g_string_new(NULL);
    g_string_printf(line, "%u more warning%s:", counted->len, counted->len == 1 ? "" : "s");
    ANALYSIS_EACH(const analysis_note, note, counted)
        if (g_hash_table_add(named, (gpointer)note->kind))
            g_string_append_printf(line, " [%s]", note->kind->id);
    return g_intern_string(line->str);
}

GPtrArray *analysis_notes_messages(const GPtrArray *notes, bool details)
{
    GPtrArray *messages = g_ptr_array_new();
    g_autoptr(GPtrArray) counted = g_ptr_array_new();
    g_autoptr(GPtrArray) shown = shown_notes(notes, details, counted);
    ANALYSIS_EACH(const analysis_note, note, shown)
        g_ptr_array_add(messages, (gpointer)analysis_note_message(note));
    if (counted->len > 0)
        g_ptr_array_add(messages, (gpointer)count_of_warnings(counted));
    return messages;
}

static void append_messages(const GPtrArray *notes, bool details, int file, GString *out)
{
    const int columns = analysis_terminal_columns(file);
    g_autoptr(GPtrArray) messages = analysis_notes_messages(notes, details);
    ANALYSIS_EACH(const char, message, messages)
        analysis_format_wrap_to(out, columns > 0 ? columns : G_MAXINT, message);
}

/* Does the reader of standard output also see standard error? */
static bool are_outputs_merged(void)
{
    struct stat out, err;
    return fstat(STDOUT_FILENO, &out) == 0 && fstat(STDERR_FILENO, &err) == 0 &&
           out.st_dev == err.st_dev && out.st_ino == err.st_ino;
}

void analysis_notes_print(const GPtrArray *notes, bool details, GString *out)
{
    g_autoptr(GPtrArray) news = g_ptr_array_new();
    ANALYSIS_EACH(analysis_note, note, notes)
        if (note->kind->severity == ANALYSIS_NOTE_INVALID || !was_announced(note) ||
            !are_outputs_merged())
            g_ptr_array_add(news, note);
    append_messages(news, details, STDOUT_FILENO, out);
}

void analysis_notes_announce(const GPtrArray *notes, bool details, GString *out)
{
    g_autoptr(GPtrArray) news = g_ptr_array_new();
    ANALYSIS_EACH(analysis_note, note, notes)
        if (!was_announced(note))
            g_ptr_array_add(news, note);
    append_messages(news, details, STDERR_FILENO, out);
    if (!announced)
        announced = g_hash_table_new(NULL, NULL);
    g_autoptr(GPtrArray) counted = g_ptr_array_new();
    g_autoptr(GPtrArray) shown = shown_notes(news, details, counted);
    ANALYSIS_EACH(const analysis_note, note, shown)
        g_hash_table_add(announced, announcement_key(note));
}

void analysis_notes_caption(const GPtrArray *notes, bool warnings, GString *caption)
{
    g_autoptr(GPtrArray) counted = g_ptr_array_new();
    g_autoptr(GPtrArray) shown = shown_notes(notes, false, counted);
    ANALYSIS_EACH(const analysis_note, note, shown)
        if (warnings || note->kind->severity == ANALYSIS_NOTE_INVALID)
            analysis_append_note(caption, analysis_note_finding(note));
}
