/* See times.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/read/times.h"

#include <math.h>
#include <string.h>

#include "sim/fit/read/numbers.h"
#include "sim/units/measured.h"

enum { DAY_S = 86400, JULIAN_DAY_OF_1970 = 719163, SERIAL_DATE_OF_1970 = 25569 };

/* The parts of a time, in whatever order they were written. */
typedef struct time_parts {
    int n_fields;
    int64_t fields[3];          /* the numbers of the date */
    int month;                  /* if it is given by name */
    char mark;                  /* behind the first field */
    char half;                  /* of the day: 'a', 'p' or 0 */
    bool has_clock, has_offset;
    sim_hyphen hyphen;
    bool has_two_meanings;      /* A hyphen and a second time follow the time of day. */
    double second_clock_s;
    double clock_s;
    int colons;                 /* in the time of day: 2 if it has seconds */
    int32_t offset_s;
} time_parts;

static int64_t take_time_number(const char **at)
{
    int64_t n = 0;
    for (; g_ascii_isdigit(**at); (*at)++)
        n = MIN(n * 10 + (**at - '0'), INT64_C(1) << 50);
    return n;
}

/* Reads ":mm[:ss[.fff]]" behind the hours, with `mark` in place of the colon. Returns the number of
 * marks, or 0 if it is invalid. */
static int take_clock(const char **at, int64_t hours, char mark, double *seconds)
{
    int colons = 0;
    *seconds = (double)hours * 3600;
    for (; colons < 2 && **at == mark && g_ascii_isdigit((*at)[1]); colons++) {
        (*at)++;
        int64_t n = take_time_number(at);
        if (n > 60)
            return 0;
        *seconds += (double)n * (colons == 0 ? 60 : 1);
    }
    if (colons == 2 && (**at == '.' || **at == ',')) {
        (*at)++;
        for (double place = 0.1; g_ascii_isdigit(**at); (*at)++, place /= 10)
            *seconds += (**at - '0') * place;
    }
    return colons;
}

/* Reads +01, +0100 or +01:00. */
static bool take_utc_offset(const char **at, time_parts *parts)
{
    const char *sign = (*at)++;
    int64_t n = take_time_number(at), hours = *at - sign > 3 ? n / 100 : n;
    int64_t minutes = *at - sign > 3 ? n % 100 : 0;
    if (**at == ':') {
        (*at)++;
        minutes = take_time_number(at);
    }
    if (hours > 14 || minutes > 59)
        return false;
    parts->has_offset = true;
    parts->offset_s = (int32_t)(hours * 3600 + minutes * 60) * (*sign == '-' ? -1 : 1);
    return true;
}

/* Days of the week are skipped, and so are abbreviations of zones, which are not unique. */
static bool take_time_word(const char **at, time_parts *parts)
{
    static const char months[] = "janfebmaraprmayjunjulaugsepoctnovdec";
    char word[4] = "";
    for (size_t n = 0; g_ascii_isalpha(**at); (*at)++)
        if (n < 3)
            word[n++] = g_ascii_tolower(**at);
    const char *month = strlen(word) == 3 ? strstr(months, word) : NULL;
    if (month && (month - months) % 3 == 0) {
        parts->month = (int)(month - months) / 3 + 1;
    } else if ((*word == 'a' || *word == 'p') && (!word[1] || strcmp(word + 1, "m") == 0)) {
        /* The single letter begins "p.m." or "p. m.". */
        parts->half = *word;
    } else if (strcmp(word, "z") == 0 || strcmp(word, "utc") == 0 || strcmp(word, "gmt") == 0) {
        parts->has_offset = true;
    } else if (!parts->has_clock) {
        return strcmp(word, "t") == 0 || strcmp(word, "at") == 0 ||
               (strlen(word) == 3 && strstr("mon tue wed thu fri sat sun", word));
    }
    return true;
}

static int64_t take_two_digits(const char **at)
{
    *at += 2;
    return ((*at)[-2] - '0') * 10 + (*at)[-1] - '0';
}

/* Reads parts that have no mark between them, as in 20260304 201500 and 2026-03-0420:15. */
static bool take_joined_fields(const char **at, time_parts *parts)
{
    const size_t digits = strspn(*at, "0123456789");
    if (digits == 8 && parts->n_fields == 0 && g_str_has_prefix(*at, "20")) {
        *at += 2;
        for (; parts->n_fields < 3; parts->n_fields++)
            parts->fields[parts->n_fields] = take_two_digits(at);
        parts->fields[0] += 2000;
        return true;
    }
    if (parts->has_clock || parts->fields[0] <= 31)
        return false;
    if (digits == 4 && (*at)[4] == ':' && parts->n_fields == 2) {
        parts->fields[parts->n_fields++] = take_two_digits(at);
        return true;
    }
    if ((digits != 4 && digits != 6) || parts->n_fields < 3 || strncmp(*at, "24", 2) > 0 ||
        (*at)[2] > '5')
        return false;
    parts->has_clock = true;
    for (size_t i = 0; i < digits / 2; i++)
        parts->clock_s += (double)take_two_digits(at) * (i == 0 ? 3600 : i == 1 ? 60 : 1);
    return true;
}

/* Behind a whole date, the time may also be written 20.15.00 or 20-15-00. If the date begins with
 * its year, it cannot be mistaken for anything else, and 20-15, 20h15 or 20 suffice. A year may be
 * followed by a colon, as in 04/Mar/2026:20:15:00. */
static bool take_date_or_clock(const char **at, time_parts *parts)
{
    if (take_joined_fields(at, parts))
        return true;
    const int64_t n = take_time_number(at);
    const char mark = **at;
    const bool has_date = parts->n_fields == (parts->month ? 2 : 3);
    const bool has_iso_date = has_date && parts->fields[0] >= 1970;
    if (!parts->has_clock && n < 1970 &&
        (mark == ':' || (has_date && (mark == '.' || mark == '-')) || has_iso_date)) {
        parts->has_clock = true;
        parts->colons = take_clock(at, n, mark ? mark : ':', &parts->clock_s);
        return n <= 24 && (parts->colons > (mark == ':' ? 0 : 1) ||
                           (has_iso_date && (parts->colons > 0 || !strpbrk(*at, "0123456789"))));
    }
    if (parts->n_fields == 3)
        return false;
    if (parts->n_fields == 0)
        parts->mark = mark;
    parts->fields[parts->n_fields++] = n;
    return true;
}

/* Does the second time of a range follow? Without blanks, a hyphen may also begin an offset from
 * UTC. If the other rows do not decide that, a time up to an hour later ends a range. */
static bool is_end_of_range(const char *at, time_parts *parts)
{
    if (!parts->has_clock)
        return false;
    if (g_str_has_prefix(at, " - ") || g_str_has_prefix(at, " to ") || *at == '~' ||
        g_str_has_prefix(at, "\u2013") || (*at == '/' && parts->n_fields > 0))
        return true;
    if (*at++ != '-' || !g_ascii_isdigit(*at))
        return false;
    const int64_t hours = take_time_number(&at);
    if (hours > 1970 && (*at == '-' || *at == '/'))
        return true;
    if (take_clock(&at, hours, ':', &parts->second_clock_s) != parts->colons)
        return false;
    parts->has_two_meanings = true;
    if (hours > 14 || parts->colons == 2 || parts->n_fields == 0)
        return true;
    const double length_s = fmod(parts->second_clock_s - parts->clock_s + DAY_S, DAY_S);
    return parts->hyphen == SIM_HYPHEN_RANGE ||
           (parts->hyphen == SIM_HYPHEN_UNKNOWN && length_s > 0 && length_s <= 3600);
}

static bool split_time(const char *at, time_parts *parts)
{
    bool good = true;
    while (good && *at) {
        if (!g_ascii_isalnum(*at) && is_end_of_range(at, parts))
            break;
        if (g_ascii_isdigit(*at))
            good = take_date_or_clock(&at, parts);
        else if (g_ascii_isalpha(*at))
            good = take_time_word(&at, parts);
        else if ((*at == '+' || *at == '-') && parts->has_clock && parts->n_fields > 0)
            good = take_utc_offset(&at, parts);
        else
            at++;
    }
    if (parts->half)
        parts->clock_s = fmod(parts->clock_s, DAY_S / 2.0) + (parts->half == 'p' ? DAY_S / 2.0 : 0);
    return good;
}

/* Which of the three numbers of a date comes first: 'd', 'm' or 'y'? */
static char first_date_field(sim_notation *notation, const time_parts *parts, const char *cell)
{
    const int64_t *f = parts->fields;
    sim_convention *order = &notation->date_order;
    notation->has_iso_dates |= f[0] >= 1970;
    if (f[0] > 31 || (notation->has_iso_dates && !order->value && parts->mark == '-' && f[2] <= 31))
        return 'y';
    if (order->value)
        return order->value;
    /* 26-03-04 may also begin with the year, and no country writes 12.31.2026. */
    bool may_be_year = parts->mark == '-' && f[2] < 100;
    if (parts->mark == '.' || (!may_be_year && f[0] == f[1]))
        return 'd';
    if (!may_be_year && (f[0] > 12) != (f[1] > 12) && f[1] <= 31)
        return order->value = f[0] > 12 ? 'd' : 'm';
    sim_convention_doubt(notation, order, cell);
    return 'd';
}

/* Days since 1970, or -1. */
static int64_t days_of_date(sim_notation *notation, const time_parts *parts, const char *cell)
{
    const int64_t *f = parts->fields;
    if (parts->n_fields != (parts->month ? 2 : 3))
        return -1;
    int64_t year = f[f[0] > 31 ? 0 : 1], month = parts->month, day = f[f[0] > 31 ? 1 : 0];
    if (!parts->month) {
        char first = first_date_field(notation, parts, cell);
        year = f[first == 'y' ? 0 : 2];
        month = f[first == 'm' ? 0 : 1];
        day = f[first == 'd' ? 0 : first == 'm' ? 1 : 2];
    }
    /* strptime and spreadsheets supply the year 1900 for a time that has none. */
    year = year == 1900 ? 1970 : year;
    year += year < 70 ? 2000 : year < 100 ? 1900 : 0;
    if (year < 1970 || year > 9999 || month > 12 || day > 31 ||
        !g_date_valid_dmy((GDateDay)day, (GDateMonth)month, (GDateYear)year))
        return -1;
    GDate date;
    g_date_clear(&date, 1);
    g_date_set_dmy(&date, (GDateDay)day, (GDateMonth)month, (GDateYear)year);
    return (int64_t)g_date_get_julian(&date) - JULIAN_DAY_OF_1970;
}

static void note_utc_offset(sim_notation *notation, int32_t offset_s)
{
    notation->offset_s = notation->has_offset ? notation->offset_s : offset_s;
    notation->has_offset = true;
}

double sim_local_to_utc(GTimeZone *zone, double seconds)
{
    gint64 local = (gint64)seconds;
    const int interval = g_time_zone_adjust_time(zone, G_TIME_TYPE_STANDARD, &local);
    return seconds - g_time_zone_get_offset(zone, interval);
}

static sim_cell_state written_time(sim_notation *notation, const char *cell, double *seconds)
{
    const char *t = strchr(cell, 'T');
    const bool is_iso = t && g_ascii_isdigit(t[1]) && notation->hyphen == SIM_HYPHEN_UNKNOWN;
    time_parts parts = {.hyphen = is_iso ? SIM_HYPHEN_OFFSET : notation->hyphen};
    if (!split_time(cell, &parts))
        return SIM_CELL_BAD;
    /* A date without a year counts the days of its year, like a time from the start of a file. */
    if (parts.has_clock && !parts.has_offset && parts.n_fields == (parts.month ? 1 : 2) &&
        parts.fields[0] <= 31)
        parts.fields[parts.n_fields++] = 1970;
    bool is_clock_only = parts.has_clock && parts.n_fields == 0;
    int64_t days = is_clock_only ? 0 : days_of_date(notation, &parts, cell);
    if (days < 0)
        return SIM_CELL_BAD;
    notation->has_clock |= parts.has_clock;
    notation->hours |= (uint32_t)parts.has_clock << (int)(parts.clock_s / 3600);
    notation->lacks_date |= is_clock_only;
    *seconds = (double)(days * DAY_S) + parts.clock_s;
    if (parts.has_offset) {
        note_utc_offset(notation, parts.offset_s);
        *seconds -= parts.offset_s;
    } else if (notation->zone && days > 365) {
        *seconds = sim_local_to_utc(notation->zone, *seconds);
    }
    return SIM_CELL_VALUE;
}

bool sim_cell_has_two_clocks(const char *cell, double clocks_s[2])
{
    time_parts parts = {.hyphen = SIM_HYPHEN_RANGE};
    const bool is_read = split_time(cell, &parts);
    clocks_s[0] = parts.clock_s;
    clocks_s[1] = parts.second_clock_s;
    return is_read && parts.has_two_meanings;
}

bool sim_cell_is_date_time(const char *cell)
{
    sim_notation notation = {0};
    double seconds;
    const bool may_have_clock = strchr(cell, ':') || strspn(cell, "0123456789") == 4;
    return may_have_clock && written_time(&notation, cell, &seconds) == SIM_CELL_VALUE &&
           notation.has_clock && !notation.lacks_date;
}

bool sim_cell_is_time_of_day(const char *cell, double unit)
{
    const size_t digits = strspn(cell, "0123456789");
    return digits > 0 && digits <= 2 && (cell[digits] == ':' || (!cell[digits] && unit == 3600));
}

/* Reads 202603042015 and 20260304201500, which are too large or too small for Unix times. */
static bool is_compact_time(sim_notation *notation, const char *cell, double *seconds)
{
    const size_t n = strspn(cell, "0123456789");
    const bool has_length = n == 12 || n == 14 || (n == 10 && notation->has_compact_hours);
    if (!has_length || cell[n] || !g_str_has_prefix(cell, "20"))
        return false;
    char text[24];
    g_snprintf(text, sizeof text, "%.4s-%.2s-%.2s %.2s:%.2s:%s", cell, cell + 4, cell + 6, cell + 8,
               n > 10 ? cell + 10 : "00", n == 14 ? cell + 12 : "00");
    return written_time(notation, text, seconds) == SIM_CELL_VALUE;
}

/* The unit of a Unix time follows from its size: no other reading lies between 1989 and 2106. */
static double unix_time_unit(double number)
{
    static const double units[] = {1, 1e-3, 1e-6, 1e-9};
    for (size_t i = 0; i < G_N_ELEMENTS(units); i++)
        if (number * units[i] >= SIM_FIRST_UNIX_TIME && number * units[i] <= UINT32_MAX)
            return units[i];
    return 0;
}

static sim_cell_state numeric_time(sim_notation *notation, double number, double unit,
                                   double *seconds)
{
    if (notation->has_serial_dates && number > 0) {
        notation->has_clock = true;
        *seconds = round((fmin(number, 1e6) - SERIAL_DATE_OF_1970) * DAY_S);
        *seconds = notation->zone ? sim_local_to_utc(notation->zone, *seconds) : *seconds;
        return SIM_CELL_VALUE;
    }
    if (unit == 0 && !notation->is_relative)
        unit = unix_time_unit(number);
    if (unit == 0)
        unit = notation->units[SIM_DIMENSION_TIME].size;
    if (unit == 0)
        return SIM_CELL_NO_UNIT;
    *seconds = number * unit;
    notation->has_clock = true;
    if (*seconds >= SIM_FIRST_UNIX_TIME)
        note_utc_offset(notation, 0);
    else if (*seconds > 0 && !notation->has_offset)
        notation->is_relative = true;
    return SIM_CELL_VALUE;
}

sim_cell_state sim_cell_time(sim_notation *notation, const char *cell, double unit,
                             double *seconds)
{
    /* MySQL writes a date of zeros for a time that is not set. */
    if (sim_cell_is_empty(cell) || g_str_has_prefix(cell, "0000-00-00"))
        return SIM_CELL_EMPTY;
    if ((unit == 0 || notation->has_compact_hours) && is_compact_time(notation, cell, seconds))
        return SIM_CELL_VALUE;
    /* Some logs put a colon behind a Unix time. */
    char digits[11];
    if (strspn(cell, "0123456789") == 10 && strcmp(cell + 10, ":") == 0) {
        g_strlcpy(digits, cell, sizeof digits);
        cell = digits;
    }
    double number;
    bool is_number = cell[strspn(cell, "0123456789.,eE+")] == '\0' &&
                     sim_cell_quantity(notation, cell, SIM_DIMENSION_TIME, 1, &number) ==
                         SIM_CELL_VALUE;
    sim_cell_state state = is_number ? numeric_time(notation, number, unit, seconds)
                                     : written_time(notation, cell, seconds);
    /* A spreadsheet shortens 1772654400000 to 1.77265E+12, which is hours off. */
    const char *exponent = is_number ? strpbrk(cell, "eE") : NULL;
    if (exponent && exponent - cell < 10 && number >= SIM_FIRST_UNIX_TIME)
        return SIM_CELL_BAD;
    return state == SIM_CELL_VALUE && (*seconds < 0 || *seconds > UINT32_MAX) ? SIM_CELL_BAD
                                                                              : state;
}

/* Reads a part of a duration such as "2 days, " or "30m". */
static bool take_duration_part(const char **at, double *seconds)
{
    char word[12] = "";
    const char *p = *at;
    const int64_t count = take_time_number(&p);
    p += *p == ' ';
    size_t n = 0;
    for (; g_ascii_isalpha(*p) && n + 1 < sizeof word; p++)
        word[n++] = *p;
    /* Among several parts, m can only mean minutes. */
    const double size = strcmp(word, "m") == 0 ? 60 : strcmp(word, "w") == 0 ? 7 * DAY_S
                      : n > 0 ? sim_measured_unit_size(word, SIM_DIMENSION_TIME) : 0;
    if (size == 0 || !g_ascii_isdigit(**at))
        return false;
    *seconds += (double)count * size;
    *at = p + strspn(p, ", :");
    return true;
}

sim_cell_state sim_cell_duration(sim_notation *notation, const char *cell, double unit,
                                 double *seconds)
{
    const sim_cell_state plain = strchr(cell, ':') ? SIM_CELL_BAD
        : sim_cell_quantity(notation, cell, SIM_DIMENSION_TIME, unit, seconds);
    if (plain != SIM_CELL_BAD)
        return plain;
    double parts_s = 0;
    while (take_duration_part(&cell, &parts_s))
        continue;
    *seconds = 0;
    if (*cell) {
        if (!g_ascii_isdigit(*cell))
            return SIM_CELL_BAD;
        int colons = 0;
        for (const char *p = cell; *p; p++)
            colons += *p == ':';
        int64_t hours = take_time_number(&cell);
        /* The days precede the hours as in 2:01:30:00, 2.01:30:00 or 2-01:30:00. */
        if (colons == 3 ? *cell == ':' : *cell == '.' || *cell == '-') {
            parts_s += (double)hours * DAY_S;
            cell++;
            hours = take_time_number(&cell);
        }
        /* 1:30 is refused, since it may be hours or minutes. */
        if (take_clock(&cell, hours, ':', seconds) != 2 || *cell)
            return SIM_CELL_BAD;
    }
    *seconds += parts_s;
    return SIM_CELL_VALUE;
}
