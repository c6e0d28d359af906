/* Reads delimited text (RFC 4180, and the dialects of spreadsheets and SQL clients) row by row.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>
#include <stdint.h>

typedef struct sim_delimited sim_delimited;

typedef struct sim_row {
    int64_t line;               /* on which the row begins */
    guint n;                    /* cells, without empty ones at the end */
    char **cells;               /* unquoted and trimmed; valid until the next row is read */
} sim_row;

/* Opens a file, plain or gzip, in any encoding that traces may have. "-" is standard input. */
sim_delimited *sim_delimited_open(const char *path, GError **error);
void sim_delimited_close(sim_delimited *text);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(sim_delimited, sim_delimited_close)

/* Goes to the first row. With ' ' as the separator, any number of blanks separates two cells. */
bool sim_delimited_restart(sim_delimited *text, char separator, GError **error);
/* False with *error if the file is recognisably no table, but JSON, XML or key=value pairs. */
bool sim_delimited_check_format(sim_delimited *text, GError **error);
/* The next row that is neither empty nor a ruled line. NULL at the end, or with *error. */
const sim_row *sim_delimited_next(sim_delimited *text, GError **error);
/* Sets *error to "FILE:LINE: text", or without the line if that is 0. Returns false. */
bool sim_delimited_fail(const sim_delimited *text, int64_t line, GError **error,
                        const char *format, ...) G_GNUC_PRINTF(4, 5);

/* The empty string if the row has no such cell. */
static inline const char *sim_row_text(const sim_row *row, int column)
{
    return column >= 0 && (guint)column < row->n ? row->cells[column] : "";
}
