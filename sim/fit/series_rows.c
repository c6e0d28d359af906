/* Reads throughput over time, as Grafana and other monitoring tools export it. See series.h.
 * SPDX-License-Identifier: GPL-3.0-or-later */

#include <math.h>

#include "analysis/base/each.h"
#include "sim/fit/series.h"
#include "sim/fit/series_names.h"

/* A day of one series takes 1.2 kB. */
enum { MOST_SERIES_DAYS = 500000 };

typedef struct value_column {
    int index;
    char *title;                /* made unique */
    double unit;
    bool is_direction;          /* dashboards draw one direction below the axis */
    double bps;                 /* in the current row; NAN: none */
    sim_throughput *series;     /* that got the last value */
} value_column;

typedef struct series_reader {
    sim_throughputs *all;
    sim_source *source;
    GArray *values;             /* value_column */
    GArray *labels;             /* int: the columns that name the series of a row */
    GString *title;             /* of the series of a value */
    const sim_row *row;
    double time_s;
    int bad;                    /* cells of the current row */
} series_reader;

static void free_throughput(void *data)
{
    sim_throughput *series = data;
    g_hash_table_unref(series->days);
    g_free(series->title);
    g_free(series);
}

sim_throughputs *sim_throughputs_new(void)
{
    sim_throughputs *series = g_new(sim_throughputs, 1);
    *series = (sim_throughputs){.all = g_ptr_array_new_with_free_func(free_throughput),
                                .by_title = g_hash_table_new(g_str_hash, g_str_equal),
                                .ignored = g_ptr_array_new_with_free_func(g_free),
                                .first_s = INFINITY};
    return series;
}

void sim_throughputs_free(sim_throughputs *series)
{
    g_hash_table_unref(series->by_title);
    g_ptr_array_unref(series->all);
    g_ptr_array_unref(series->ignored);
    g_free(series);
}

/* ---- columns -------------------------------------------------------------------------------- */

static bool is_text_cell(const char *cell)
{
    sim_notation notation = {0};
    double value;
    return sim_cell_quantity(&notation, cell, SIM_DIMENSION_RATE, 0, &value) == SIM_CELL_BAD;
}

static void add_value_column(series_reader *r, int i, GHashTable *titles)
{
    const char *title = sim_column_at(r->source->columns, i)->title;
    value_column column = {.index = i, .unit = sim_unit_in_title(title, SIM_DIMENSION_RATE, NULL),
                           .is_direction = sim_title_has_direction(title)};
    column.title = g_hash_table_add(titles, (char *)title) ? g_strdup(title)
                                                           : g_strdup_printf("%s %d", title, i + 1);
    g_array_append_val(r->values, column);
}

/* With a single column of numbers, a column of text names the series, whatever its title. */
static void choose_series_columns(series_reader *r, const sim_row *first)
{
    const sim_columns *columns = r->source->columns;
    const bool has_rate = sim_columns_have(columns, SIM_ROLE_RATE);
    g_autoptr(GHashTable) titles = g_hash_table_new(g_str_hash, g_str_equal);
    int text = -1;
    for (int i = 0; i < (int)columns->all->len; i++) {
        const sim_column *column = sim_column_at(columns, i);
        const sim_role role = column->role;
        const bool is_text = is_text_cell(sim_row_text(first, i));
        if (role == SIM_ROLE_TIME || role == SIM_ROLE_DATE || !*column->title)
            continue;
        if (role == SIM_ROLE_NAME || role == SIM_ROLE_GATEWAY || role == SIM_ROLE_USER) {
            /* A single series may have a title such as "gateway". */
            if (is_text || column->is_named || columns->all->len > 2) {
                g_array_append_val(r->labels, i);
                continue;
            }
        }
        if (is_text && text < 0 && role != SIM_ROLE_RATE && r->values->len == 0)
            text = i;
        else if (role == SIM_ROLE_RATE ||
                 (!has_rate && !sim_title_is_other_quantity(column->title)))
            add_value_column(r, i, titles);
        else
            g_ptr_array_add(r->all->ignored, g_strdup(column->title));
    }
    if (text >= 0 && r->labels->len == 0 && r->values->len <= 2)
        g_array_append_val(r->labels, text);
    else if (text >= 0 && !has_rate)
        add_value_column(r, text, titles);
}

/* ---- rows ----------------------------------------------------------------------------------- */

static void ask_for_rate_unit(const series_reader *r, const value_column *column,
                              sim_cell_state state, GError **error)
{
    sim_delimited_fail(r->source->text, r->row->line, error, "the unit of `%s` in column `%s` is "
                       "unknown: %s, or choose the columns with --column rate=TITLE",
                       sim_row_text(r->row, column->index), column->title,
                       state == SIM_CELL_NO_UNIT
                           ? "add --unit bit/s, or Mbit/s, B/s and so on"
                           : "export rates such as `12 Mb/s`, or unformatted data with --unit");
}

static sim_skip parse_series_row(void *state, const sim_row *row, GError **error)
{
    series_reader *r = state;
    r->row = row;
    sim_cell_state time = sim_source_time(r->source, row, SIM_ROLE_TIME, &r->time_s);
    if (time != SIM_CELL_VALUE)
        return time == SIM_CELL_NO_UNIT ? SIM_SKIP_TIME_UNIT : SIM_SKIP_TIME;
    if (!r->values) {
        r->values = g_array_new(FALSE, FALSE, sizeof(value_column));
        choose_series_columns(r, row);
    }
    sim_skip why = SIM_SKIP_NO_VALUE;
    bool any = false;
    r->bad = 0;
    ANALYSIS_EACH_IN(value_column, column, r->values) {
        const char *cell = sim_row_text(row, column->index);
        sim_cell_state found = sim_cell_quantity(&r->source->notation, cell, SIM_DIMENSION_RATE,
                                                 column->unit, &column->bps);
        if (found == SIM_CELL_NO_UNIT || found == SIM_CELL_ODD_UNIT) {
            ask_for_rate_unit(r, column, found, error);
            return SIM_SKIP_NUMBER;
        }
        if (found == SIM_CELL_VALUE && fabs(column->bps) < 1e15 &&
            (column->bps >= 0 || column->is_direction)) {
            column->bps = fabs(column->bps);
            any = true;
            continue;
        }
        column->bps = NAN;
        if (found != SIM_CELL_EMPTY) {
            why = sim_source_unread(r->source, cell, found == SIM_CELL_BAD ? SIM_SKIP_NUMBER
                                                                           : SIM_SKIP_IMPOSSIBLE);
            r->bad++;
        }
    }
    return any ? SIM_SKIP_NOT : why;
}

/* The title has the form of Prometheus labels, such as `site="madrid" Value`. */
static sim_throughput *series_of_value(series_reader *r, value_column *column)
{
    if (column->series && r->labels->len == 0)
        return column->series;
    g_string_truncate(r->title, 0);
    ANALYSIS_EACH_IN(const int, label, r->labels) {
        g_string_append(r->title, sim_column_at(r->source->columns, *label)->title);
        g_string_append(r->title, "=\"");
        g_string_append(r->title, sim_row_text(r->row, *label));
        g_string_append(r->title, "\" ");
    }
    g_string_append(r->title, column->title);
    column->series = g_hash_table_lookup(r->all->by_title, r->title->str);
    if (!column->series) {
        const bool is_chosen = r->labels->len == 0 &&
                               sim_column_at(r->source->columns, column->index)->is_named;
        column->series = g_new(sim_throughput, 1);
        *column->series = (sim_throughput){
            .title = g_strdup(r->title->str), .file = r->all->files, .first_s = INFINITY,
            .rank = is_chosen ? 0 : sim_title_rank(r->title->str), .earliest_s = INFINITY,
            .days = g_hash_table_new_full(NULL, NULL, NULL, g_free)};
        g_ptr_array_add(r->all->all, column->series);
        g_hash_table_insert(r->all->by_title, column->series->title, column->series);
    }
    return column->series;
}

static void add_rate_sample(sim_throughputs *all, sim_throughput *series, double time_s, double bps)
{
    const guint at = (guint)(time_s / SIM_QUARTER_S);
    sim_quarter *day = g_hash_table_lookup(series->days, GUINT_TO_POINTER(at / SIM_DAY_QUARTERS));
    if (!day) {
        day = g_new0(sim_quarter, SIM_DAY_QUARTERS);
        g_hash_table_insert(series->days, GUINT_TO_POINTER(at / SIM_DAY_QUARTERS), day);
        all->days++;
    }
    sim_quarter *quarter = &day[at % SIM_DAY_QUARTERS];
    quarter->samples++;
    quarter->mean_bps += (float)((bps - quarter->mean_bps) / quarter->samples);
    quarter->highest_bps = fmaxf(quarter->highest_bps, (float)bps);
    if (series->samples++ > 0) {
        const double trend = (bps - series->previous_bps) * (time_s - series->previous_s);
        series->rises += trend > 0;
        series->falls += trend < 0;
    }
    if (time_s < series->earliest_s) {
        series->earliest_s = time_s;
        series->earliest_bps = bps;
        series->is_mixed = false;
    }
    series->is_mixed |= time_s == series->earliest_s && bps != series->earliest_bps;
    series->latest_s = fmax(series->latest_s, time_s);
    series->previous_s = time_s;
    series->previous_bps = bps;
}

static void keep_series_row(void *state, GError **error)
{
    series_reader *r = state;
    r->all->first_s = fmin(r->all->first_s, r->time_s);
    r->all->last_s = fmax(r->all->last_s, r->time_s);
    r->all->unreadable += r->bad;
    ANALYSIS_EACH_IN(value_column, column, r->values) {
        if (isnan(column->bps))
            continue;
        sim_throughput *series = series_of_value(r, column);
        if (series->file == r->all->files) {
            series->first_s = fmin(series->first_s, r->time_s);
            series->last_s = fmax(series->last_s, r->time_s);
        } else if (r->time_s > series->first_s && r->time_s < series->last_s) {
            sim_delimited_fail(r->source->text, r->row->line, error, "an earlier file has `%s` for "
                               "the same time: give different series different titles",
                               series->title);
            return;
        }
        add_rate_sample(r->all, series, r->time_s, column->bps);
    }
    if (r->all->days > MOST_SERIES_DAYS)
        sim_delimited_fail(r->source->text, r->row->line, error, "the series have more than "
                           "500,000 days together: export a shorter time or fewer series");
}

bool sim_throughputs_read(sim_throughputs *series, sim_source *source, GError **error)
{
    static const sim_row_reader reader = {parse_series_row, keep_series_row};
    g_autoptr(GArray) labels = g_array_new(FALSE, FALSE, sizeof(int));
    g_autoptr(GString) title = g_string_new(NULL);
    series_reader r = {.all = series, .source = source, .labels = labels, .title = title};
    series->files++;
    bool good = sim_source_read(source, &reader, &r, error);
    if (r.values) {
        ANALYSIS_EACH_IN(value_column, column, r.values) {
            if (!column->series)
                g_ptr_array_add(series->ignored, g_steal_pointer(&column->title));
            g_free(column->title);
        }
        g_array_unref(r.values);
    }
    /* Rows of different gateways must not be averaged as if they were one series. */
    ANALYSIS_EACH(const sim_throughput, one, series->all)
        if (good && one->is_mixed)
            return sim_delimited_fail(source->text, 0, error, "`%s` has several values for one "
                                      "time: add --column name=TITLE for each column that tells "
                                      "them apart, or export the times in full", one->title);
    return good;
}

void sim_throughputs_drop_totals(sim_throughputs *series)
{
    int lowest = G_MAXINT;
    ANALYSIS_EACH(const sim_throughput, one, series->all)
        lowest = MIN(lowest, one->rank);
    g_hash_table_remove_all(series->by_title);
    for (guint i = series->all->len; i-- > 0;) {
        sim_throughput *one = series->all->pdata[i];
        if (one->rank > lowest) {
            g_ptr_array_add(series->ignored, g_steal_pointer(&one->title));
            g_ptr_array_remove_index(series->all, i);
        }
    }
}
