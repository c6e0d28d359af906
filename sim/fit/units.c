/* See units.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/units.h"

#include <glib.h>
#include <math.h>
#include <stdbool.h>
#include <string.h>

/* words: separated by blanks. */
static bool is_unit_word(const char *text, const char *words)
{
    const size_t len = strlen(text);
    for (size_t n; *words; words += n + (words[n] == ' '))
        if ((n = strcspn(words, " ")) == len && g_ascii_strncasecmp(words, text, n) == 0)
            return true;
    return false;
}

static double time_unit_seconds(const char *unit)
{
    static const struct { const char *words; double seconds; } units[] = {
        {"s sec secs second seconds", 1}, {"ms msec millis milliseconds", 1e-3},
        {"min mins minute minutes", 60}, {"h hr hrs hour hours", 3600}, {"d day days", 86400},
        {"us \xc2\xb5s microseconds", 1e-6}, {"ns nanoseconds", 1e-9}};
    for (size_t i = 0; i < G_N_ELEMENTS(units); i++)
        if (is_unit_word(unit, units[i].words))
            return units[i].seconds;
    return 0;
}

/* Moves *unit behind its prefix. */
static double take_unit_prefix(const char **unit)
{
    static const char *const names[] = {"kilo", "mega", "giga", "tera"};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        if (g_ascii_tolower(**unit) != names[i][0])
            continue;
        bool is_binary = g_ascii_tolower((*unit)[1]) == 'i' && g_ascii_tolower((*unit)[2]) == 'b';
        *unit += g_ascii_strncasecmp(*unit, names[i], 4) == 0 ? 4 : is_binary ? 2 : 1;
        return pow(is_binary ? 1024 : 1000, (double)i + 1);
    }
    return 1;
}

static double volume_unit_bytes(const char *unit)
{
    const char *base = unit;
    double size = take_unit_prefix(&base);
    /* "Mb" would be megabits, but "mb" is a title in lower case, such as total_mb. */
    bool is_bits = strcmp(base, "b") == 0 && (base == unit || g_ascii_isupper(*unit));
    return !is_bits && is_unit_word(base, "b byte bytes octets") ? size : 0;
}

static double rate_unit_bps(const char *unit)
{
    const char *base = unit;
    double size = take_unit_prefix(&base);
    size_t len = strlen(base);
    static const char *const per_second[] = {"/s", "/sec", "/second", "ps", "_s", "_per_s",
                                             "_per_sec", "_per_second", " per second"};
    for (size_t i = 0; i < G_N_ELEMENTS(per_second); i++) {
        size_t n = strlen(per_second[i]);
        if (n >= len || g_ascii_strcasecmp(base + len - n, per_second[i]) != 0)
            continue;
        g_autofree char *amount = g_strndup(base, len - n);
        if (is_unit_word(amount, "bit bits") || strcmp(base, "bps") == 0)
            return size;
        if (is_unit_word(amount, "byte bytes octets"))
            return 8 * size;
        /* A single letter counts only if the unit was not converted to one case. */
        if (strcmp(amount, "b") == 0 && *unit != 'm' && *unit != 'g' && *unit != 't')
            return size;
        if (strcmp(amount, "B") == 0 && g_ascii_islower(base[len - 1]))
            return 8 * size;
    }
    return is_unit_word(base, "bit") && base != unit ? size : 0;
}

double sim_unit_size(const char *unit, sim_dimension dimension)
{
    return dimension == SIM_DIMENSION_TIME ? time_unit_seconds(unit)
         : dimension == SIM_DIMENSION_VOLUME ? volume_unit_bytes(unit) : rate_unit_bps(unit);
}

double sim_unit_in_title(const char *title, sim_dimension dimension, char **rest)
{
    enum { LONGEST = 24 };
    static const char borders[] = " _-.,:()[]";
    const size_t len = strlen(title);
    /* Search from the end, so that "bytes (MB)" is in megabytes. */
    for (size_t end = len; end > 0; end--) {
        if (end < len && !strchr(borders, title[end]))
            continue;
        for (size_t start = end > LONGEST ? end - LONGEST : 0; start < end; start++) {
            if (start > 0 && !strchr(borders, title[start - 1]))
                continue;
            g_autofree char *unit = g_strndup(title + start, end - start);
            double size = sim_unit_size(unit, dimension);
            if (size > 0 && rest)
                *rest = g_strdup_printf("%.*s%s", (int)start, title, title + end);
            if (size > 0)
                return size;
        }
    }
    if (rest)
        *rest = g_strdup(title);
    return 0;
}
