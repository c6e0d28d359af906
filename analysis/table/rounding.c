/* See rounding.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "analysis/table/rounding.h"

#include <math.h>
#include <string.h>

#include "sim/units/unit.h"

static analysis_rounding rounded_scale_of(sim_dimension dimension, double size)
{
    const sim_unit *shown = sim_unit_for_rounded(dimension, size, NULL);
    return (analysis_rounding){sim_unit_size(shown), analysis_print(" %s", shown->symbol)};
}

analysis_rounding analysis_rounding_for(analysis_unit unit, double largest)
{
    static const analysis_rounding counts[] = {
        {1e9, " billion"}, {1e6, " million"}, {1e3, "k"}, {1, ""}};
    double size = fabs(largest);
    if (unit == ANALYSIS_SHARE)
        return (analysis_rounding){0.01, " %"};
    if (unit == ANALYSIS_SECONDS)
        return rounded_scale_of(SIM_DIMENSION_TIME, size);
    if (unit == ANALYSIS_SUMMED_SECONDS)
        return rounded_scale_of(SIM_DIMENSION_TIME, fmax(size, 1));
    /* Numbers of up to four digits need no prefix. */
    size_t i = 0;
    while (i < 3 && size < (i == 2 ? 10 : 1) * counts[i].by)
        i++;
    return unit == ANALYSIS_BYTES ? rounded_scale_of(SIM_DIMENSION_VOLUME, counts[i].by)
         : unit == ANALYSIS_RATE ? rounded_scale_of(SIM_DIMENSION_RATE, counts[i].by)
                                 : counts[i];
}

char *analysis_rounded_like(double value, double of)
{
    double size = fabs(of);
    int decimals = size >= 100 || of == 0 ? 0 : size >= 10 ? 1 : size >= 1 ? 2
                 : size >= 0.01 ? 3 : 4;
    if (value == round(value) && size >= 1)
        decimals = 0;
    g_autofree char *text = g_strdup_printf("%.*f", decimals, value);
    bool zero = strspn(text, "-0.") == strlen(text);
    return zero ? g_strdup("0") : g_steal_pointer(&text);
}

static const double LEAST_SIDE = 1e-6;      /* shorter sides of an interval are rounding errors */

/* Formats one side of an interval, with decimals that suit the mean and the longer side. */
static char *interval_side_text(double side, double longer, double mean)
{
    double of = MIN(MAX(10 * longer, fabs(mean)), 190 * longer);
    char *text = analysis_rounded_like(side, of);
    if (strcmp(text, "0") != 0 || longer < LEAST_SIDE)
        return text;
    g_free(text);
    return g_strdup_printf("%.*f", MAX(0, (int)ceil(-log10(longer))), side);
}

/* Format a value with this number of significant digits; a whole number has no decimals. */
static char *value_text(analysis_unit unit, double value, int significant)
{
    analysis_rounding s = analysis_rounding_for(unit, value);
    double shown = value / s.by;
    int before = shown == 0 ? 1 : (int)floor(log10(fabs(shown))) + 1;
    int decimals = shown == round(shown) ? 0 : CLAMP(significant - before, 0, 9);
    return g_strdup_printf("%.*f%s", decimals, shown, s.unit);
}

/* Removes the s of the first word that ends in s, except for words in -ous and units such as
 * "Mbit/s". */
static char *singular_of(const char *plural)
{
    g_auto(GStrv) words = g_strsplit(plural, " ", -1);
    for (char **word = words; *word; word++)
        if (g_str_has_suffix(*word, "s") && !g_str_has_suffix(*word, "ous") &&
            !strchr(*word, '/')) {
            (*word)[strlen(*word) - 1] = '\0';
            break;
        }
    return g_strjoinv(" ", words);
}

char *analysis_value_with_noun(const analysis_metric_row *row, double value)
{
    g_autofree char *text = value_text(row->unit, value, 3);
    if (!row->noun)
        return g_steal_pointer(&text);
    g_autofree char *noun = strcmp(text, "1") == 0 ? singular_of(row->noun) : g_strdup(row->noun);
    return g_strdup_printf("%s %s", text, noun);
}

char *analysis_interval_sides(const analysis_interval *i, double mean, double by,
                              const analysis_marks *marks)
{
    double up = (i->high - mean) / by, down = (mean - i->low) / by, longer = fmax(up, down);
    if (!i->known)
        return g_strdup("");
    /* An interval within the fourth digit of the mean is rounded up to that digit. */
    const double digit = fmin(1, pow(10, floor(log10(fabs(mean / by))) - 3));
    if (longer >= LEAST_SIDE && longer < digit)
        up = down = longer = digit;
    g_autofree char *a = interval_side_text(up, longer, mean / by);
    g_autofree char *b = interval_side_text(down, longer, mean / by);
    /* An interval that was cut at 1 would seem to exceed it, if both sides had the longer one. */
    const bool is_cut = i->high == 1 && up < down;
    return (analysis_interval_even(i, mean) && !is_cut) || strcmp(a, b) == 0
        ? g_strconcat(marks->even, up > down ? a : b, NULL)
        : g_strconcat(marks->up, a, marks->down, b, marks->end, NULL);
}

char *analysis_difference_text(const analysis_metric_row *row, const analysis_paired *d)
{
    double low = d->interval.low, high = d->interval.high, mean = d->difference.mean;
    if (d->n == 0)
        return g_strdup("-");
    double largest = MAX(fabs(mean), d->interval.known ? MAX(fabs(low), fabs(high)) : 0);
    analysis_rounding s = analysis_rounding_for(row->unit, largest);
    const char *unit = row->unit == ANALYSIS_SHARE ? " pp" : s.unit;
    g_autofree char *middle = analysis_rounded_like(mean / s.by, largest / s.by);
    const char *plus = mean > 0 ? "+" : "";
    if (!d->interval.known)
        return g_strconcat(plus, middle, unit, NULL);
    g_autofree char *a = analysis_rounded_like(low / s.by, largest / s.by);
    g_autofree char *b = analysis_rounded_like(high / s.by, largest / s.by);
    return g_strconcat(plus, middle, " [", a, ", ", b, "]", unit, NULL);
}
