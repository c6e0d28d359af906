/* See texts.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/read/texts.h"

#include <math.h>

#include "analysis/base/format.h"
#include "sim/common/say.h"
#include "sim/engine/config.h"
#include "sim/units/quantity.h"

/* These control characters enclose the two versions of a private phrase. */
enum { BOTH_VERSIONS = '\x01', PRIVATE_VERSION = '\x02', PUBLIC_VERSION = '\x03' };

sim_fit_texts *sim_fit_texts_new(void)
{
    sim_fit_texts *texts = g_new(sim_fit_texts, 1);
    *texts = (sim_fit_texts){.rows = g_array_new(FALSE, FALSE, sizeof(sim_fit_row)),
                             .report = g_string_new(NULL),
                             .warnings = g_ptr_array_new_with_free_func(g_free),
                             .public_warnings = g_ptr_array_new_with_free_func(g_free)};
    return texts;
}

void sim_fit_texts_free(sim_fit_texts *texts)
{
    g_array_unref(texts->rows);
    g_string_free(texts->report, TRUE);
    g_ptr_array_unref(texts->warnings);
    g_ptr_array_unref(texts->public_warnings);
    g_free(texts);
}

const char *sim_fit_private(const char *text, const char *substitute)
{
    g_autofree char *clean = sim_cli_clean(text, "");
    return analysis_print("%c%s%c%s%c", PRIVATE_VERSION, clean, PUBLIC_VERSION, substitute,
                          BOTH_VERSIONS);
}

static char *version_of_text(const char *text, char version)
{
    GString *out = g_string_new(NULL);
    for (char current = BOTH_VERSIONS; *text; text++)
        if (*text >= BOTH_VERSIONS && *text <= PUBLIC_VERSION)
            current = *text;
        else if (current == BOTH_VERSIONS || current == version)
            g_string_append_c(out, *text);
    return g_string_free(out, FALSE);
}

void sim_fit_report(sim_fit_texts *texts, const char *label, const char *format, ...)
{
    enum { INDENT = 20 };
    va_list args;
    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    g_autofree char *public = version_of_text(text, PUBLIC_VERSION);
    g_autofree char *clean = sim_cli_clean(public, "");
    sim_cli_add_line(texts->report, INDENT, label, clean);
}

void sim_fit_warn(sim_fit_texts *texts, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *text = g_strdup_vprintf(format, args);
    va_end(args);
    g_ptr_array_add(texts->warnings, version_of_text(text, PRIVATE_VERSION));
    g_ptr_array_add(texts->public_warnings, version_of_text(text, PUBLIC_VERSION));
}

bool sim_fit_fail(GError **error, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    g_autofree char *both = g_strdup_vprintf(format, args);
    va_end(args);
    g_autofree char *text = version_of_text(both, PRIVATE_VERSION);
    g_set_error(error, SIM_CONFIG_ERROR, SIM_ERROR_BAD, "mip6sim: %s", text);
    return false;
}

/* The middle of a long title is cut, since series often differ only at the end. */
const char *sim_fit_title_text(const char *title, int most)
{
    g_autofree char *valid = g_utf8_make_valid(title, -1);
    g_autofree char *clean = sim_cli_clean(valid, "");
    const glong length = g_utf8_strlen(clean, -1), half = (most - 3) / 2;
    if (length <= most)
        return g_intern_string(clean);
    g_autofree char *head = g_utf8_substring(clean, 0, most - 3 - half);
    return analysis_print("%s...%s", head, g_utf8_offset_to_pointer(clean, length - half));
}

const char *sim_fit_rate_text(double bps)
{
    const double resolution = bps < 1e4 ? 1 : pow(10, floor(log10(bps)) - 3);
    return sim_rate_text(round(bps / resolution) * resolution);
}

const char *sim_fit_time_text(double seconds)
{
    return seconds < 600 ? analysis_print("%.3g s", seconds)
         : seconds < 36000 ? analysis_print("%.0f min", seconds / 60)
                           : analysis_print("%.0f h", seconds / 3600);
}
