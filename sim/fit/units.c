/* See units.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/units.h"

#include <glib.h>
#include <string.h>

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
            double size = sim_measured_unit_size(unit, dimension);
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
