/* See spelling.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/units/spelling.h"

#include <glib.h>
#include <string.h>

typedef struct spelling {
    sim_dimension dimension;
    const char *pattern;        /* a regular expression for the whole unit */
    const char *text;
} spelling;

/* The case of `b` matters, since `B` stands for bytes. */
#define PER_SECOND "(?i:ps| ?/ ?s(ec(ond)?)?)"
#define BITS "(b" PER_SECOND "|(?i:bits?)" PER_SECOND "?)"
#define PACKET_RATE "(?i:p|pkts?|packets?)(" PER_SECOND "| per second)"

static const spelling usual_forms[] = {
    {SIM_DIMENSION_RATE, BITS, "bit/s"},
    {SIM_DIMENSION_RATE, "[kK]" BITS, "kbit/s"},
    {SIM_DIMENSION_RATE, "[mM]" BITS, "Mbit/s"},
    {SIM_DIMENSION_RATE, "[gG]" BITS, "Gbit/s"},
    {SIM_DIMENSION_RATE, "[tT]" BITS, "Tbit/s"},
    {SIM_DIMENSION_TIME, "(?i)n(ano)?sec(ond)?s?", "ns"},
    {SIM_DIMENSION_TIME, "(?i)(u|\u00b5|micro)sec(ond)?s?", "us"},
    {SIM_DIMENSION_TIME, "(?i)m(illi)?sec(ond)?s?", "ms"},
    {SIM_DIMENSION_TIME, "(?i)sec(ond)?s?", "s"},
    {SIM_DIMENSION_TIME, "(?i)min(ute)?s?", "min"},
    {SIM_DIMENSION_TIME, "(?i)h(ou)?rs?", "h"},
    {SIM_DIMENSION_TIME, "(?i)days?", "d"},
    {SIM_DIMENSION_VOLUME, "(?i)(byte|octet)s?", "B"},
    {SIM_DIMENSION_PACKETS, "(?i)p|pkts?|packets?", "packets"},
    {SIM_DIMENSION_PACKET_RATE, PACKET_RATE, "pps"},
    {SIM_DIMENSION_PACKET_RATE, "[kK] ?" PACKET_RATE, "kpps"},
    {SIM_DIMENSION_PACKET_RATE, "([mM]|million) ?" PACKET_RATE, "Mpps"},
    {SIM_DIMENSION_PACKET_RATE, "[gG] ?" PACKET_RATE, "Gpps"},
    {SIM_DIMENSION_FREQUENCY, "Hz|(/ ?|per )s(ec(ond)?)?", "/s"},
    {SIM_DIMENSION_FREQUENCY, "(/ ?|per )min(ute)?", "/min"},
    {SIM_DIMENSION_FREQUENCY, "(/ ?|per )h(r|our)?", "/h"},
    {SIM_DIMENSION_SHARE, "(?i)per ?cent", "%"},
    {SIM_DIMENSION_LENGTH, "(?i)met(er|re)s?", "m"},
    {SIM_DIMENSION_SPEED, "kmh|kph", "km/h"},
};

static const spelling unit_doubts[] = {
    {SIM_DIMENSION_RATE, "(?i)[kmgt]", "it may mean bits or bytes per second"},
    {SIM_DIMENSION_RATE, "(?i)[kmgt]?i?(b|bytes?)" PER_SECOND,
     "`B` stands for bytes, but rates are in bits per second, and a byte has 8 bits"},
    {SIM_DIMENSION_RATE, "(?i)[kmgt]b", "it is a size, and may mean bits or bytes per second"},
    {SIM_DIMENSION_VOLUME, "(?i)[kmg]",
     "it may mean powers of 1000 (kB, MB, GB) or of 1024 (KiB, MiB, GiB)"},
    {SIM_DIMENSION_VOLUME, "KB", "it may mean 1000 B (kB) or 1024 B (KiB)"},
    {SIM_DIMENSION_VOLUME, "(?i)[kmg]?i?b(its?)?", "`b` stands for bits, but sizes are in bytes"},
    {SIM_DIMENSION_TIME, "[mM]", "it may mean minutes (min) or milliseconds (ms)"},
};

/* compiled: holds the pattern of each row from its first use until the program ends. */
static const char *find_spelling(const spelling *table, GRegex **compiled, size_t n,
                                 sim_dimension dimension, const char *text)
{
    for (size_t i = 0; i < n && g_utf8_validate(text, -1, NULL); i++) {
        if (table[i].dimension != dimension)
            continue;
        if (g_once_init_enter(&compiled[i])) {
            g_autofree char *whole = g_strdup_printf("^(%s)$", table[i].pattern);
            g_once_init_leave(&compiled[i], g_regex_new(whole, G_REGEX_DOLLAR_ENDONLY, 0, NULL));
        }
        if (g_regex_match(compiled[i], text, 0, NULL))
            return table[i].text;
    }
    return NULL;
}

const sim_unit *sim_spelling_unit(sim_dimension dimension, const char *text)
{
    static GRegex *compiled[G_N_ELEMENTS(usual_forms)];
    const sim_unit *unit = sim_unit_of_symbol(dimension, text);
    const char *symbol = unit ? NULL
        : find_spelling(usual_forms, compiled, G_N_ELEMENTS(usual_forms), dimension, text);
    return symbol ? sim_unit_of_symbol(dimension, symbol) : unit;
}

const char *sim_spelling_unit_doubt(sim_dimension dimension, const char *text)
{
    static GRegex *compiled[G_N_ELEMENTS(unit_doubts)];
    return find_spelling(unit_doubts, compiled, G_N_ELEMENTS(unit_doubts), dimension, text);
}

char *sim_spelling_comma_doubt(const char *text)
{
    for (const char *p = text; (p = strchr(p, ',')) != NULL; p++)
        if (p > text && g_ascii_isdigit(p[-1]) && g_ascii_isdigit(p[1]))
            return g_strdup_printf("`%s` is ambiguous: a comma between digits may be a decimal "
                                   "point, a thousands separator or part of a list; write a number "
                                   "without the comma, as `2.5` or `2500`; in a list, give each "
                                   "its unit", text);
    return NULL;
}

char *sim_spelling_plain(const char *text)
{
    g_autofree char *valid = g_utf8_make_valid(text, -1);
    GString *s = g_string_new(NULL);
    for (const char *p = valid; *p; p = g_utf8_next_char(p)) {
        gunichar c = g_utf8_get_char(p);
        g_string_append_unichar(s, c == 0x3bc ? 0xb5 : c > 0x7f && g_unichar_isspace(c) ? ' ' : c);
    }
    return g_string_free(s, FALSE);
}
