/* See unit.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/units/unit.h"

#include <glib.h>
#include <string.h>

enum {
    BASE = 1,
    EXACT = 2,                  /* Exact values are printed in this unit, with decimals. */
    WHOLE = 4,                  /* Exact values are printed in it if they need no decimals. */
    ROUNDED = 8                 /* Rounded values are printed in it. */
};

/* The units that are used for one kind of output stand in ascending order. */
static const sim_unit units[] = {
    {SIM_DIMENSION_TIME, "ns", 1, 1, EXACT},
    {SIM_DIMENSION_TIME, "us", 1000, 1, EXACT | ROUNDED},
    {SIM_DIMENSION_TIME, "µs", 1000, 1, 0},
    {SIM_DIMENSION_TIME, "ms", 1000000, 1, EXACT | ROUNDED},
    {SIM_DIMENSION_TIME, "s", 1000000000, 1, BASE | EXACT | ROUNDED},
    {SIM_DIMENSION_TIME, "min", INT64_C(60000000000), 1, WHOLE},
    {SIM_DIMENSION_TIME, "h", INT64_C(3600000000000), 1, WHOLE},
    {SIM_DIMENSION_TIME, "d", INT64_C(86400000000000), 1, 0},
    {SIM_DIMENSION_VOLUME, "B", 1, 1, BASE | EXACT | ROUNDED},
    {SIM_DIMENSION_VOLUME, "kB", 1000, 1, ROUNDED},
    {SIM_DIMENSION_VOLUME, "MB", 1000000, 1, ROUNDED},
    {SIM_DIMENSION_VOLUME, "GB", 1000000000, 1, ROUNDED},
    {SIM_DIMENSION_VOLUME, "TB", INT64_C(1000000000000), 1, ROUNDED},
    {SIM_DIMENSION_VOLUME, "KiB", 1 << 10, 1, WHOLE},
    {SIM_DIMENSION_VOLUME, "MiB", 1 << 20, 1, WHOLE},
    {SIM_DIMENSION_VOLUME, "GiB", 1 << 30, 1, WHOLE},
    {SIM_DIMENSION_RATE, "bit/s", 1, 1, BASE | EXACT | ROUNDED},
    {SIM_DIMENSION_RATE, "kbit/s", 1000, 1, EXACT | ROUNDED},
    {SIM_DIMENSION_RATE, "Mbit/s", 1000000, 1, EXACT | ROUNDED},
    {SIM_DIMENSION_RATE, "Gbit/s", 1000000000, 1, EXACT | ROUNDED},
    {SIM_DIMENSION_RATE, "Tbit/s", INT64_C(1000000000000), 1, ROUNDED},
    {SIM_DIMENSION_PACKETS, "packets", 1, 1, BASE | EXACT},
    {SIM_DIMENSION_PACKETS, "packet", 1, 1, 0},
    {SIM_DIMENSION_PACKET_RATE, "pps", 1, 1, BASE | EXACT},
    {SIM_DIMENSION_PACKET_RATE, "kpps", 1000, 1, EXACT},
    {SIM_DIMENSION_PACKET_RATE, "Mpps", 1000000, 1, EXACT},
    {SIM_DIMENSION_PACKET_RATE, "Gpps", 1000000000, 1, 0},
    {SIM_DIMENSION_FREQUENCY, "/s", 1000000, 1, BASE | EXACT},
    {SIM_DIMENSION_FREQUENCY, "/min", 1000000, 60, 0},
    {SIM_DIMENSION_FREQUENCY, "/h", 1000000, 3600, 0},
    {SIM_DIMENSION_SHARE, "%", 10000, 1, BASE | EXACT},
    {SIM_DIMENSION_LENGTH, "mm", 1, 1, 0},
    {SIM_DIMENSION_LENGTH, "cm", 10, 1, 0},
    {SIM_DIMENSION_LENGTH, "m", 1000, 1, BASE | EXACT},
    {SIM_DIMENSION_LENGTH, "km", 1000000, 1, 0},
    {SIM_DIMENSION_SPEED, "m/s", 1000, 1, BASE | EXACT},
    {SIM_DIMENSION_SPEED, "km/h", 1000000, 3600, 0},
};

#define EACH_UNIT_OF(unit, wanted) \
    for (const sim_unit *unit = units; (unit) < units + G_N_ELEMENTS(units); (unit)++) \
        if ((unit)->dimension == (wanted))

const sim_unit *sim_unit_of_symbol(sim_dimension dimension, const char *symbol)
{
    EACH_UNIT_OF(unit, dimension)
        if (strcmp(unit->symbol, symbol) == 0)
            return unit;
    return NULL;
}

static const sim_unit *first_unit_with_use(sim_dimension dimension, unsigned use)
{
    EACH_UNIT_OF(unit, dimension)
        if (unit->uses & use)
            return unit;
    g_assert_not_reached();
}

const sim_unit *sim_unit_base(sim_dimension dimension)
{
    return first_unit_with_use(dimension, BASE);
}

double sim_unit_size(const sim_unit *unit)
{
    return (double)unit->num / (double)(unit->den * sim_unit_base(unit->dimension)->num);
}

static bool suits_exact_value(const sim_unit *unit, uint64_t magnitude)
{
    const uint64_t count = magnitude / (uint64_t)unit->num;
    if (!(unit->uses & WHOLE))
        return unit->uses & EXACT && count > 0;
    /* Minutes are used only from 10 to 120, which gives 90 s, 15 min and 262140 s. */
    const bool is_minute = strcmp(unit->symbol, "min") == 0;
    return magnitude % (uint64_t)unit->num == 0 &&
           (is_minute ? count >= 10 && count <= 120 : count > 0);
}

const sim_unit *sim_unit_for_exact(sim_dimension dimension, int64_t value)
{
    const uint64_t magnitude = value < 0 ? 0 - (uint64_t)value : (uint64_t)value;
    const sim_unit *best = sim_unit_base(dimension);
    EACH_UNIT_OF(unit, dimension)
        if (suits_exact_value(unit, magnitude))
            best = unit;
    return best;
}

const sim_unit *sim_unit_for_rounded(sim_dimension dimension, double size, const char *largest)
{
    if (size == 0)
        return sim_unit_base(dimension);
    const sim_unit *best = first_unit_with_use(dimension, ROUNDED);
    EACH_UNIT_OF(unit, dimension)
        if (unit->uses & ROUNDED && size >= sim_unit_size(unit) &&
            g_strcmp0(best->symbol, largest) != 0)
            best = unit;
    return best;
}
