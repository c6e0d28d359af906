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

/* Values that are read after a failed query of a results file mean nothing, and callers do not
 * check each query. The program therefore sets a handler that ends it. Without a handler, as in
 * unit tests, the first error is kept for the whole process. */

/* The handler takes ownership of the error. */
void analysis_on_query_error(void (*handler)(GError *error));
/* Takes ownership of `error`. */
void analysis_keep_query_error(GError *error);
/* False with *error if a query has failed. */
bool analysis_queries_succeeded(GError **error);
/* Returns the kept error, or NULL, and forgets it. The caller frees it. */
GError *analysis_take_query_error(void);
