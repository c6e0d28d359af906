/* See measured.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/units/measured.h"

#include <glib.h>
#include <math.h>
#include <string.h>

#include "sim/units/spelling.h"

/* A unit of traffic has a prefix, an amount and a denominator, as in `M`, `bit` and `/s`. */
typedef struct traffic_unit {
    double prefix;
    double bits;                /* 1 or 8; 0 if the amount is unknown or ambiguous */
    bool is_word;               /* The amount is spelt out. */
    const char *denominator;
} traffic_unit;

static double measured_time_seconds(const char *text)
{
    char lower[16];
    if (g_strlcpy(lower, text, sizeof lower) >= sizeof lower)
        return 0;
    /* Every part of every title is tried, so what cannot be a word is refused quickly. */
    for (char *c = lower; *c; c++) {
        if ((guchar)*c < 128 && !g_ascii_isalpha(*c))
            return 0;
        *c = g_ascii_tolower(*c);
    }
    const sim_unit *unit = sim_spelling_unit(SIM_DIMENSION_TIME,
                                             strcmp(lower, "millis") == 0 ? "ms" : lower);
    return unit ? sim_unit_size(unit) : 0;
}

/* If *text begins with one of the words, in any case, moves *text behind the first that does. */
static bool take_unit_word(const char **text, const char *const *words)
{
    for (; *words; words++)
        if (g_ascii_strncasecmp(*text, *words, strlen(*words)) == 0) {
            *text += strlen(*words);
            return true;
        }
    return false;
}

#define WORDS(...) ((const char *const[]){__VA_ARGS__, NULL})

static double take_unit_prefix(const char **text)
{
    static const char *const decimal[] = {"kilo", "mega", "giga", "tera"};
    static const char *const binary[] = {"kibi", "mebi", "gibi", "tebi"};
    for (size_t i = 0; i < G_N_ELEMENTS(decimal); i++) {
        const char letter[] = {decimal[i][0], '\0'}, letter_i[] = {decimal[i][0], 'i', '\0'};
        if (take_unit_word(text, WORDS(decimal[i])))
            return pow(1000, (double)i + 1);
        /* "Kibit" is the prefix Ki before "bit", and not the prefix kibi. */
        const bool is_spelt_out = strlen(*text) > 4 && g_ascii_tolower((*text)[4]) == 'b';
        if ((is_spelt_out && take_unit_word(text, WORDS(binary[i]))) ||
            take_unit_word(text, WORDS(letter_i)))
            return pow(1024, (double)i + 1);
        if (take_unit_word(text, WORDS(letter)))
            return pow(1000, (double)i + 1);
    }
    return 1;
}

/* The case of the letter b tells bits from bytes, unless the whole unit was converted to one case.
 * Convention then decides some: "mbps" is in bits, and "mb" and "MB" are in bytes. */
static double bits_of_letter(const char *unit, const char *letter)
{
    const bool has_prefix = letter > unit;
    if (!letter[1])
        return *letter == 'B' || (has_prefix && g_ascii_islower(*unit)) ? 8 : 0;
    if (*letter == 'B')
        return g_ascii_isupper(letter[strlen(letter) - 1]) ? 0 : 8;
    return strcmp(letter, "bps") == 0 || !strchr("mgt", *unit) ? 1 : 0;
}

static traffic_unit split_traffic_unit(const char *text)
{
    traffic_unit unit = {.denominator = text, .is_word = true};
    unit.prefix = take_unit_prefix(&unit.denominator);
    if (take_unit_word(&unit.denominator, WORDS("bits", "bit"))) {
        unit.bits = 1;
    } else if (take_unit_word(&unit.denominator, WORDS("bytes", "byte", "octets", "octet"))) {
        unit.bits = 8;
    } else if (g_ascii_tolower(*unit.denominator) == 'b') {
        unit.bits = bits_of_letter(text, unit.denominator++);
        unit.is_word = false;
    }
    return unit;
}

static bool take_per(const char **text)
{
    return take_unit_word(text, WORDS(" / ", " /", "/ ", "/", " per ", "_per_", "-per-", "per"));
}

/* Returns the time that a denominator such as "ps", "_sec" or "/5min" names, or 0. */
static double denominator_seconds(const char *text)
{
    if (g_ascii_strcasecmp(text, "ps") == 0)
        return 1;
    /* Without "per", only seconds count, since "bytes_min" may be a minimum. */
    if (!take_per(&text))
        return take_unit_word(&text, WORDS("_", " ")) && measured_time_seconds(text) == 1;
    double count = 0;
    for (; g_ascii_isdigit(*text) && count < 1e6; text++)
        count = 10 * count + (*text - '0');
    return fmax(count, 1) * measured_time_seconds(text + (*text == ' ' || *text == '_'));
}

static bool is_per_sample(const char *text)
{
    return take_per(&text) && take_unit_word(&text, WORDS("sample", "interval", "period")) &&
           !*text;
}

double sim_measured_unit_size(const char *text, sim_dimension dimension)
{
    if (dimension == SIM_DIMENSION_TIME)
        return measured_time_seconds(text);
    const traffic_unit unit = split_traffic_unit(text);
    const double bits = unit.prefix * unit.bits;
    if (bits == 0)
        return 0;
    /* "Mbit" is short for Mbit/s, as in a scenario. The plural may mean a rate or a volume. */
    if (!*unit.denominator && unit.bits == 1 && unit.is_word && unit.prefix > 1)
        return dimension == SIM_DIMENSION_RATE && g_ascii_tolower(unit.denominator[-1]) == 't'
            ? bits : 0;
    if (dimension == SIM_DIMENSION_VOLUME)
        return !*unit.denominator || is_per_sample(unit.denominator) ? bits / 8 : 0;
    const double seconds = denominator_seconds(unit.denominator);
    return dimension == SIM_DIMENSION_RATE && seconds > 0 ? bits / seconds : 0;
}

double sim_measured_unit_stated(const char *text, sim_dimension *dimension)
{
    g_autofree char *plain = sim_spelling_plain(text);
    for (*dimension = SIM_DIMENSION_TIME; *dimension <= SIM_DIMENSION_RATE; (*dimension)++) {
        const sim_unit *unit = sim_spelling_unit(*dimension, plain);
        const double size = sim_measured_unit_size(plain, *dimension);
        if (size > 0 || unit)
            return size > 0 ? size : sim_unit_size(unit);
    }
    return 0;
}
