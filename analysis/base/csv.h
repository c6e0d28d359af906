/* Writes the fields of CSV files (RFC 4180). The caller adds commas and line ends.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>

/* An empty text is quoted, to distinguish it from a missing value. A text that a spreadsheet would
 * take for a formula gets an apostrophe in front. */
void analysis_csv_text(GString *out, const char *text);
/* Appends a decimal number that reads back as the same value, or nothing for NAN. */
void analysis_csv_number(GString *out, double value);
