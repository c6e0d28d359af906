/* See mirrors.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/check/mirrors.h"

#include <math.h>
#include <string.h>

#include "analysis/base/each.h"
#include "sim/fit/read/titles.h"

/* Every pair of interfaces is compared, so their number is limited. */
enum { MOST_COMPARED_SERIES = 200 };

/* The headers of a tunnel make its packets up to about 10 % larger on the outer interface. */
static const double forwarding_tolerance = 0.1;
static const double copy_tolerance = 0.01, loopback_tolerance = 1e-4;

/* The two directions of one interface or gateway. */
typedef struct duplex_pair {
    sim_throughput *larger, *smaller;
} duplex_pair;

/* An interface with less than 1 % of the traffic is not worth a warning, and is omitted. */
static GArray *find_duplex_pairs(const GPtrArray *all)
{
    GArray *pairs = g_array_new(FALSE, FALSE, sizeof(duplex_pair));
    double all_bps = 0;
    ANALYSIS_EACH(const sim_throughput, series, all)
        all_bps += series->level_bps;
    for (guint i = 0; i < all->len; i++)
        for (guint k = i + 1; k < all->len; k++) {
            sim_throughput *a = all->pdata[i], *b = all->pdata[k];
            if (!a->directions || !b->directions || a->directions == b->directions ||
                strcmp(a->words, b->words) != 0 || a->level_bps + b->level_bps < 0.01 * all_bps ||
                sim_series_is_constant(a))
                continue;
            const duplex_pair pair = a->level_bps >= b->level_bps ? (duplex_pair){a, b}
                                                                  : (duplex_pair){b, a};
            g_array_append_val(pairs, pair);
        }
    return pairs;
}

static bool differ_only_in_numbers(const sim_throughput *a, const sim_throughput *b)
{
    g_autofree char *x = g_strstrip(sim_title_without(g_strdup(a->words), SIM_TITLE_SERIAL));
    g_autofree char *y = g_strstrip(sim_title_without(g_strdup(b->words), SIM_TITLE_SERIAL));
    return strcmp(x, y) == 0;
}

/* A router sends on one interface what it receives on another. A bridge, a bond or a VLAN repeats
 * the values of its port in the same directions; so do evenly loaded gateways, but those have
 * names that differ only in a number. */
static bool shows_same_packets(const sim_probes *probes, duplex_pair pair, duplex_pair other)
{
    const bool is_forwarded = pair.larger->directions != other.larger->directions &&
                              pair.larger->level_bps > 1.25 * pair.smaller->level_bps;
    if (!is_forwarded && differ_only_in_numbers(pair.larger, other.larger))
        return false;
    const double tolerance = is_forwarded ? forwarding_tolerance : copy_tolerance;
    /* The smaller direction is mostly acknowledgements, to which a tunnel adds a larger share. */
    return sim_probes_agree(probes, pair.larger, other.larger, tolerance) &&
           sim_probes_agree(probes, pair.smaller, other.smaller, 5 * tolerance);
}

static void doubt_duplex_pair(duplex_pair pair, sim_doubt doubt)
{
    if (sim_series_is_confirmed(pair.larger) || sim_series_is_confirmed(pair.smaller))
        return;
    sim_series_doubt(pair.larger, doubt);
    sim_series_doubt(pair.smaller, doubt);
}

static bool is_loopback_pair(const sim_probes *probes, duplex_pair pair)
{
    return sim_probes_agree(probes, pair.larger, pair.smaller, loopback_tolerance);
}

void sim_mirrors_check(const sim_throughputs *all, const sim_probes *probes)
{
    if (all->counted->len > MOST_COMPARED_SERIES || all->kind == SIM_SERIES_SESSIONS)
        return;
    g_autoptr(GArray) pairs = find_duplex_pairs(all->counted);
    guint loopbacks = 0;
    ANALYSIS_EACH_IN(const duplex_pair, pair, pairs)
        loopbacks += is_loopback_pair(probes, *pair);
    for (guint i = 0; i < pairs->len; i++) {
        const duplex_pair pair = g_array_index(pairs, duplex_pair, i);
        /* If every series is symmetric, that is how the file was made, and marks none of them. */
        if (2 * loopbacks < all->counted->len && is_loopback_pair(probes, pair))
            doubt_duplex_pair(pair, SIM_DOUBT_LOOPBACK);
        for (guint k = 0; k < i; k++)
            if (shows_same_packets(probes, pair, g_array_index(pairs, duplex_pair, k)))
                doubt_duplex_pair(pair, SIM_DOUBT_MIRRORED);
    }
}
