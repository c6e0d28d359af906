/* See error.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/error.h"

G_DEFINE_QUARK(analysis-error-quark, analysis_error)

bool analysis_bad(GError **error, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    g_set_error_literal(error, ANALYSIS_ERROR, ANALYSIS_ERROR_BAD, text);
    return false;
}
