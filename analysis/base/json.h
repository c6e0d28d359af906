/* Writes JSON, with commas where they are needed.
 *
 *     analysis_json_open(out, NULL, '{');
 *     analysis_json_text(out, "agent", "ha0");
 *     analysis_json_open(out, "queue", '[');
 *     analysis_json_number(out, NULL, 17);        // in an array: no name
 *     analysis_json_close(out, "]}");
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

#include "analysis/stats/stats.h"

/* Begin an object '{' or an array '['. */
void analysis_json_open(GString *out, const char *name, char bracket);
/* Like analysis_json_open, on a new line after `indent` blanks. */
void analysis_json_begin(GString *out, int indent, const char *name, char bracket);
/* End one or more objects or arrays: "}", "]}". */
void analysis_json_close(GString *out, const char *brackets);
/* Begin a new line with `indent` blanks. */
void analysis_json_line(GString *out, int indent);

/* Members of an object, or elements of an array (name NULL). `text` may hold any bytes. A text that
 * is NULL and a number that is not finite become null. */
void analysis_json_text(GString *out, const char *name, const char *text);
void analysis_json_number(GString *out, const char *name, double value);
void analysis_json_bool(GString *out, const char *name, bool value);
void analysis_json_null(GString *out, const char *name);
void analysis_json_numbers(GString *out, const char *name, const double *values, guint n);
void analysis_json_texts(GString *out, const char *name, const GPtrArray *texts);

/* A text in quotes, without a comma before it. */
void analysis_json_string(GString *out, const char *text);

/* Write an interval as [low, high]; null if it is unknown. */
void analysis_json_range(GString *out, const char *name, const analysis_interval *interval);
/* Write `interval`, multiplied by `times`, and `interval_method`: null and "none" if unknown. */
void analysis_json_interval(GString *out, const analysis_interval *interval, double times,
                            const char *method);
