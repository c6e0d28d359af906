/* See quantity.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/units/quantity.h"

#include <glib.h>
#include <math.h>
#include <string.h>

#include "sim/units/decimal.h"
#include "sim/units/spelling.h"

/* Returns the text after the number. strtod rounds correctly, but stops at a group of digits. */
static char *read_leading_number(char *text, double *number)
{
    char *end;
    sim_decimal d;
    *number = g_ascii_strtod(text, &end);
    const char *grouped_end = sim_decimal_read(text, &d);
    if (!grouped_end || grouped_end <= end || d.huge)
        return end;
    *number = (d.negative ? -1 : 1) * (double)d.mantissa / pow(10, d.decimals);
    return text + (grouped_end - text);
}

/* Results files hold many texts that are no quantities, so those with digits are refused early. */
static const sim_unit *unit_of_any_dimension(const char *text)
{
    const sim_unit *unit = NULL;
    for (sim_dimension d = 0; d < SIM_DIMENSIONS && !unit; d++)
        unit = sim_unit_of_symbol(d, text);
    for (sim_dimension d = 0; d < SIM_DIMENSIONS && !unit && !strpbrk(text, "0123456789"); d++)
        unit = sim_spelling_unit(d, text);
    return unit;
}

bool sim_quantity_read(const char *text, double *number, const sim_unit **unit)
{
    g_autofree char *plain = g_strstrip(sim_spelling_plain(text));
    char *rest = read_leading_number(plain, number);
    if (rest == plain || !isfinite(*number))
        return false;
    g_strchug(rest);
    *unit = *rest ? unit_of_any_dimension(rest) : NULL;
    return *unit || !*rest;
}

const char *sim_rate_text(double bps)
{
    const sim_unit *unit = sim_unit_for_rounded(SIM_DIMENSION_RATE, bps, NULL);
    g_autofree char *text = g_strdup_printf("%.4g %s", bps / sim_unit_size(unit), unit->symbol);
    return g_intern_string(text);
}
