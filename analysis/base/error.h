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
