/* See spelling.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/scenario/spelling.h"

#include <string.h>

typedef struct spelling {
    sim_key_kind kind;
    const char *pattern;        /* a regular expression for the whole unit */
    const char *text;
} spelling;

/* The case of `b` matters, since `B` stands for bytes. */
#define PER_SECOND "(?i:ps| ?/ ?s(ec(ond)?)?)"
#define BITS "(b" PER_SECOND "|(?i:bits?)" PER_SECOND "?)"
#define PACKET_RATE "(?i:p|pkts?|packets?)(" PER_SECOND "| per second)"

static const spelling usual_forms[] = {
    {SIM_KEY_RATE, BITS, "bit/s"}, {SIM_KEY_RATE, "[kK]" BITS, "kbit/s"},
    {SIM_KEY_RATE, "[mM]" BITS, "Mbit/s"}, {SIM_KEY_RATE, "[gG]" BITS, "Gbit/s"},
    {SIM_KEY_RATE, "[tT]" BITS, "Tbit/s"},
    {SIM_KEY_TIME, "(?i)n(ano)?sec(ond)?s?", "ns"},
    {SIM_KEY_TIME, "(?i)(u|\u00b5|micro)sec(ond)?s?", "us"},
    {SIM_KEY_TIME, "(?i)m(illi)?sec(ond)?s?", "ms"}, {SIM_KEY_TIME, "(?i)sec(ond)?s?", "s"},
    {SIM_KEY_TIME, "(?i)min(ute)?s?", "min"}, {SIM_KEY_TIME, "(?i)h(ou)?rs?", "h"},
    {SIM_KEY_TIME, "(?i)days?", "d"},
    {SIM_KEY_BYTES, "(?i)(byte|octet)s?", "B"},
    {SIM_KEY_PACKETS, "(?i)p|pkts?|packets?", "packets"},
    {SIM_KEY_PPS, PACKET_RATE, "pps"}, {SIM_KEY_PPS, "[kK] ?" PACKET_RATE, "kpps"},
    {SIM_KEY_PPS, "([mM]|million) ?" PACKET_RATE, "Mpps"},
    {SIM_KEY_PPS, "[gG] ?" PACKET_RATE, "Gpps"},
    {SIM_KEY_PER_S, "Hz|(/ ?|per )s(ec(ond)?)?", "/s"},
    {SIM_KEY_PER_S, "(/ ?|per )min(ute)?", "/min"}, {SIM_KEY_PER_S, "(/ ?|per )h(r|our)?", "/h"},
    {SIM_KEY_SHARE, "(?i)per ?cent", "%"},
    {SIM_KEY_LENGTH, "(?i)met(er|re)s?", "m"},
    {SIM_KEY_SPEED, "kmh|kph", "km/h"},
};

static const spelling unit_doubts[] = {
    {SIM_KEY_RATE, "(?i)[kmgt]", "it may mean bits or bytes per second"},
    {SIM_KEY_RATE, "(?i)[kmgt]?i?(b|bytes?)" PER_SECOND,
     "`B` stands for bytes, but rates are in bits per second, and a byte has 8 bits"},
    {SIM_KEY_RATE, "(?i)[kmgt]b", "it is a size, and may mean bits or bytes per second"},
    {SIM_KEY_BYTES, "(?i)[kmg]", "it may mean powers of 1000 (kB, MB, GB) or of 1024 (KiB, MiB, "
     "GiB)"},
    {SIM_KEY_BYTES, "KB", "it may mean 1000 B (kB) or 1024 B (KiB)"},
    {SIM_KEY_BYTES, "(?i)[kmg]?i?b(its?)?", "`b` stands for bits, but sizes are in bytes"},
    {SIM_KEY_TIME, "[mM]", "it may mean minutes (min) or milliseconds (ms)"},
};

static const char *find_spelling(const spelling *table, size_t n, sim_key_kind kind,
                                 const char *unit)
{
    kind = kind == SIM_KEY_MOMENT || kind == SIM_KEY_TIMES ? SIM_KEY_TIME : kind;
    for (size_t i = 0; i < n; i++) {
        g_autofree char *whole = g_strdup_printf("^(%s)$", table[i].pattern);
        if (table[i].kind == kind && g_regex_match_simple(whole, unit, G_REGEX_DOLLAR_ENDONLY, 0))
            return table[i].text;
    }
    return NULL;
}

const char *sim_spelling_of_unit(sim_key_kind kind, const char *unit)
{
    const char *usual = find_spelling(usual_forms, G_N_ELEMENTS(usual_forms), kind, unit);
    return usual ? usual : unit;
}

const char *sim_spelling_unit_doubt(sim_key_kind kind, const char *unit)
{
    return find_spelling(unit_doubts, G_N_ELEMENTS(unit_doubts), kind, unit);
}

char *sim_spelling_comma_doubt(const char *text)
{
    for (const char *p = text; (p = strchr(p, ',')) != NULL; p++)
        if (p > text && g_ascii_isdigit(p[-1]) && g_ascii_isdigit(p[1]))
            return g_strdup_printf("`%s` is ambiguous: a comma between digits may be a decimal "
                                   "point, a thousands separator or part of a list; write a number "
                                   "as `2.5` or `2500`, and give each its unit", text);
    return NULL;
}
