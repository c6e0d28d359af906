/* See quantity.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/quantity.h"

#include <glib.h>
#include <math.h>
#include <string.h>

bool analysis_quantity(const char *text, double *value, const char **unit)
{
    static const struct {
        const char *unit, *base;
        double factor;
    } units[] = {
        {"", "", 1}, {"%", "%", 1}, {"packets", "packets", 1}, {"packet", "packets", 1},
        {"ns", "s", 1e-9}, {"us", "s", 1e-6}, {"ms", "s", 1e-3}, {"s", "s", 1},
        {"min", "s", 60}, {"h", "s", 3600}, {"bit/s", "Mbit/s", 1e-6},
        {"kbit/s", "Mbit/s", 1e-3}, {"Mbit/s", "Mbit/s", 1}, {"Gbit/s", "Mbit/s", 1e3},
        {"pps", "Mpps", 1e-6}, {"kpps", "Mpps", 1e-3}, {"Mpps", "Mpps", 1}, {"Gpps", "Mpps", 1e3},
        {"B", "B", 1}, {"kB", "B", 1e3}, {"MB", "B", 1e6}, {"GB", "B", 1e9},
        {"KiB", "B", 1024}, {"MiB", "B", 1048576}, {"GiB", "B", 1073741824},
        {"/s", "/s", 1}, {"/min", "/s", 1 / 60.0}, {"/h", "/s", 1 / 3600.0},
        {"mm", "m", 1e-3}, {"cm", "m", 1e-2}, {"m", "m", 1}, {"km", "m", 1e3},
        {"m/s", "m/s", 1}, {"km/h", "m/s", 1 / 3.6},
    };
    char *end;
    double number = g_ascii_strtod(text, &end);
    if (end == text || !isfinite(number))
        return false;
    g_autofree char *rest = g_strstrip(g_strdup(end));
    for (size_t i = 0; i < G_N_ELEMENTS(units); i++)
        if (strcmp(rest, units[i].unit) == 0) {
            *value = number * units[i].factor;
            *unit = units[i].base;
            return true;
        }
    return false;
}

char *analysis_key_words(const char *key)
{
    static const struct { const char *key, *words; } usual[] = {
        {"traffic.load", "offered load"}, {"traffic.node-rate", "rate per node"},
        {"home-agents.count", "number of home agents"},
        {"home-agents.capacity", "capacity per agent"},
        {"home-agents.queue-limit", "queue limit per agent"},
        {"mobile-nodes.count", "number of mobile nodes"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(usual); i++)
        if (strcmp(key, usual[i].key) == 0)
            return g_strdup(usual[i].words);
    return g_strdelimit(g_strdup(key), ".-", ' ');
}
