/* See series_names.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/series_names.h"

#include <math.h>
#include <string.h>

#include "analysis/base/each.h"

#define WORDS(list) "(?<![a-z0-9])(" list ")(?![a-z0-9])"
#define TRAFFIC_WORDS "throughput|traffic|bandwidth|i?rate|bytes|bits|octets"

typedef enum title_part {
    DIRECTION, TOTAL, STATISTIC, SESSION_COUNT, OTHER_QUANTITY, USER, ADDRESS, SITE_LABEL,
    LABEL_KEY, TRAFFIC, FILLER, NUMBERED_SITE, SERIAL, BETWEEN_WORDS, TITLE_PARTS
} title_part;

static const char *const title_patterns[TITLE_PARTS] = {
    [DIRECTION] = WORDS("in|out|(in|out)(bound|put|going|coming)|ingress|egress|rx|tx|ul|dl|recv|"
                        "received?|sent|send|transmit(ted)?|(up|down)(link|load|stream)?"),
    /* The names of Prometheus counters end in _total. */
    [TOTAL] = "(?<!bytes_|bits_|octets_)"
              WORDS("totale?|sum(?! *(\\(|by))|all|overall|gesamt|summe"),
    [SESSION_COUNT] = WORDS("sessions|users|clients|connections|subscribers|peers"),
    [STATISTIC] = WORDS("max(imum)?(?! *(\\(|by))|minimum|(?<![0-9][ -])min|peak|p9[059]|9[059]th|"
                        "percentile|capacity|limit|threshold"),
    [OTHER_QUANTITY] = "%|" WORDS("packets|pkts|[km]?pps|cpu|memory|latency|rtt|errors|drops|"
                                  "discards|loss|percent"),
    [USER] = "@|" WORDS("(user|common|client|peer|public|subscriber|customer|account|login)"
                        "[ _-]?(name|id|key)?|cn|e-?mail|imsi|supi|msisdn") "=",
    [ADDRESS] = "[^\\s\",{}=]*(@|\\w\\.\\w|::|\\w:\\w+:\\w|\\d+([-_]\\d+){3}|"
                "[0-9a-f]{2}(-[0-9a-f]{2}){5}|[0-9a-f]{12}|\\d{7}|[\\w+/]{43}=)[^\\s\",{}]*",
    [SITE_LABEL] = WORDS("site|location|region|pop|dc|city") "[ _]?(?:name|id)?=\"([^\"]*)\"",
    [LABEL_KEY] = "[\\w -]*=(?=\")",
    [TRAFFIC] = WORDS(TRAFFIC_WORDS),
    [FILLER] = WORDS("value|mean|avg|" TRAFFIC_WORDS),
    [NUMBERED_SITE] = "^(site|location|region|pop|dc|city|datacenter)$",
    [SERIAL] = "[0-9]+|" WORDS("[a-z]"),
    [BETWEEN_WORDS] = "[^a-z0-9]+",
};

/* The patterns are compiled once, and kept until the program ends. */
static const GRegex *title_regex(title_part part)
{
    static GRegex *compiled[TITLE_PARTS];
    if (!compiled[part])
        compiled[part] = g_regex_new(title_patterns[part], G_REGEX_CASELESS | G_REGEX_RAW, 0, NULL);
    return compiled[part];
}

static bool title_has(const char *title, title_part part)
{
    return g_regex_match(title_regex(part), title, 0, NULL);
}

bool sim_title_has_direction(const char *title) { return title_has(title, DIRECTION); }
bool sim_title_names_user(const char *title) { return title_has(title, USER); }

bool sim_title_is_other_quantity(const char *title)
{
    const bool counts_sessions = title_has(title, SESSION_COUNT) && !title_has(title, TRAFFIC) &&
                                 !title_has(title, DIRECTION);
    return (counts_sessions || title_has(title, OTHER_QUANTITY)) &&
           sim_unit_in_title(title, SIM_DIMENSION_RATE, NULL) == 0;
}

/* Frees the text, and returns it with a blank in place of each such part. */
static char *blank_out(char *text, title_part part)
{
    char *rest = g_regex_replace_literal(title_regex(part), text, -1, 0, " ", 0, NULL);
    g_free(text);
    return rest ? rest : g_strdup("");
}

/* Frees the text, and returns its words in lower-case ASCII, separated by single blanks. */
static char *plain_words(char *text)
{
    g_autofree char *ascii = g_str_to_ascii(text, "C");
    g_free(text);
    return g_strstrip(blank_out(g_ascii_strdown(ascii, -1), BETWEEN_WORDS));
}

/* Frees the words, and returns them with the letters of the title that are not Latin. Names in
 * other scripts have no plain words, and differ only in those letters. */
static char *with_other_scripts(char *words, const char *title)
{
    GString *key = g_string_new(words);
    g_free(words);
    for (; *title; title = g_utf8_next_char(title)) {
        const gunichar c = g_utf8_get_char(title);
        if (g_unichar_isalpha(c) && g_unichar_get_script(c) != G_UNICODE_SCRIPT_LATIN)
            g_string_append_unichar(key, c);
    }
    return g_string_free(key, FALSE);
}

/* The series of one gateway differ only in their directions and units. */
static char *gateway_of_title(const char *title)
{
    char *rest;
    sim_unit_in_title(title, SIM_DIMENSION_RATE, &rest);
    return blank_out(blank_out(rest, DIRECTION), FILLER);
}

int sim_title_rank(const char *title)
{
    enum { SUBTOTAL = 1, TOTAL_OF_DIRECTION, GRAND_TOTAL, IS_STATISTIC, IS_OTHER = 8 };
    int rank = 0;
    if (title_has(title, TOTAL)) {
        g_autofree char *valid = g_utf8_make_valid(title, -1);
        g_autofree char *rest = blank_out(blank_out(gateway_of_title(valid), LABEL_KEY), TOTAL);
        g_autofree char *words = plain_words(g_steal_pointer(&rest));
        rank = *words ? SUBTOTAL : title_has(title, DIRECTION) ? TOTAL_OF_DIRECTION : GRAND_TOTAL;
    }
    return rank + (title_has(title, STATISTIC) ? IS_STATISTIC : 0) +
           (sim_title_is_other_quantity(title) ? IS_OTHER : 0);
}

/* The words of a title that may appear in the scenario. */
static char *public_words(const char *gateway)
{
    g_autoptr(GMatchInfo) label = NULL;
    if (title_has(gateway, USER))
        return g_strdup("");
    char *text = g_regex_match(title_regex(SITE_LABEL), gateway, 0, &label)
        ? g_match_info_fetch(label, 2) : blank_out(g_strdup(gateway), LABEL_KEY);
    return plain_words(blank_out(text, ADDRESS));
}

/* What the gateways of one site have in common. */
static char *site_key_of(const char *gateway, const char *words, sim_series_kind kind)
{
    if (kind == SIM_SERIES_GATEWAYS || kind == SIM_SERIES_SESSIONS)
        return g_strdup("");
    g_autoptr(GMatchInfo) label = NULL;
    if (g_regex_match(title_regex(SITE_LABEL), gateway, 0, &label))
        return g_match_info_fetch(label, 2);
    g_autofree char *stem = plain_words(blank_out(g_strdup(words), SERIAL));
    bool is_site = kind == SIM_SERIES_SITES || title_has(stem, NUMBERED_SITE);
    return with_other_scripts(is_site ? plain_words(g_strdup(gateway)) : g_steal_pointer(&stem),
                              gateway);
}

static void free_measured_site(void *data)
{
    sim_measured_site *site = data;
    g_array_unref(site->gateways);
    g_free(site->name);
    g_free(site);
}

static bool is_word_of_all_sites(const GPtrArray *sites, const char *word)
{
    ANALYSIS_EACH(const sim_measured_site, site, sites) {
        g_auto(GStrv) words = g_strsplit(site->name, " ", -1);
        if (!g_strv_contains((const char *const *)words, word))
            return false;
    }
    return true;
}

/* Replaces the words in the name of each site by those that distinguish it. */
static void name_measured_sites(GPtrArray *sites)
{
    enum { LONGEST = 24 };
    g_autoptr(GPtrArray) names = g_ptr_array_new();
    g_autoptr(GHashTable) taken = g_hash_table_new(g_str_hash, g_str_equal);
    ANALYSIS_EACH(const sim_measured_site, site, sites) {
        g_auto(GStrv) words = g_strsplit(site->name, " ", -1);
        GString *name = g_string_new(NULL);
        for (char **word = words; *word; word++)
            if (name->len + strlen(*word) < LONGEST && !is_word_of_all_sites(sites, *word))
                g_string_append_printf(name, "%s%s", name->len ? "_" : "", *word);
        if (name->len > 0 && (name->len == 1 || !g_ascii_isalpha(*name->str)))
            g_string_prepend(name, g_ascii_isalpha(*name->str) ? "site_" : "site");
        for (guint n = names->len + 1;
             name->len == 0 || g_hash_table_contains(taken, name->str); n++)
            g_string_printf(name, "site%u", n);
        g_hash_table_add(taken, name->str);
        g_ptr_array_add(names, g_string_free(name, FALSE));
    }
    for (guint i = 0; i < sites->len; i++) {
        sim_measured_site *site = sites->pdata[i];
        g_free(site->name);
        site->name = names->pdata[i];
    }
}

GPtrArray *sim_sites_of_series(const sim_throughputs *series, sim_series_kind kind)
{
    GPtrArray *sites = g_ptr_array_new_with_free_func(free_measured_site);
    g_autoptr(GHashTable) by_key = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    /* The number of each gateway within its site, from 1. */
    g_autoptr(GHashTable) numbers = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    ANALYSIS_EACH(const sim_throughput, one, series->all) {
        if (!(one->mean_bps > 0))
            continue;
        g_autofree char *title = g_utf8_make_valid(one->title, -1);
        g_autofree char *gateway = gateway_of_title(title), *words = public_words(gateway);
        g_autofree char *key = site_key_of(gateway, words, kind);
        sim_measured_site *site = g_hash_table_lookup(by_key, key);
        if (!site) {
            site = g_new0(sim_measured_site, 1);
            site->name = g_steal_pointer(&words);
            site->gateways = g_array_new(FALSE, TRUE, sizeof(double));
            g_hash_table_insert(by_key, g_strdup(key), site);
            g_ptr_array_add(sites, site);
        }
        g_autofree char *plain = with_other_scripts(plain_words(g_strdup(gateway)), gateway);
        g_autofree char *id = g_strconcat(key, "/", plain, NULL);
        guint number = GPOINTER_TO_UINT(g_hash_table_lookup(numbers, id));
        if (number == 0) {
            number = g_array_set_size(site->gateways, site->gateways->len + 1)->len;
            g_hash_table_insert(numbers, g_steal_pointer(&id), GUINT_TO_POINTER(number));
            if (number == 2 && kind == SIM_SERIES_BY_TITLE && !title_has(gateway, SITE_LABEL))
                site->name = plain_words(blank_out(site->name, SERIAL));
        }
        g_array_index(site->gateways, double, number - 1) += one->mean_bps;
        site->bps += one->mean_bps;
    }
    name_measured_sites(sites);
    return sites;
}
