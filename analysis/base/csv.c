/* See csv.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/csv.h"

#include <math.h>
#include <stdbool.h>
#include <string.h>

static bool is_formula(const char *text)
{
    char *end;
    if (!*text || !strchr("=+-@\t\r", *text))
        return false;
    g_ascii_strtod(text, &end);
    return end == text || *end != '\0';
}

void analysis_csv_text(GString *out, const char *text)
{
    const char *quote = *text == '\0' || strpbrk(text, ",\"\r\n") ? "\"" : "";
    g_string_append(out, quote);
    g_string_append(out, is_formula(text) ? "'" : "");
    for (; *text; text++) {
        if (*text == '"')
            g_string_append_c(out, '"');
        g_string_append_c(out, *text);
    }
    g_string_append(out, quote);
}

void analysis_csv_number(GString *out, double value)
{
    if (isnan(value))
        return;
    char text[G_ASCII_DTOSTR_BUF_SIZE], format[] = "%.15g";
    for (int digits = 15; digits <= 17; digits++) {
        format[3] = (char)('0' + digits % 10);
        g_ascii_formatd(text, sizeof text, format, value);
        if (g_ascii_strtod(text, NULL) >= value && g_ascii_strtod(text, NULL) <= value)
            break;
    }
    g_string_append(out, text);
}
