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

static GError *query_error;
static void (*query_error_handler)(GError *error);

void analysis_on_query_error(void (*handler)(GError *error))
{
    query_error_handler = handler;
}

void analysis_keep_query_error(GError *error)
{
    if (query_error_handler)
        query_error_handler(error);
    else if (query_error)
        g_error_free(error);
    else
        query_error = error;
}

bool analysis_queries_succeeded(GError **error)
{
    if (query_error)
        g_propagate_error(error, g_error_copy(query_error));
    return !query_error;
}

GError *analysis_take_query_error(void)
{
    return g_steal_pointer(&query_error);
}
