/* Shortens the hazards among a list of notes, for the first screen and for captions. No finding is
 * dropped, and each keeps its scope. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>

/* Returns the notes with each hazard in its short form, if it has one. Hazards with the same remedy
 * become one note, in the place of the first. */
GPtrArray *analysis_short_notes(const GPtrArray *notes);

/* Returns the findings of the notes as sentences, without their remedies. g_free. */
char *analysis_short_findings(const GPtrArray *notes);
