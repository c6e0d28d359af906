/* See name_candidates.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/read/name_candidates.h"

#include <string.h>

#include "analysis/base/each.h"
#include "sim/fit/read/numbers.h"
#include "sim/fit/read/titles.h"
#include "sim/units/measured.h"

sim_name_kind sim_kind_of_name(const sim_column *column, const char *cell)
{
    if (!column->holds_series || column->is_named || column->role == SIM_ROLE_RATE ||
        sim_title_traffic_unit(column->title).size > 0)
        return SIM_NAME_NONE;
    sim_notation notation = {0};
    double value;
    const char *unit;
    const sim_cell_state state = sim_cell_number(&notation, cell, &value, &unit);
    sim_dimension dimension;
    /* A name may begin with a digit, as 6A does. */
    if (state == SIM_CELL_BAD || (state == SIM_CELL_VALUE && g_ascii_isupper(*unit) &&
                                  sim_measured_unit_stated(unit, &dimension) == 0))
        return SIM_NAME_TEXT;
    return cell[strspn(cell, "0123456789")] || sim_title_has(column->title, SIM_TITLE_TRAFFIC)
        ? SIM_NAME_NONE : SIM_NAME_NUMBER;
}

/* A column of whole numbers may be the traffic itself, so it is a candidate only if the title of
 * another column suggests traffic. */
guint sim_name_candidates(const sim_source *source, sim_name_candidate *candidates)
{
    bool has_traffic = false;
    ANALYSIS_EACH_IN(const sim_column, column, source->columns->all)
        has_traffic |= sim_column_suggests_traffic(column);
    sim_source_rewind(source);
    const sim_row *row = sim_source_peek(source);
    guint n = 0;
    candidates[n++].column = -1;
    for (int i = 0; row && i < (int)source->columns->all->len && n < SIM_MOST_CANDIDATES; i++) {
        const sim_column *column = sim_column_at(source->columns, i);
        const sim_name_kind kind = sim_kind_of_name(column, sim_row_text(row, i));
        if (kind == SIM_NAME_TEXT ||
            (kind == SIM_NAME_NUMBER && has_traffic && !sim_column_suggests_traffic(column)))
            candidates[n++] = (sim_name_candidate){.column = i, .kind = kind};
    }
    return n;
}
