/* See quantities.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/check/quantities.h"

#include <string.h>

#include "analysis/base/each.h"
#include "sim/fit/read/titles.h"

/* Returns the title of the series' column without the words for traffic, a direction or a unit.
 * The caller frees the result with g_free. */
static char *words_of_column(const sim_throughput *series)
{
    const char *labels_end = series->has_labels ? strrchr(series->gateway, '"') : NULL;
    const char *column = labels_end ? labels_end + 1 : series->gateway;
    g_autofree char *words = sim_title_plain_words(g_strdup(column));
    return sim_title_key(words, column);
}

static bool has_plain_column(const sim_throughput *series)
{
    g_autofree char *words = words_of_column(series);
    return !*words;
}

static char *stem_of_column(const sim_throughput *series)
{
    return g_strstrip(sim_title_without(words_of_column(series), SIM_TITLE_SERIAL));
}

/* Beside a column such as "throughput", one such as "forecast" is hardly another site. */
static void doubt_columns_beside_plain(const sim_throughputs *all)
{
    g_autoptr(GHashTable) files = g_hash_table_new(NULL, NULL);
    ANALYSIS_EACH(const sim_throughput, series, all->counted)
        if (has_plain_column(series))
            g_hash_table_add(files, GINT_TO_POINTER(series->file));
    ANALYSIS_EACH(sim_throughput, series, all->counted)
        if (g_hash_table_contains(files, GINT_TO_POINTER(series->file)) &&
            !has_plain_column(series) && !series->is_selected && !sim_series_is_chosen(series) &&
            !sim_series_has_doubt(series, SIM_DOUBT_UNLIKE_OTHERS))
            sim_series_doubt(series, SIM_DOUBT_BESIDE_PLAIN);
}

/* Does the file have columns of packets, none of which is named after this series? "Madrid packets"
 * beside "Madrid" would show that the series is a site. */
static bool has_unrelated_packets(const sim_throughputs *all, const sim_throughput *series)
{
    g_autofree char *words = words_of_column(series);
    bool has_packets = false;
    ANALYSIS_EACH(const sim_throughput, other, all->all) {
        if (other->file != series->file || !other->is_skipped ||
            !sim_title_has(other->column, SIM_TITLE_PACKETS))
            continue;
        g_autofree char *other_words = sim_title_plain_words(g_strdup(other->column));
        if (strstr(other_words, words))
            return false;
        has_packets = true;
    }
    return has_packets;
}

/* Beside packets, a column without any sign of traffic may be a field of their headers. Only the
 * first series of each column is examined, since a column may have very many. */
static void doubt_columns_beside_packets(const sim_throughputs *all)
{
    enum { MOST_COLUMNS = 32 };
    g_autoptr(GHashTable) examined = g_hash_table_new(NULL, NULL);
    g_autoptr(GHashTable) suspect = g_hash_table_new(NULL, NULL);
    ANALYSIS_EACH(sim_throughput, series, all->counted) {
        gpointer column = (gpointer)series->column;
        if (series->origin != SIM_UNIT_FROM_USER || series->directions || series->is_selected ||
            sim_series_is_chosen(series) ||
            (!series->has_labels && all->kind != SIM_SERIES_BY_TITLE))
            continue;
        if (g_hash_table_size(examined) < MOST_COLUMNS && g_hash_table_add(examined, column) &&
            !sim_title_suggests_traffic(column) && has_unrelated_packets(all, series))
            g_hash_table_add(suspect, column);
        if (g_hash_table_contains(suspect, column))
            sim_series_doubt(series, SIM_DOUBT_BESIDE_PACKETS);
    }
}

/* Has neither the user nor an earlier warning said what this column is? */
static bool is_open_column(const sim_throughputs *all, const sim_throughput *series)
{
    return !series->is_selected && !sim_series_is_chosen(series) &&
           !sim_series_has_doubt(series, SIM_DOUBT_BESIDE_PLAIN) &&
           !sim_series_has_doubt(series, SIM_DOUBT_SEVERAL_QUANTITIES) &&
           !sim_series_has_doubt(series, SIM_DOUBT_ESTIMATE) &&
           (series->has_labels || all->kind == SIM_SERIES_BY_TITLE);
}

/* Is this a column of numbers that are not traffic, such as a latency? */
static bool is_other_quantity(const sim_throughput *series)
{
    return (series->is_skipped && series->has_values) ||
           sim_series_has_doubt(series, SIM_DOUBT_NO_UNIT) ||
           sim_series_has_doubt(series, SIM_DOUBT_TITLE_OF_NO_TRAFFIC) ||
           sim_series_has_doubt(series, SIM_DOUBT_TINY) ||
           sim_series_has_doubt(series, SIM_DOUBT_NEGATIVE);
}

/* Do the titles of the file name quantities rather than sites? They do if two or more columns hold
 * other quantities, and none of those repeats this stem, as "Madrid sessions" repeats "Madrid". */
static bool has_titles_of_quantities(const sim_throughputs *all, int file, const char *stem)
{
    g_autofree char *word = g_strdup_printf(" %s ", stem);
    guint n = 0;
    ANALYSIS_EACH(const sim_throughput, other, all->all) {
        if (other->file != file || !is_other_quantity(other))
            continue;
        g_autofree char *words = sim_title_without(sim_title_plain_words(g_strdup(other->name)),
                                                   SIM_TITLE_SERIAL);
        g_autofree char *padded = g_strdup_printf(" %s ", words);
        if (strstr(padded, word))
            return false;
        n++;
    }
    return n >= 2;
}

/* If each row names its site or gateway, its columns are probably different quantities too. */
static void doubt_columns_of_quantities(const sim_throughputs *all)
{
    g_autofree char *first = NULL;
    int file = 0;
    bool names_quantities = false;
    ANALYSIS_EACH(sim_throughput, series, all->counted) {
        g_autofree char *stem = stem_of_column(series);
        if (!first || series->file != file) {
            g_free(first);
            first = g_steal_pointer(&stem);
            file = series->file;
            names_quantities = series->has_labels || has_titles_of_quantities(all, file, first);
        } else if (names_quantities && strcmp(stem, first) != 0 && is_open_column(all, series)) {
            /* One warning about a column is enough. */
            sim_series_doubt(series, SIM_DOUBT_SEVERAL_QUANTITIES);
            sim_series_settle(series, SIM_DOUBT_STATISTIC);
        }
    }
}

/* Gateways of one site share its traffic evenly, so only different names are compared. */
static void doubt_alike_columns(const sim_throughputs *all, const sim_probes *probes)
{
    enum { MOST_COMPARED = 32 };
    if (all->counted->len > MOST_COMPARED)
        return;
    ANALYSIS_EACH(sim_throughput, series, all->counted) {
        g_autofree char *stem = stem_of_column(series);
        ANALYSIS_EACH(sim_throughput, other, all->counted) {
            g_autofree char *other_stem = stem_of_column(other);
            if (other->number < series->number && other->file == series->file &&
                other->directions == series->directions && strcmp(stem, other_stem) != 0 &&
                is_open_column(all, series) && sim_probes_are_alike(probes, series, other))
                sim_series_doubt(series, SIM_DOUBT_ALIKE);
        }
    }
}

/* A forecast or an allocation has the unit and the daily curve of traffic, and may have any level,
 * so the values cannot tell it from another site. */
static void doubt_estimates(const sim_throughputs *all)
{
    bool has_measured = false;
    ANALYSIS_EACH(const sim_throughput, series, all->counted)
        has_measured |= !sim_title_has(series->name, SIM_TITLE_ESTIMATE);
    ANALYSIS_EACH(sim_throughput, series, all->counted)
        if (has_measured && sim_title_has(series->name, SIM_TITLE_ESTIMATE) &&
            !series->is_selected && !sim_series_is_chosen(series) &&
            !sim_series_has_doubt(series, SIM_DOUBT_BESIDE_PLAIN) &&
            !sim_series_has_doubt(series, SIM_DOUBT_SEVERAL_QUANTITIES))
            sim_series_doubt(series, SIM_DOUBT_ESTIMATE);
}

void sim_quantities_check(const sim_throughputs *all, const sim_probes *probes)
{
    doubt_columns_beside_plain(all);
    doubt_columns_beside_packets(all);
    doubt_columns_of_quantities(all);
    doubt_estimates(all);
    doubt_alike_columns(all, probes);
}
