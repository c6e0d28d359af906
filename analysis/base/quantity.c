/* See quantity.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/base/quantity.h"

#include <stddef.h>

#include "sim/units/quantity.h"

/* Results files, axes and requirements give rates in millions. */
static const sim_unit *analysis_unit_of(sim_dimension dimension)
{
    return dimension == SIM_DIMENSION_RATE ? sim_unit_of_symbol(dimension, "Mbit/s")
         : dimension == SIM_DIMENSION_PACKET_RATE ? sim_unit_of_symbol(dimension, "Mpps")
                                                  : sim_unit_base(dimension);
}

bool analysis_quantity(const char *text, double *value, const char **unit)
{
    double number;
    const sim_unit *given;
    if (!sim_quantity_read(text, &number, &given))
        return false;
    const sim_unit *wanted = given ? analysis_unit_of(given->dimension) : NULL;
    *value = given ? number * (sim_unit_size(given) / sim_unit_size(wanted)) : number;
    *unit = given ? wanted->symbol : "";
    return true;
}
