/* See sites.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/sites.h"

#include <string.h>

#include "analysis/base/each.h"
#include "analysis/base/format.h"
#include "sim/fit/read/titles.h"

/* Returns the words of a title that may appear in the scenario. */
static char *public_words(const char *gateway)
{
    if (sim_title_has(gateway, SIM_TITLE_USER))
        return g_strdup("");
    char *text = sim_title_site_label(gateway);
    if (!text)
        text = sim_title_without(g_strdup(gateway), SIM_TITLE_LABEL_KEY);
    return sim_title_plain_words(sim_title_without(text, SIM_TITLE_ADDRESS));
}

static char *without_serial_numbers(char *words)
{
    return sim_title_plain_words(sim_title_without(words, SIM_TITLE_SERIAL));
}

/* Returns what the gateways of one site have in common. */
static char *site_key_of(const sim_throughput *series, const char *words, sim_series_kind kind)
{
    const char *gateway = series->gateway;
    const bool is_named_site = series->role == SIM_ROLE_SITE;
    if (kind == SIM_SERIES_SESSIONS || (kind == SIM_SERIES_GATEWAYS && !is_named_site))
        return g_strdup("");
    char *label = sim_title_site_label(gateway);
    if (label)
        return label;
    g_autofree char *stem = without_serial_numbers(g_strdup(words));
    const bool is_site = kind == SIM_SERIES_SITES || sim_title_has(stem, SIM_TITLE_NUMBERED_SITE);
    /* A series that the user declares a gateway keeps its site only if its title has a site and a
     * number, as "lyon 2" does. */
    if (series->role == SIM_ROLE_GATEWAY && (is_site || strcmp(stem, words) == 0))
        return g_strdup("");
    g_autofree char *whole = sim_title_plain_words(g_strdup(gateway));
    return sim_title_key(is_site || is_named_site ? whole : stem, gateway);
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

/* The agents of a site are named by appending a number, so agent 10 of site1 and agent 0 of site11
 * would have the same name. Such a site is renamed site01. */
static void separate_numbered_sites(GPtrArray *names, GHashTable *taken)
{
    for (guint i = 0; i < names->len; i++) {
        char *name = names->pdata[i];
        const size_t length = strlen(name);
        bool is_prefix = false;
        ANALYSIS_EACH(const char, other, names)
            is_prefix |= other != name && g_str_has_prefix(other, name) &&
                         other[length] != '0' &&
                         !other[length + strspn(other + length, "0123456789")];
        if (!is_prefix)
            continue;
        size_t stem = length;
        while (g_ascii_isdigit(name[stem - 1]))
            stem--;
        g_autoptr(GString) padded = g_string_new(name);
        while (g_hash_table_contains(taken, padded->str))
            g_string_insert_c(padded, (gssize)stem, stem < length ? '0' : '_');
        g_hash_table_remove(taken, name);
        g_free(name);
        names->pdata[i] = g_strdup(padded->str);
        g_hash_table_add(taken, names->pdata[i]);
    }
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
    separate_numbered_sites(names, taken);
    for (guint i = 0; i < sites->len; i++) {
        sim_measured_site *site = sites->pdata[i];
        g_free(site->name);
        site->name = names->pdata[i];
    }
}

static const char *role_at_site(const sim_throughputs *all, const sim_throughput *series,
                                const sim_measured_site *site, guint n_sites)
{
    const bool is_gateway = site->gateways->len > 1 || all->kind == SIM_SERIES_GATEWAYS ||
                            series->role == SIM_ROLE_GATEWAY;
    const char *role = series->directions ? "direction"
                     : all->kind == SIM_SERIES_SESSIONS ? "session"
                     : is_gateway ? "gateway" : "site";
    return n_sites > 1 && (series->directions || is_gateway)
        ? analysis_print("%s at %s", role, site->name) : role;
}

GPtrArray *sim_sites_of_series(const sim_throughputs *all)
{
    GPtrArray *sites = g_ptr_array_new_with_free_func(free_measured_site);
    g_autoptr(GHashTable) by_key = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    /* This table has the number of each gateway within its site, from 1. */
    g_autoptr(GHashTable) numbers = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    g_autofree sim_measured_site **site_of = g_new0(sim_measured_site *, all->all->len + 1);
    ANALYSIS_EACH(const sim_throughput, series, all->counted) {
        if (!(series->mean_bps > 0))
            continue;
        g_autofree char *words = public_words(series->gateway);
        g_autofree char *key = site_key_of(series, words, all->kind);
        sim_measured_site *site = g_hash_table_lookup(by_key, key);
        if (!site) {
            site = g_new0(sim_measured_site, 1);
            site->name = g_steal_pointer(&words);
            site->gateways = g_array_new(FALSE, TRUE, sizeof(double));
            g_hash_table_insert(by_key, g_strdup(key), site);
            g_ptr_array_add(sites, site);
        }
        g_autofree char *id = g_strconcat(key, "/", series->words, NULL);
        guint number = GPOINTER_TO_UINT(g_hash_table_lookup(numbers, id));
        if (number == 0) {
            number = g_array_set_size(site->gateways, site->gateways->len + 1)->len;
            g_hash_table_insert(numbers, g_steal_pointer(&id), GUINT_TO_POINTER(number));
            if (number == 2 && all->kind == SIM_SERIES_BY_TITLE &&
                !sim_title_has(series->gateway, SIM_TITLE_SITE_LABEL))
                site->name = without_serial_numbers(site->name);
        }
        g_array_index(site->gateways, double, number - 1) += series->mean_bps;
        site->bps += series->mean_bps;
        site_of[series->number] = site;
    }
    name_measured_sites(sites);
    ANALYSIS_EACH(sim_throughput, series, all->counted)
        series->counts_as = site_of[series->number]
            ? role_at_site(all, series, site_of[series->number], sites->len) : "idle in that hour";
    return sites;
}
