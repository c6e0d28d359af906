/* See time_column.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/read/time_column.h"

#include <math.h>
#include <string.h>

#include "sim/fit/read/times.h"

enum { INSPECTED_ROWS = 100 };

static int first_time_column(const sim_columns *columns)
{
    return columns->first[!columns->has_sessions ? SIM_ROLE_TIME
                          : sim_columns_have(columns, SIM_ROLE_START) ? SIM_ROLE_START
                                                                      : SIM_ROLE_END];
}

/* Returns the time in the next row, or NULL. */
static const char *next_time_cell(const sim_source *source)
{
    const sim_row *row = sim_source_peek(source);
    return row ? sim_row_text(row, first_time_column(source->columns)) : NULL;
}

/* Spreadsheets count days since 1900, which gives numbers from 32874 (1990) to 73051 (2100). The
 * seconds since midnight lie in that range too. If a unit other than days is stated, the numbers
 * are therefore taken for dates only if they are precise, and whole seconds when read as days. */
static bool has_serial_dates(const sim_source *source, double unit)
{
    int in_range = 0, others = 0;
    size_t decimals = 0;
    bool are_whole_seconds = true;
    sim_source_rewind(source);
    for (const char *text; in_range + others < INSPECTED_ROWS && (text = next_time_cell(source));) {
        g_autofree char *cell = g_strdelimit(g_strdup(text), ",", '.');
        char *end;
        const double days = g_ascii_strtod(cell, &end);
        if (*end || !(days >= 32874 && days <= 73051)) {
            others++;
            continue;
        }
        in_range++;
        decimals = MAX(decimals, strlen(cell) - MIN(strcspn(cell, ".") + 1, strlen(cell)));
        are_whole_seconds &= fabs(remainder(days * 86400, 1)) < 0.02;
    }
    return in_range > others &&
           (unit == 86400 || (unit == 0 ? decimals > 0 : decimals >= 7 && are_whole_seconds));
}

/* From one time to the next, the end of a range moves, and an offset from UTC stays. */
static sim_hyphen meaning_of_hyphen(const sim_source *source)
{
    enum { MOST_OTHER_ROWS = 100 };
    double first_s[2] = {NAN, NAN}, clocks_s[2];
    int others = 0;
    sim_source_rewind(source);
    for (const char *cell; others < MOST_OTHER_ROWS && (cell = next_time_cell(source));) {
        if (!sim_cell_has_two_clocks(cell, clocks_s))
            others++;
        else if (isnan(first_s[0]))
            memcpy(first_s, clocks_s, sizeof first_s);
        else if (clocks_s[0] != first_s[0])
            return clocks_s[1] == first_s[1] ? SIM_HYPHEN_OFFSET : SIM_HYPHEN_RANGE;
    }
    return SIM_HYPHEN_UNKNOWN;
}

/* Is the first time a number of seconds between 2001 and 2033? */
static bool begins_with_unix_seconds(const sim_source *source)
{
    sim_source_rewind(source);
    const char *cell = next_time_cell(source);
    return cell && *cell == '1' && strspn(cell, "0123456789") == 10;
}

/* 2026030420 is a date and an hour, but also a Unix time in 2034. Unix times would not all have a
 * valid month, day and hour. */
static bool has_compact_hours(const sim_source *source)
{
    int rows = 0;
    sim_source_rewind(source);
    for (const char *cell; rows < INSPECTED_ROWS && (cell = next_time_cell(source)); rows++) {
        sim_notation notation = {.has_compact_hours = true};
        double seconds;
        if (strspn(cell, "0123456789") != 10 ||
            sim_cell_time(&notation, cell, 0, &seconds) != SIM_CELL_VALUE || notation.has_offset)
            return false;
    }
    return rows > 0;
}

/* Beside a column of dates, whole numbers up to 24 are hours, if most of them occur. */
static bool has_hours_beside_dates(const sim_source *source)
{
    enum { MOST_ROWS = 200000 };
    uint32_t hours = 0;
    int rows = 0;
    sim_source_rewind(source);
    for (const char *cell; rows < MOST_ROWS && (cell = next_time_cell(source)); rows++) {
        guint64 hour;
        if (!g_ascii_string_to_unsigned(cell, 10, 0, 24, &hour, NULL))
            return false;
        hours |= 1u << hour;
    }
    return sim_columns_have(source->columns, SIM_ROLE_DATE) && __builtin_popcount(hours) > 12;
}

static bool is_date_with_year(const char *cell)
{
    g_autofree char *text = g_strconcat(cell, strchr(cell, ':') ? "" : " 0:00", NULL);
    sim_notation notation = {0};
    double seconds;
    return sim_cell_time(&notation, text, 0, &seconds) == SIM_CELL_VALUE &&
           seconds >= SIM_FIRST_UNIX_TIME;
}

/* Beside the times of day of series, a column of dates is their date, whatever its title. As the
 * name of a series it would add all days together. unit: that of times that are plain numbers. */
static void find_date_column(const sim_source *source, double unit)
{
    sim_columns *columns = source->columns;
    sim_source_rewind(source);
    const sim_row *row = sim_source_peek(source);
    if (!row || columns->has_sessions || sim_columns_have(columns, SIM_ROLE_DATE) ||
        !sim_cell_is_time_of_day(sim_row_text(row, first_time_column(columns)), unit))
        return;
    for (int i = 0; i < (int)columns->all->len; i++) {
        sim_column *column = sim_column_at(columns, i);
        if (column->role == SIM_ROLE_NONE && is_date_with_year(sim_row_text(row, i))) {
            column->role = SIM_ROLE_DATE;
            sim_columns_index(columns);
            return;
        }
    }
}

/* ---- a time in several columns -------------------------------------------------------------- */

static int column_titled(const sim_columns *columns, const char *title)
{
    for (int i = 0; i < (int)columns->all->len; i++)
        if (!sim_column_at(columns, i)->is_named &&
            g_ascii_strcasecmp(sim_column_at(columns, i)->title, title) == 0)
            return i;
    return -1;
}

/* A column such as "hour" is often derived from a whole time in another column, which is better. */
static void prefer_whole_time(sim_columns *columns, const sim_row *row)
{
    const sim_column *first = sim_column_at(columns, columns->first[SIM_ROLE_TIME]);
    const char *cell = sim_row_text(row, columns->first[SIM_ROLE_TIME]);
    if (first->is_named || first->unit != 3600 || strlen(cell) > 2)
        return;
    for (int i = 0; i < (int)columns->all->len; i++) {
        const sim_column *column = sim_column_at(columns, i);
        if (column->role == SIM_ROLE_TIME && sim_cell_is_date_time(sim_row_text(row, i))) {
            columns->first[SIM_ROLE_TIME] = i;
            return;
        }
    }
}

/* Returns the columns with a role, if there are two or three and each has a short cell. Unless the
 * user has named them, `are_recognised` must be true. */
static sim_time_parts parts_with_role(const sim_columns *columns, const sim_row *row, sim_role role,
                                      bool are_recognised)
{
    enum { LONGEST_PART = 9 };      /* September */
    sim_time_parts parts = {0};
    for (int i = 0; i < (int)columns->all->len; i++) {
        const sim_column *column = sim_column_at(columns, i);
        const char *cell = sim_row_text(row, i);
        if (column->role != role)
            continue;
        if (parts.n == (int)G_N_ELEMENTS(parts.columns) || !(column->is_named || are_recognised) ||
            strlen(cell) > LONGEST_PART || strpbrk(cell, ":/-"))
            return (sim_time_parts){0};
        parts.columns[parts.n++] = i;
    }
    return parts.n > 1 ? parts : (sim_time_parts){0};
}

static void find_time_parts(sim_source *source)
{
    sim_columns *columns = source->columns;
    sim_source_rewind(source);
    const sim_row *row = sim_source_peek(source);
    if (!row || columns->has_sessions)
        return;
    const int hour = column_titled(columns, "hour"), minute = column_titled(columns, "minute");
    const int year = column_titled(columns, "year"), month = column_titled(columns, "month");
    const int day = columns->first[SIM_ROLE_DATE];
    const bool has_ymd = year >= 0 && month >= 0 && day >= 0 && strlen(sim_row_text(row, day)) <= 2;
    prefer_whole_time(columns, row);
    if (sim_cell_is_date_time(sim_row_text(row, columns->first[SIM_ROLE_TIME])))
        return;
    if (has_ymd)
        sim_column_at(columns, year)->role = sim_column_at(columns, month)->role = SIM_ROLE_DATE;
    source->date_parts = parts_with_role(columns, row, SIM_ROLE_DATE, has_ymd);
    source->clock_parts = parts_with_role(columns, row, SIM_ROLE_TIME,
                                          hour == columns->first[SIM_ROLE_TIME] && minute > hour);
}

/* ---- all together --------------------------------------------------------------------------- */

void sim_time_column_inspect(sim_source *source)
{
    if (first_time_column(source->columns) < 0)
        return;
    find_time_parts(source);
    const int column = first_time_column(source->columns);
    const double in_title = sim_column_at(source->columns, column)->unit;
    const double stated = source->notation.units[SIM_DIMENSION_TIME].size;
    source->notation.has_compact_hours = has_compact_hours(source);
    source->notation.has_serial_dates = has_serial_dates(source, in_title > 0 ? in_title : stated);
    find_date_column(source, in_title > 0 ? in_title : stated);
    if (in_title == 0 && stated == 0 && has_hours_beside_dates(source))
        sim_column_at(source->columns, column)->unit = 3600;
    source->notation.hyphen = meaning_of_hyphen(source);
    source->has_false_time_unit = in_title == 1e-3 && stated != in_title &&
                                  begins_with_unix_seconds(source);
}
