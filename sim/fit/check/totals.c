/* See totals.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/check/totals.h"

#include <math.h>
#include <string.h>

#include "analysis/base/each.h"
#include "sim/fit/read/titles.h"

/* These bound the work for files with thousands of series. */
enum { MOST_TESTED_AS_SUMS = 32, MOST_TESTED_AS_COPIES = 200, MOST_TITLED_TOTALS = 2000 };

/* What the title of a series says about its relation to others. */
typedef struct titled_series {
    sim_throughput *series;
    GStrv words;                /* without those for totals and statistics */
    bool is_total, is_statistic;
    int priority;               /* Totals with a higher one are settled first. */
    bool has_total;             /* A total has been left out in favour of this series. */
} titled_series;

static titled_series title_of_series(sim_throughput *series)
{
    g_autofree char *name = sim_title_without(g_strdup(series->name), SIM_TITLE_LABEL_KEY);
    char *rest = g_strdup(series->words);
    static const sim_title_part parts[] = {SIM_TITLE_TOTAL, SIM_TITLE_STATISTIC,
                                           SIM_TITLE_OTHER_QUANTITY};
    for (size_t i = 0; i < G_N_ELEMENTS(parts); i++)
        rest = sim_title_without(rest, parts[i]);
    const titled_series titled = {
        .series = series, .words = g_strsplit(rest, " ", -1),
        .is_total = sim_title_has(name, SIM_TITLE_TOTAL) && !sim_series_is_chosen(series),
        .is_statistic = series->may_be_other_quantity || sim_title_has(name, SIM_TITLE_STATISTIC)};
    g_free(rest);
    return titled;
}

static guint count_title_words(const titled_series *titled)
{
    guint n = 0;
    for (char **word = titled->words; *word; word++)
        n += **word != '\0';
    return n;
}

/* "Paris gw1 in" falls under "Paris total" and "Total in", but not under "Lyon total". */
static bool falls_under_title(const titled_series *part, const titled_series *whole)
{
    for (char **word = whole->words; *word; word++)
        if (**word && !g_strv_contains((const char *const *)part->words, *word))
            return false;
    return !whole->series->directions || part->series->directions & whole->series->directions;
}

/* ---- by title ------------------------------------------------------------------------------- */

static void leave_out_statistics(const GArray *all)
{
    g_autoptr(GPtrArray) plain = g_ptr_array_new();
    ANALYSIS_EACH_IN(titled_series, titled, all)
        if (!titled->is_statistic)
            g_ptr_array_add(plain, titled);
    ANALYSIS_EACH_IN(const titled_series, titled, all) {
        if (!titled->is_statistic || plain->len == 0)
            continue;
        bool has_counterpart = sim_series_is_constant(titled->series);
        for (guint i = 0; i < plain->len && !has_counterpart; i++)
            has_counterpart = falls_under_title(plain->pdata[i], titled);
        if (has_counterpart)
            sim_series_leave_out(titled->series, "ignored: statistic");
        else if (!sim_series_is_chosen(titled->series))
            sim_series_doubt(titled->series, SIM_DOUBT_STATISTIC);
    }
}

static void settle_total_with_parts(sim_throughput *total, const GPtrArray *parts, double ratio)
{
    if (ratio >= 0.95) {
        sim_series_leave_out(total, "total, not added");
        if (ratio > 1.1)
            sim_series_doubt(total, SIM_DOUBT_TOTAL_BELOW_PARTS);
        return;
    }
    sim_series_doubt(total, SIM_DOUBT_TOTAL_ABOVE_PARTS);
    ANALYSIS_EACH(sim_throughput, part, parts)
        sim_series_leave_out(part, "ignored: in a total");
}

/* The parts are the series that fall under the total's title. If there are none, the series that
 * have no total yet may be its parts under other names. */
static void settle_titled_total(const GArray *all, titled_series *total, const sim_probes *probes)
{
    g_autoptr(GPtrArray) parts = g_ptr_array_new(), unclaimed = g_ptr_array_new();
    ANALYSIS_EACH_IN(titled_series, other, all) {
        if (other->is_total || other->series->left_out)
            continue;
        if (falls_under_title(other, total)) {
            g_ptr_array_add(parts, other->series);
            other->has_total = true;
        } else if (!other->has_total) {
            g_ptr_array_add(unclaimed, other->series);
        }
    }
    if (parts->len > 0)
        settle_total_with_parts(total->series, parts,
                                sim_probes_ratio(probes, total->series, parts));
    else if (unclaimed->len > 0 && sim_probes_mismatch(probes, total->series, unclaimed, 1) < 0.03)
        sim_series_leave_out(total->series, "total, not added");
    else if (unclaimed->len > 0)
        sim_series_doubt(total->series, SIM_DOUBT_TOTAL_WITHOUT_PARTS);
}

/* A total that is kept is a part of wider ones, so narrow totals are settled first. Among equally
 * narrow ones, those that have parts come first, so that no other total claims these parts. */
static int priority_of_total(const GArray *all, const titled_series *total)
{
    bool has_parts = false;
    for (guint i = 0; i < all->len && !has_parts; i++) {
        const titled_series *other = &g_array_index(all, titled_series, i);
        has_parts = !other->is_total && !other->series->left_out && falls_under_title(other, total);
    }
    return 4 * (int)MIN(count_title_words(total), 8) + 2 * (total->series->directions != 0) +
           has_parts;
}

static void leave_out_titled_totals(const GArray *all, const sim_probes *probes)
{
    enum { HIGHEST_PRIORITY = 35 };
    g_autoptr(GPtrArray) totals = g_ptr_array_new();
    ANALYSIS_EACH_IN(titled_series, titled, all)
        if (titled->is_total && !titled->series->left_out && totals->len < MOST_TITLED_TOTALS) {
            titled->priority = priority_of_total(all, titled);
            g_ptr_array_add(totals, titled);
        }
    for (int priority = HIGHEST_PRIORITY; priority >= 0; priority--) {
        ANALYSIS_EACH(titled_series, total, totals)
            if (total->priority == priority)
                settle_titled_total(all, total, probes);
        ANALYSIS_EACH(titled_series, total, totals)
            if (total->priority == priority) {
                total->is_total = false;
                total->has_total = true;
            }
    }
}

/* ---- by placeholder labels ------------------------------------------------------------------- */

typedef struct labelled_series {
    sim_throughput *series;
    GStrv pieces;               /* its title, split at quotes: the odd pieces are label values */
    int breadth;                /* 0 without placeholders; higher for a total than for its parts */
} labelled_series;

static bool is_blank_label(const char *value)
{
    static const char *const blanks[] = {"", "-", "--", "*", "n/a", "N/A", "null", "NULL", NULL};
    return g_strv_contains(blanks, value);
}

/* Does a label other than the one at `at` have this name? Numbers coincide by chance. */
static bool has_name_elsewhere(GStrv pieces, guint at, const char *name)
{
    for (guint i = 0; pieces[i]; i++)
        if (i % 2 == 1 && i != at && strcmp(pieces[i], name) == 0)
            return name[strspn(name, "0123456789")] != '\0';
    return false;
}

static labelled_series labels_of_series(sim_throughput *series)
{
    GStrv pieces = g_strsplit(series->title, "\"", -1);
    int breadth = 0;
    for (guint i = 1; pieces[i - 1] && pieces[i]; i += 2)
        breadth += is_blank_label(pieces[i]) ? 2 : has_name_elsewhere(pieces, i, pieces[i]);
    return (labelled_series){series, pieces, breadth};
}

/* Does `part` differ from `whole` only in labels that are placeholders there? For example,
 * machine="gw1" adapter="eth0" falls under machine="gw1" with the adapter "", "-" or "gw1". */
static bool falls_under_labels(GStrv part, GStrv whole)
{
    guint i = 0;
    for (; part[i] && whole[i]; i++) {
        if (strcmp(part[i], whole[i]) == 0 || (i % 2 == 1 && is_blank_label(whole[i])))
            continue;
        if (!has_name_elsewhere(whole, i, whole[i]) || !has_name_elsewhere(part, i, whole[i]))
            return false;
    }
    return !part[i] && !whole[i];
}

static int by_label_breadth(const void *a, const void *b)
{
    return ((const labelled_series *)a)->breadth - ((const labelled_series *)b)->breadth;
}

/* A row with a placeholder may be the total of the rows that have a real label there, or the
 * remaining traffic. Its values decide. */
static void settle_unlabelled_total(const GArray *all, const labelled_series *total,
                                    const sim_probes *probes)
{
    g_autoptr(GPtrArray) parts = g_ptr_array_new();
    ANALYSIS_EACH_IN(const labelled_series, other, all)
        if (other->breadth < total->breadth && !other->series->left_out &&
            falls_under_labels(other->pieces, total->pieces))
            g_ptr_array_add(parts, other->series);
    if (parts->len == 0)
        return;
    /* Two balanced links also have nearly equal values, so a single part must be a copy. */
    if (sim_probes_mismatch(probes, total->series, parts, 1) < (parts->len > 1 ? 0.015 : 0.002))
        sim_series_leave_out(total->series, "total, not added");
    else if (sim_probes_ratio(probes, total->series, parts) < 2)
        sim_series_doubt(total->series, SIM_DOUBT_EMPTY_LABEL);
}

static void leave_out_unlabelled_totals(const GPtrArray *series, const sim_probes *probes)
{
    g_autoptr(GArray) all = g_array_new(FALSE, FALSE, sizeof(labelled_series));
    ANALYSIS_EACH(sim_throughput, one, series) {
        const labelled_series entry = labels_of_series(one);
        g_array_append_val(all, entry);
    }
    g_array_sort(all, by_label_breadth);
    guint tested = 0;
    ANALYSIS_EACH_IN(const labelled_series, total, all)
        if (total->breadth > 0 && !total->series->left_out &&
            !sim_series_is_chosen(total->series) && tested++ < MOST_TITLED_TOTALS)
            settle_unlabelled_total(all, total, probes);
    ANALYSIS_EACH_IN(labelled_series, entry, all)
        g_strfreev(entry->pieces);
}

/* ---- by value ------------------------------------------------------------------------------- */

bool sim_series_is_copy(const sim_probes *probes, const sim_throughput *series,
                        sim_throughput *original)
{
    const bool has_same_title = strcmp(series->words, original->words) == 0 &&
                                series->directions == original->directions;
    if (!has_same_title || (series->dimension == original->dimension &&
                            series->is_counter == original->is_counter &&
                            strcmp(series->unit_text, original->unit_text) == 0))
        return false;
    g_autoptr(GPtrArray) single = g_ptr_array_new();
    g_ptr_array_add(single, original);
    /* The tolerance covers a megabyte of 2^20 bytes, and rates that are sampled, not averaged. */
    return fabs(sim_probes_ratio(probes, series, single) - 1) < 0.15;
}

static void leave_out_copies(const GPtrArray *all, const sim_probes *probes)
{
    for (guint i = 1; i < MIN(all->len, MOST_TESTED_AS_COPIES); i++)
        for (guint k = 0; k < i; k++) {
            sim_throughput *series = all->pdata[i], *original = all->pdata[k];
            if (!series->left_out && !original->left_out &&
                sim_series_is_copy(probes, series, original))
                sim_series_leave_out(series, "ignored: a copy");
        }
}

static int by_series_level(const void *a, const void *b)
{
    const sim_throughput *x = *(sim_throughput *const *)a, *y = *(sim_throughput *const *)b;
    return x->level_bps != y->level_bps ? (x->level_bps < y->level_bps ? -1 : 1)
                                        : (x->number > y->number) - (x->number < y->number);
}

/* Returns the other counted series. Unless `directions` is 0, they must have that direction. */
static GPtrArray *possible_parts(const GPtrArray *all, const sim_throughput *whole,
                                 unsigned directions)
{
    GPtrArray *parts = g_ptr_array_new();
    ANALYSIS_EACH(sim_throughput, other, all)
        if (other != whole && !other->left_out && (!directions || other->directions & directions))
            g_ptr_array_add(parts, other);
    return parts;
}

/* Series that follow exactly the same curve cannot prove a sum. An exact match with three or more
 * of them is still unlikely to be a coincidence. */
static void settle_possible_sum(sim_throughput *whole, const GPtrArray *parts,
                                const sim_probes *probes)
{
    const bool is_proven = sim_probes_prove_sum(probes, whole, parts);
    const double mismatch = sim_probes_mismatch(probes, whole, parts, 1);
    const bool is_likely = parts->len >= 3 && mismatch < 0.002;
    const bool is_possible = mismatch < 0.004 ||
        (mismatch < 0.05 && mismatch < 0.7 * sim_probes_best_single(probes, whole, parts));
    if ((is_proven || is_likely) && sim_series_leave_out(whole, "total, by its values")) {
        if (!is_proven)
            sim_series_doubt(whole, SIM_DOUBT_EXACT_SUM);
    } else if (is_proven || is_possible) {
        sim_series_doubt(whole, SIM_DOUBT_SUM);
    }
}

/* The series are tested from small to large, so that subtotals go before the grand total. */
void sim_totals_leave_out_sums(const GPtrArray *all, const sim_probes *probes)
{
    g_autoptr(GPtrArray) ascending = possible_parts(all, NULL, 0);
    g_ptr_array_sort(ascending, by_series_level);
    for (guint i = MAX(ascending->len, MOST_TESTED_AS_SUMS) - MOST_TESTED_AS_SUMS;
         i < ascending->len; i++) {
        sim_throughput *whole = ascending->pdata[i];
        if (sim_series_is_constant(whole) || sim_series_is_confirmed(whole))
            continue;
        g_autoptr(GPtrArray) parts = possible_parts(all, whole, whole->directions);
        if (parts->len >= 2)
            settle_possible_sum(whole, parts, probes);
    }
}

void sim_totals_leave_out(const GPtrArray *series, const sim_probes *probes)
{
    g_autoptr(GArray) titled = g_array_new(FALSE, FALSE, sizeof(titled_series));
    ANALYSIS_EACH(sim_throughput, one, series) {
        const titled_series entry = title_of_series(one);
        g_array_append_val(titled, entry);
    }
    leave_out_copies(series, probes);
    leave_out_statistics(titled);
    leave_out_unlabelled_totals(series, probes);
    leave_out_titled_totals(titled, probes);
    sim_totals_leave_out_sums(series, probes);
    ANALYSIS_EACH_IN(titled_series, entry, titled)
        g_strfreev(entry->words);
}
