/* See numbers.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/read/numbers.h"

#include <math.h>
#include <string.h>

#include "sim/units/measured.h"

enum { MAX_DIGITS = 60 };

bool sim_cell_is_empty(const char *cell)
{
    static const char *const words[] = {"", "null", "\\N", "nan", "-nan", "none", "n/a", "#n/a",
                                        "na", "nat", "-", "undefined", "(null)", "no data"};
    for (size_t i = 0; !g_ascii_isdigit(*cell) && i < G_N_ELEMENTS(words); i++)
        if (g_ascii_strcasecmp(cell, words[i]) == 0)
            return true;
    return false;
}

/* The length in bytes of a blank of any width, or of an apostrophe, which all group digits. */
static size_t digit_gap(const char *at)
{
    gunichar c = g_utf8_get_char_validated(at, -1);
    bool is_gap = c == ' ' || c == '\'' || c == 0xa0 || c == 0x2009 || c == 0x202f || c == 0x2019;
    return is_gap ? (size_t)g_unichar_to_utf8(c, NULL) : 0;
}

/* Copies the digits, points and commas at *at, and moves behind them. */
static void take_digits(const char **at, char digits[MAX_DIGITS + 1])
{
    size_t n = 0, gap;
    const char *p = *at;
    while (n < MAX_DIGITS && *p) {
        if (g_ascii_isdigit(*p) || *p == '.' || *p == ',')
            digits[n++] = *p++;
        else if (n > 0 && (gap = digit_gap(p)) > 0 && strspn(p + gap, "0123456789") == 3)
            p += gap;
        else
            break;
    }
    digits[n] = '\0';
    *at = p;
}

/* Which of '.' and ',' is the decimal mark in these digits, which have at least one of them? */
static char decimal_mark_of(sim_notation *notation, const char *digits, bool has_exponent,
                            const char *cell)
{
    const char *first = strpbrk(digits, ".,"), *last = first;
    for (const char *p = first; *p; p++)
        last = g_ascii_isdigit(*p) ? last : p;
    char mark = *last;
    if (first != last && *first == *last) {
        mark = *last == '.' ? ',' : '.';
    } else if (first == last && strlen(last + 1) == 3 && first > digits && first <= digits + 3 &&
               *digits != '0' && !has_exponent) {
        if (notation->decimal.value)
            return notation->decimal.value;
        /* Spreadsheets that group digits with points separate cells with semicolons or tabs. */
        if (mark == ',' || notation->separator == ';' || notation->separator == '\t')
            sim_convention_doubt(notation, &notation->decimal, cell);
        return '.';
    }
    if (!notation->decimal.value)
        notation->decimal.value = mark;
    return mark;
}

/* Removes thousands separators, and makes the decimal mark a point. False if the digits are no
 * number, as in an address or a date. */
static bool normalise_digits(sim_notation *notation, char *digits, bool has_exponent,
                             const char *cell)
{
    const sim_convention before = notation->decimal;
    const char mark = decimal_mark_of(notation, digits, has_exponent, cell);
    bool is_fraction = false;
    char *to = digits;
    for (const char *p = digits; *p; p++) {
        if (g_ascii_isdigit(*p)) {
            *to++ = *p;
        } else if (is_fraction || (*p != mark && strspn(p + 1, "0123456789") != 3)) {
            notation->decimal = before;
            return false;
        } else if (*p == mark) {
            is_fraction = true;
            *to++ = '.';
        }
    }
    *to = '\0';
    return strcmp(digits, ".") != 0;
}

/* Reads the number at the beginning of a cell. Returns the text behind it, or NULL. */
static const char *take_cell_number(sim_notation *notation, const char *cell, double *value)
{
    char digits[MAX_DIGITS + 1];
    const char *at = cell + (*cell == '-' || *cell == '+');
    take_digits(&at, digits);
    bool has_exponent = (*at == 'e' || *at == 'E') &&
                        g_ascii_isdigit(at[at[1] == '-' || at[1] == '+' ? 2 : 1]);
    if (!*digits ||
        (strpbrk(digits, ".,") && !normalise_digits(notation, digits, has_exponent, cell)))
        return NULL;
    *value = g_ascii_strtod(digits, NULL) * (*cell == '-' ? -1 : 1);
    if (has_exponent) {
        char *end;
        *value *= pow(10, (double)g_ascii_strtoll(at + 1, &end, 10));
        at = end;
    }
    for (size_t gap; *at && (gap = digit_gap(at)) > 0;)
        at += gap;
    return fabs(*value) < 1e30 ? at : NULL;
}

sim_cell_state sim_cell_number(sim_notation *notation, const char *cell, double *value,
                               const char **unit)
{
    if (sim_cell_is_empty(cell))
        return SIM_CELL_EMPTY;
    *unit = take_cell_number(notation, cell, value);
    return *unit && !strpbrk(*unit, "0123456789") ? SIM_CELL_VALUE : SIM_CELL_BAD;
}

sim_cell_state sim_cell_quantity(sim_notation *notation, const char *cell, sim_dimension dimension,
                                 double unit, double *value)
{
    const char *own_unit;
    const sim_cell_state state = sim_cell_number(notation, cell, value, &own_unit);
    if (state != SIM_CELL_VALUE)
        return state;
    if (*own_unit)
        unit = sim_measured_unit_size(own_unit, dimension);
    else if (unit == 0)
        unit = notation->units[dimension].size;
    if (unit == 0 && *own_unit)
        return SIM_CELL_ODD_UNIT;
    if (unit == 0 && *value != 0)
        return SIM_CELL_NO_UNIT;
    *value *= unit;
    return SIM_CELL_VALUE;
}
