/* See repair.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/scenario/repair.h"

#include <string.h>

#include "sim/scenario/value.h"

bool sim_value_is_readable(const sim_key *key, const char *value)
{
    g_autofree char *problem = NULL;
    g_autofree char *normal = sim_value_normalise(key, value, ".", &problem);
    return normal != NULL;
}

/* The value without the syntax of C++ or OMNeT++. g_free. */
static char *without_foreign_syntax(const char *value)
{
    static const char *const repairs[][2] = {
        {"\\s*(//|;|#).*$", ""},
        {"^\\w*(Value|DataRate|Time)\\s*\\((.*)\\)$", "\\2"},
        {"^\\w*(Value|DataRate|Time)\\s*\\((.*)\\)$", "\\2"},     /* such calls may be nested */
        {"^\"(.*)\"$", "\\1"},
        {"^Seconds\\s*\\((.*)\\)$", "\\1 s"},
        {"^MilliSeconds\\s*\\((.*)\\)$", "\\1 ms"},
        {"^MicroSeconds\\s*\\((.*)\\)$", "\\1 us"},
        {"^Minutes\\s*\\((.*)\\)$", "\\1 min"},
        {"^Hours\\s*\\((.*)\\)$", "\\1 h"},
        {"^(\\d+)\\.0*$", "\\1"},
        /* A decimal comma. Values such as `5,10` and `50,75` are more likely to be lists. */
        {"^(?|(\\d+),(\\d)|(0),(\\d+))(?![\\d,])", "\\1.\\2"},
        {"^=\\s*", ""},
        {"^(-1|(?i)inf|infinite|infinity|none|no limit)$", "unlimited"},
    };
    char *text = g_strdup(value);
    for (size_t i = 0; i < G_N_ELEMENTS(repairs) && text; i++) {
        g_autoptr(GRegex) regex = g_regex_new(repairs[i][0], G_REGEX_RAW, 0, NULL);
        g_autofree char *before = text;
        text = g_regex_replace(regex, before, -1, 0, repairs[i][1], 0, NULL);
    }
    return text;
}

static bool is_time_key(const sim_key *key)
{
    return key->kind == SIM_KEY_TIME || key->kind == SIM_KEY_MOMENT || key->kind == SIM_KEY_TIMES;
}

/* The unit that a bare number probably has. A fraction is in the base unit, as in ns-3, and so is a
 * large number; any other is in the unit of the key's default. */
static const char *likely_unit(const sim_key *key, double number)
{
    const char *usual = key->def ? strchr(sim_value_default(key), ' ') : NULL;
    if (is_time_key(key))
        return number >= 1 && g_strcmp0(usual, " ms") == 0 ? "ms" : "s";
    switch (key->kind) {
    case SIM_KEY_RATE: return number >= 10000 ? "bit/s" : NULL;
    case SIM_KEY_BYTES: return "B";
    case SIM_KEY_PACKETS: return "packets";
    case SIM_KEY_PPS: return "pps";
    case SIM_KEY_PER_S: return "/s";
    case SIM_KEY_SHARE: return "%";
    case SIM_KEY_LENGTH: return "m";
    case SIM_KEY_SPEED: return g_strcmp0(usual, " km/h") == 0 ? "km/h" : "m/s";
    default: return NULL;
    }
}

/* For a bare number, or a count or rate such as `10k`; otherwise NULL. g_free. */
static char *with_likely_unit(const sim_key *key, const char *text)
{
    char *end;
    double number = g_ascii_strtod(text, &end);
    if (!g_ascii_isdigit(*text) && *text != '.')
        return NULL;
    if (key->kind == SIM_KEY_INT && *end && strchr("kKM", *end) && end[1] == '\0')
        return g_strdup_printf("%.12g", number * (*end == 'M' ? 1e6 : 1e3));
    if (key->kind == SIM_KEY_RATE && *end && strchr("kMG", *end) && end[1] == '\0')
        return g_strdup_printf("%.12g %cbit/s", number, *end);
    const char *unit = *end == '\0' ? likely_unit(key, number) : NULL;
    if (key->kind == SIM_KEY_SHARE && (number < 1 || (number < 2 && strchr(text, '.'))))
        number *= 100;
    return unit ? g_strdup_printf("%.12g %s", number, unit) : NULL;
}

/* For a time of several parts, as `1h30m`, `1 min 30 s` or `00:05:00`; otherwise NULL. g_free. */
static char *as_one_time(const char *text)
{
    static const char *const forms[] = {
        "^(?:(\\d+) ?h ?)?(?:(\\d+) ?m(?:in)? ?)?(?:(\\d+) ?s)?$", "^(\\d+):(\\d\\d):(\\d\\d)$"};
    for (size_t i = 0; i < G_N_ELEMENTS(forms); i++) {
        g_autoptr(GRegex) regex = g_regex_new(forms[i], G_REGEX_RAW, 0, NULL);
        g_autoptr(GMatchInfo) match = NULL;
        if (!*text || !g_regex_match(regex, text, 0, &match))
            continue;
        double seconds = 0;
        for (int part = 1; part <= 3; part++) {
            g_autofree char *digits = g_match_info_fetch(match, part);
            seconds = 60 * seconds + (digits ? g_ascii_strtod(digits, NULL) : 0);
        }
        return g_strdup_printf("%.12g s", seconds);
    }
    return NULL;
}

const char *sim_value_repair(const sim_key *key, const char *value)
{
    g_autofree char *plain = key ? without_foreign_syntax(value) : NULL;
    if (!plain || !*plain)
        return NULL;
    if (sim_value_is_readable(key, plain))
        return g_intern_string(plain);
    /* The point of a fraction such as `1.0` matters here, so the value is tried as typed. */
    g_autofree char *text = with_likely_unit(key, value);
    if (!text && is_time_key(key))
        text = as_one_time(plain);
    return text && sim_value_is_readable(key, text) ? g_intern_string(text) : NULL;
}
