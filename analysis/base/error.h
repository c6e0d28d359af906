/* The errors of analysis/. SPDX-License-Identifier: GPL-3.0-or-later */

#pragma once

#include <glib.h>
#include <stdbool.h>

#define ANALYSIS_ERROR analysis_error_quark()
GQuark analysis_error_quark(void);

/* Codes of ANALYSIS_ERROR. BAD: a request or a file is wrong; CANNOT: the system does not let
 * mip6sim read or write. */
enum { ANALYSIS_ERROR_BAD = 2, ANALYSIS_ERROR_CANNOT = 3 };
/* Set an error with the code BAD. Returns false. */
bool analysis_bad(GError **error, const char *format, ...) G_GNUC_PRINTF(2, 3);

/* The first failed query of a results file is kept for the whole process. Values that are read
 * after it mean nothing, so the functions that print output, write files or start runs refuse to
 * work until the command has ended and reported it. Callers of queries need not check each one. */

/* Takes ownership of `error`. */
void analysis_keep_query_error(GError *error);
/* False with *error if a query has failed. */
bool analysis_queries_succeeded(GError **error);
/* Returns the kept error, or NULL, and forgets it. The caller frees it. */
GError *analysis_take_query_error(void);
