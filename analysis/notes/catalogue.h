/* The catalogue of notes, which is compiled from the .ini files of this directory. README.md
 * describes their format. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

/* In the order in which notes are printed. */
typedef enum analysis_note_severity {
    ANALYSIS_NOTE_INVALID,      /* these are not the numbers that the user asked for */
    ANALYSIS_NOTE_WARNING,      /* an artefact of the set-up probably changes a number */
    ANALYSIS_NOTE_DIAGNOSIS     /* true behaviour of the simulated network */
} analysis_note_severity;

/* A section of the catalogue. It is never freed. */
typedef struct analysis_note_kind {
    const char *id;
    analysis_note_severity severity;
    const char *text, *help;
    const char *advice;         /* may be NULL for a diagnosis */
    char **affects, **older;    /* both end with NULL */
} analysis_note_kind;

/* Returns entry i, or NULL past the last. */
const analysis_note_kind *analysis_note_kind_at(size_t i);
/* Returns NULL if no entry has this identifier. */
const analysis_note_kind *analysis_note_kind_find(const char *id);
/* Recognises a text that an earlier release stored without an identifier. Never returns NULL. */
const analysis_note_kind *analysis_note_kind_of_older(const char *text);

/* Returns "invalid", "warning" or "diagnosis". */
const char *analysis_severity_name(analysis_note_severity severity);
/* Is this word of `affects` the name of a family of metrics? */
bool analysis_is_metric_family(const char *word);
/* Does a note of this kind affect the metric, which may be that of a class? */
bool analysis_note_kind_affects(const analysis_note_kind *kind, const char *metric);
