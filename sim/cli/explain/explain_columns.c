/* See explain_columns.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/cli/explain/explain_columns.h"

#include <math.h>

#include "analysis/base/format.h"
#include "analysis/results/clock.h"
#include "sim/cli/cli.h"

void sim_put_cell(GString *out, int width, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    const bool adjoins = width > 0 && out->len > 0 && !g_ascii_isspace(out->str[out->len - 1]);
    int blanks = MAX(ABS(width) - (int)g_utf8_strlen(text, -1), adjoins ? 1 : 0);
    g_string_append_printf(out, "%*s%s%*s", width > 0 ? blanks : 0, "", text,
                           width < 0 ? blanks : 0, "");
}

void sim_put_count(GString *out, int width, int64_t n)
{
    sim_put_cell(out, width, "%s", analysis_format_count((double)n));
}

void sim_put_time(GString *out, int width, double clock_s, double s)
{
    sim_put_cell(out, width, "%s",
                 analysis_time_text(clock_s, s, s < 100 && isnan(clock_s) ? 2 : 1));
}

void sim_put_words(GString *out, int width, const char *text)
{
    g_string_append(out, "  ");
    sim_cli_add_words(out, width + 2, width + 2, text);
}
