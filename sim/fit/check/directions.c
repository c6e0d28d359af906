/* See directions.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/check/directions.h"

#include <string.h>

#include "analysis/base/each.h"
#include "sim/fit/read/titles.h"

/* FIRST_WORDS has the bits of "in", "rx" and "up" (see sim_title_directions). ASSIGNED marks a
 * direction that the user has assigned. */
enum { FIRST_WORDS = 0x15, ASSIGNED = 0x40 };

/* Returns the bits of the pairs of which both words occur. */
static unsigned complete_pairs(unsigned directions)
{
    return (directions & directions >> 1 & FIRST_WORDS) * 3;
}

static void set_gateway_words(sim_throughput *series, bool is_direction)
{
    g_autofree char *title = g_utf8_make_valid(series->title, -1);
    const sim_title_unit unit = sim_title_traffic_unit(title);
    const bool is_unit = unit.trust > SIM_UNIT_IN_NAME || series->origin == SIM_UNIT_FROM_FILE;
    char *rest = sim_title_without_unit(title, is_unit ? unit : (sim_title_unit){0});
    rest = sim_title_without(rest, SIM_TITLE_PER_SECOND);
    if (is_direction)
        rest = sim_title_without(rest, SIM_TITLE_DIRECTION);
    g_free(series->gateway);
    g_free(series->words);
    series->gateway = sim_title_without(rest, SIM_TITLE_FILLER);
    g_autofree char *plain = sim_title_plain_words(
        sim_title_without(g_strdup(series->gateway), SIM_TITLE_LABEL_KEY));
    series->words = sim_title_key(plain, series->gateway);
}

/* The directions that the user assigns have unknown words, such as "entrada" and "salida". These
 * are the words without digits that not all of those titles have. */
static void remove_assigned_directions(const GPtrArray *assigned)
{
    g_autoptr(GHashTable) titles = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    ANALYSIS_EACH(const sim_throughput, series, assigned) {
        g_auto(GStrv) words = g_strsplit(series->words, " ", -1);
        for (char **word = words; *word; word++) {
            const guint n = GPOINTER_TO_UINT(g_hash_table_lookup(titles, *word));
            g_hash_table_insert(titles, g_strdup(*word), GUINT_TO_POINTER(n + 1));
        }
    }
    ANALYSIS_EACH(sim_throughput, series, assigned) {
        g_auto(GStrv) words = g_strsplit(series->words, " ", -1);
        /* With several gateways, a direction is the word that half of the titles have. */
        for (guint i = g_strv_length(words); i-- > 0;)
            if (2 * GPOINTER_TO_UINT(g_hash_table_lookup(titles, words[i])) == assigned->len &&
                (assigned->len == 2 || !strpbrk(words[i], "0123456789"))) {
                *words[i] = '\0';
                if (assigned->len > 2)
                    break;
            }
        g_autofree char *joined = g_strjoinv(" ", words);
        g_free(series->gateway);
        g_free(series->words);
        series->gateway = g_strdup(g_strstrip(joined));
        series->words = g_strdup(joined);
    }
}

/* Returns a table from the words of each gateway to all directions that its series have. */
static GHashTable *directions_by_gateway(const GPtrArray *all)
{
    GHashTable *table = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    ANALYSIS_EACH(const sim_throughput, series, all) {
        const unsigned others = GPOINTER_TO_UINT(g_hash_table_lookup(table, series->words));
        g_hash_table_insert(table, g_strdup(series->words),
                            GUINT_TO_POINTER(others | series->directions));
    }
    return table;
}

void sim_directions_find(const GPtrArray *all)
{
    bool all_have_one = true;
    ANALYSIS_EACH(sim_throughput, series, all) {
        const bool is_place = !series->has_labels &&
                              (series->role == SIM_ROLE_SITE || series->role == SIM_ROLE_GATEWAY);
        series->directions = is_place ? 0 : sim_title_directions(series->name);
        set_gateway_words(series, true);
        all_have_one &= (series->directions && !sim_title_has(series->name, SIM_TITLE_PREPOSITION))
                        || sim_title_has(series->name, SIM_TITLE_TOTAL);
    }
    g_autoptr(GHashTable) gateways = directions_by_gateway(all);
    unsigned agreed = 0;
    ANALYSIS_EACH(const sim_throughput, series, all)
        agreed |= complete_pairs(GPOINTER_TO_UINT(g_hash_table_lookup(gateways, series->words)));
    g_autoptr(GPtrArray) assigned = g_ptr_array_new();
    ANALYSIS_EACH(sim_throughput, series, all) {
        /* "Bytes received" and "Upload (Mbit/s)" name no place, whatever the other titles are. */
        const bool names_no_place = !*series->words && series->origin == SIM_UNIT_FROM_FILE &&
                                    !sim_title_has(series->name, SIM_TITLE_PREPOSITION);
        if (series->role == SIM_ROLE_DIRECTION && !series->directions) {
            series->directions = ASSIGNED;
            g_ptr_array_add(assigned, series);
        } else if (!all_have_one && !(series->directions & agreed) && !names_no_place &&
                   series->role != SIM_ROLE_DIRECTION) {
            series->directions = 0;
        }
        if (!series->directions && !sim_title_has(series->name, SIM_TITLE_PREPOSITION))
            set_gateway_words(series, false);
    }
    remove_assigned_directions(assigned);
}

void sim_directions_check(const GPtrArray *all)
{
    g_autoptr(GHashTable) gateways = directions_by_gateway(all);
    guint n_assigned = 0;
    ANALYSIS_EACH(const sim_throughput, series, all)
        n_assigned += series->directions == ASSIGNED;
    ANALYSIS_EACH(sim_throughput, series, all) {
        const unsigned both = GPOINTER_TO_UINT(g_hash_table_lookup(gateways, series->words));
        const bool has_opposite = series->directions == ASSIGNED ? n_assigned > 1
            : both != series->directions || complete_pairs(both) != 0;
        if (series->directions && !has_opposite)
            sim_series_doubt(series, SIM_DOUBT_ONE_DIRECTION);
    }
}
