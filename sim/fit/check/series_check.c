/* See series_check.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/check/series_check.h"

#include <math.h>
#include <string.h>

#include "analysis/base/each.h"
#include "sim/fit/check/directions.h"
#include "sim/fit/check/mirrors.h"
#include "sim/fit/check/quantities.h"
#include "sim/fit/check/totals.h"
#include "sim/fit/read/series_advice.h"
#include "sim/fit/read/texts.h"
#include "sim/fit/read/titles.h"

enum { MOST_COMPARED = 200 };

static void list_counted_series(sim_throughputs *all)
{
    g_ptr_array_set_size(all->counted, 0);
    ANALYSIS_EACH(sim_throughput, series, all->all)
        if (!series->left_out)
            g_ptr_array_add(all->counted, series);
}

static void leave_out_in_doubt(sim_throughput *series, const char *reason, sim_doubt doubt)
{
    if (sim_series_leave_out(series, reason))
        sim_series_doubt(series, doubt);
}

/* ---- each series alone ---------------------------------------------------------------------- */

static void leave_out_empty_series(sim_throughputs *all)
{
    bool has_selection = false;
    ANALYSIS_EACH(const sim_throughput, series, all->all)
        has_selection |= series->has_labels && series->role == SIM_ROLE_RATE;
    ANALYSIS_EACH(sim_throughput, series, all->all) {
        if (series->left_out)
            continue;
        if (series->samples == 0)
            series->left_out = series->unreadable > 0 ? "ignored: text" : "ignored: empty";
        else if (series->role == SIM_ROLE_TOTAL)
            series->left_out = "total, not added";
        else if (has_selection && series->has_labels)
            sim_series_leave_out(series, "ignored: not selected");
    }
    list_counted_series(all);
}

/* Dashboards draw one direction below the axis. A negative series therefore counts if it has a
 * direction or a unit of its own. */
static void leave_out_never_positive(sim_throughputs *all)
{
    ANALYSIS_EACH(sim_throughput, series, all->counted)
        if (series->highest_bps == 0)
            series->left_out = "ignored: always 0";
        else if (series->is_negative && !series->directions && series->origin != SIM_UNIT_FROM_FILE)
            leave_out_in_doubt(series, "ignored: negative", SIM_DOUBT_NEGATIVE);
    list_counted_series(all);
}

/* A counter that is read as volumes multiplies the demand, so a slight sign of one is enough: the
 * values rarely fall, or they fall only as a reset does, and less often than they rise. */
static bool volumes_resemble_counter(const sim_throughput *series)
{
    if (series->role == SIM_ROLE_VOLUME || series->rises < 2)
        return false;
    return 5 * series->falls <= series->rises ||
           (series->falls == series->resets && 2 * series->falls <= series->rises);
}

static bool rates_resemble_counter(const sim_throughput *series, bool all_rise)
{
    const int64_t most_falls = series->rises / (series->falls == series->resets ? 20 : 100);
    return series->samples >= SIM_ENOUGH_SAMPLES && !sim_series_is_confirmed(series) &&
           series->rises > 0 && series->falls <= most_falls &&
           (all_rise || series->rises >= SIM_ENOUGH_SAMPLES);
}

/* A unit such as MB does not say whether a value is per second or per sample. Dashboards and
 * scripts often omit the "/s", in cells and in logs with short steps. The statistics of network
 * elements, whose periods last at least five minutes, name their unit in the title. */
static void doubt_volumes_without_time(const sim_throughputs *all)
{
    enum { SHORTEST_PERIOD_S = 290 };
    ANALYSIS_EACH(sim_throughput, series, all->counted)
        if (series->dimension == SIM_DIMENSION_VOLUME && !series->is_stated_volume &&
            series->role != SIM_ROLE_VOLUME && !sim_title_has(series->name, SIM_TITLE_VOLUME) &&
            !sim_series_has_doubt(series, SIM_DOUBT_STATED_RATE_UNUSED) && !series->is_irregular &&
            (series->has_cell_units || series->step_s < SHORTEST_PERIOD_S))
            sim_series_doubt(series, SIM_DOUBT_PER_SAMPLE);
}

/* A monitor that averages its volumes over a longer step still gives them per polling period. */
static void doubt_mean_volumes(const sim_throughputs *all)
{
    ANALYSIS_EACH(sim_throughput, series, all->counted)
        if (series->dimension == SIM_DIMENSION_VOLUME && !series->is_counter &&
            series->role != SIM_ROLE_VOLUME && sim_title_has(series->name, SIM_TITLE_MEAN))
            sim_series_doubt(series, SIM_DOUBT_MEAN_VOLUME);
}

/* If one cell or port has more than 2^32 bytes in a column, the counters there have 64 bits. */
static void settle_wrapped_columns(const sim_throughputs *all)
{
    g_autoptr(GHashTable) wide = g_hash_table_new(NULL, NULL);
    ANALYSIS_EACH(const sim_throughput, series, all->counted)
        if (series->exceeds_32_bits)
            g_hash_table_add(wide, (gpointer)series->column);
    ANALYSIS_EACH(sim_throughput, series, all->counted)
        if (g_hash_table_contains(wide, series->column))
            sim_series_settle(series, SIM_DOUBT_WRAPPED);
}

static void doubt_odd_values(const sim_throughputs *all)
{
    bool all_rise = true;
    ANALYSIS_EACH(const sim_throughput, series, all->counted)
        all_rise &= series->falls <= series->rises / 100;
    ANALYSIS_EACH(sim_throughput, series, all->counted) {
        if (series->samples >= SIM_ENOUGH_SAMPLES && !sim_series_is_confirmed(series) &&
            sim_series_is_constant(series))
            sim_series_doubt(series, SIM_DOUBT_CONSTANT);
        else if (!series->is_counter && (series->dimension == SIM_DIMENSION_VOLUME
                                             ? volumes_resemble_counter(series)
                                             : rates_resemble_counter(series, all_rise)))
            sim_series_doubt(series, SIM_DOUBT_ONLY_RISES);
        /* A few such leaps are spikes, which highest_bps omits. */
        if (series->rebound_bps > 0 && series->highest_bps >= series->rebound_bps)
            sim_series_doubt(series, SIM_DOUBT_COUNTER_REBOUNDS);
    }
}

/* ---- which numbers are traffic -------------------------------------------------------------- */

/* Some tools export each value twice: formatted, and as a plain number under a longer title. */
static bool is_unformatted_copy(const sim_throughput *series, sim_throughput *other,
                                const sim_probes *probes)
{
    if (other == series || !g_str_has_prefix(series->name, other->name) ||
        g_ascii_isalnum(series->name[strlen(other->name)]))
        return false;
    g_autoptr(GPtrArray) single = g_ptr_array_new();
    g_ptr_array_add(single, other);
    return other->origin == SIM_UNIT_FROM_FILE &&
           sim_probes_correlation(probes, series, single) > 0.99;
}

/* A rate such as 15 Mbit/s may be rounded by 3 %. Its copy has all digits, and the two together
 * show the copy's unit: bits or bytes, times a power of 1000. */
static void take_digits_of_copy(sim_throughput *formatted, sim_throughput *copy,
                                const sim_probes *probes)
{
    if (formatted->dimension != SIM_DIMENSION_RATE || copy->dimension != SIM_DIMENSION_RATE)
        return;
    g_autoptr(GPtrArray) single = g_ptr_array_new();
    g_ptr_array_add(single, formatted);
    const double ratio = sim_probes_ratio(probes, copy, single);
    for (int bits = 1; bits <= 8; bits += 7) {
        const double unit = bits * pow(1000, round(log10(ratio / bits) / 3));
        if (fabs(ratio / unit - 1) < 0.02)
            sim_series_take_samples(formatted, copy, unit);
    }
}

static void leave_out_unformatted_copies(sim_throughputs *all, const sim_probes *probes)
{
    const guint n = MIN(all->counted->len, MOST_COMPARED);
    for (guint i = 0; i < n; i++) {
        sim_throughput *series = all->counted->pdata[i];
        for (guint k = 0; k < n && series->origin != SIM_UNIT_FROM_FILE && !series->left_out; k++)
            if (is_unformatted_copy(series, all->counted->pdata[k], probes) &&
                sim_series_leave_out(series, "ignored: a copy"))
                take_digits_of_copy(all->counted->pdata[k], series, probes);
    }
    list_counted_series(all);
}

/* Numbers without a unit are left out if other series have one. Otherwise the user is asked. */
static bool settle_missing_units(sim_throughputs *all, GError **error)
{
    g_autoptr(GPtrArray) unknown = g_ptr_array_new();
    bool is_needed = false;
    ANALYSIS_EACH(sim_throughput, series, all->counted)
        if (series->origin == SIM_UNIT_FROM_NOWHERE) {
            g_ptr_array_add(unknown, series);
            is_needed |= sim_series_is_chosen(series);
        }
    if (is_needed || (unknown->len > 0 && unknown->len == all->counted->len))
        return sim_fit_fail(
            error, "new: the unit of %s is unknown%s%s%s", sim_series_list(unknown),
            sim_series_unit_advice(all->step_s), sim_series_kind_advice(all, unknown->len),
            unknown->len == 1 ? ""
                : ".\n  If only some of them are traffic, add --column rate=TITLE for each of "
                  "those; with --column time=NUMBER, numbers can replace the titles.\n  If each "
                  "row is a session, name its start, duration and bytes with --column");
    ANALYSIS_EACH(sim_throughput, series, unknown)
        leave_out_in_doubt(series, "ignored: no unit", SIM_DOUBT_NO_UNIT);
    list_counted_series(all);
    return true;
}

/* Beside rates, a volume is either the same traffic again, or something else, such as memory. */
static void leave_out_volumes_beside_rates(sim_throughputs *all, const sim_probes *probes)
{
    g_autoptr(GPtrArray) rates = g_ptr_array_new();
    ANALYSIS_EACH(sim_throughput, series, all->counted)
        if (series->dimension == SIM_DIMENSION_RATE && series->origin == SIM_UNIT_FROM_FILE)
            g_ptr_array_add(rates, series);
    bool has_varying_rate = false;
    ANALYSIS_EACH(const sim_throughput, rate, rates)
        has_varying_rate |= !sim_series_is_constant(rate);
    ANALYSIS_EACH(sim_throughput, series, all->counted) {
        if (series->dimension != SIM_DIMENSION_VOLUME)
            continue;
        bool is_copy = false;
        for (guint i = 0; i < MIN(rates->len, MOST_COMPARED) && !is_copy; i++)
            is_copy = sim_series_is_copy(probes, series, rates->pdata[i]);
        if (is_copy)
            sim_series_leave_out(series, "ignored: a copy");
        else if (has_varying_rate || (rates->len > 0 && sim_series_is_constant(series)))
            leave_out_in_doubt(series, "ignored: not a rate", SIM_DOUBT_VOLUME_BESIDE_RATES);
    }
    list_counted_series(all);
}

static bool has_own_rate_unit(const sim_throughput *series)
{
    return series->dimension == SIM_DIMENSION_RATE && series->origin == SIM_UNIT_FROM_FILE;
}

/* Can this title show how the file names its traffic? That of a total or a formula cannot. */
static bool is_witness(const sim_throughput *series)
{
    return !sim_title_has(series->name, SIM_TITLE_TOTAL) &&
           !sim_title_has(series->name, SIM_TITLE_QUERY);
}

/* If some titles say that they are traffic, the titles that do not are suspect. */
static void compare_traffic_titles(sim_throughputs *all)
{
    bool any_says_traffic = false, any_direction = false, any_unit = false;
    ANALYSIS_EACH(const sim_throughput, series, all->counted) {
        if (!is_witness(series))
            continue;
        any_says_traffic |= sim_title_has(series->name, SIM_TITLE_TRAFFIC);
        any_direction |= series->directions != 0;
        any_unit |= series->origin == SIM_UNIT_FROM_FILE;
    }
    ANALYSIS_EACH(sim_throughput, series, all->counted) {
        if (series->may_be_other_quantity && any_direction && !series->directions)
            leave_out_in_doubt(series, "ignored: not traffic", SIM_DOUBT_TITLE_OF_NO_TRAFFIC);
        if (has_own_rate_unit(series) || series->directions || sim_series_is_chosen(series) ||
            sim_title_has(series->name, SIM_TITLE_TRAFFIC) || !is_witness(series) ||
            sim_title_has(series->name, SIM_TITLE_ADDRESS))
            continue;
        if (any_says_traffic || (any_direction && series->origin == SIM_UNIT_FROM_FILE))
            leave_out_in_doubt(series, "ignored: not traffic", SIM_DOUBT_TITLE_OF_NO_TRAFFIC);
        else if (any_direction || (any_unit && series->origin == SIM_UNIT_FROM_USER))
            sim_series_doubt(series, SIM_DOUBT_UNLIKE_OTHERS);
    }
    list_counted_series(all);
}

/* Two sites may have the same values in a made-up file. A column that is suspect anyway, and equals
 * one that is not, is that traffic again. */
static void leave_out_suspect_copies(sim_throughputs *all, const sim_probes *probes)
{
    const guint n = MIN(all->counted->len, MOST_COMPARED);
    for (guint i = 0; i < n; i++) {
        sim_throughput *series = all->counted->pdata[i];
        for (guint k = 0; k < n && sim_series_has_doubt(series, SIM_DOUBT_UNLIKE_OTHERS); k++) {
            sim_throughput *other = all->counted->pdata[k];
            if (!sim_series_has_doubt(other, SIM_DOUBT_UNLIKE_OTHERS) &&
                !sim_series_is_constant(other) && sim_probes_agree(probes, series, other, 1e-6))
                sim_series_leave_out(series, "ignored: a copy");
        }
    }
    list_counted_series(all);
}

/* Does this column count only because of --unit, which may have been meant for other columns? */
static bool is_bare_column(const sim_throughputs *all, const sim_throughput *series)
{
    return series->origin == SIM_UNIT_FROM_USER && !series->has_labels &&
           all->kind == SIM_SERIES_BY_TITLE && !sim_series_is_chosen(series);
}

static char *stem_of_series(const sim_throughput *series)
{
    return g_strstrip(sim_title_without(g_strdup(series->words), SIM_TITLE_SERIAL));
}

/* A column is kept, however small, if it is named like a large one, as a standby gateway is. */
static void leave_out_tiny_columns(sim_throughputs *all)
{
    g_autoptr(GHashTable) large = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    double largest_bps = 0;
    ANALYSIS_EACH(const sim_throughput, series, all->counted)
        if (!sim_series_is_constant(series))
            largest_bps = fmax(largest_bps, series->level_bps);
    ANALYSIS_EACH(const sim_throughput, series, all->counted)
        if (series->level_bps >= 1e-3 * largest_bps)
            g_hash_table_add(large, stem_of_series(series));
    ANALYSIS_EACH(sim_throughput, series, all->counted) {
        g_autofree char *stem = stem_of_series(series);
        if (is_bare_column(all, series) && !g_hash_table_contains(large, stem))
            leave_out_in_doubt(series, "ignored: tiny", SIM_DOUBT_TINY);
    }
    list_counted_series(all);
}

/* The sites of a network rise and fall together. A column that is the only one of its name, and
 * does not follow two others that follow each other, is suspect. */
static void doubt_unrelated_columns(const sim_throughputs *all, const sim_probes *probes)
{
    if (all->counted->len > 32)
        return;
    g_autoptr(GPtrArray) unrelated = g_ptr_array_new();
    guint related = 0;
    ANALYSIS_EACH(sim_throughput, series, all->counted) {
        g_autofree char *stem = stem_of_series(series);
        g_autoptr(GPtrArray) single = g_ptr_array_new();
        double best = -1;
        bool is_named_alike = false;
        ANALYSIS_EACH(sim_throughput, other, all->counted) {
            g_autofree char *other_stem = stem_of_series(other);
            g_ptr_array_set_size(single, 0);
            g_ptr_array_add(single, other);
            best = other == series ? best : fmax(best, sim_probes_correlation(probes, series,
                                                                              single));
            is_named_alike |= other != series && strcmp(stem, other_stem) == 0;
        }
        related += best > 0.7;
        if (best < 0.3 && !is_named_alike && is_bare_column(all, series) &&
            !sim_series_is_constant(series))
            g_ptr_array_add(unrelated, series);
    }
    for (guint i = 0; i < unrelated->len && related >= 2; i++)
        sim_series_doubt(unrelated->pdata[i], SIM_DOUBT_UNLIKE_OTHERS);
}

/* ---- all together --------------------------------------------------------------------------- */

static bool fail_without_series(const sim_throughputs *all, GError **error)
{
    enum { MOST = 6 };
    g_autoptr(GString) reasons = g_string_new(NULL);
    for (guint i = 0; i < MIN(all->all->len, MOST); i++) {
        const sim_throughput *series = all->all->pdata[i];
        g_string_append_printf(reasons, "%s`%s` (%s)", i > 0 ? ", " : "",
                               sim_fit_title_text(series->name, 60), series->left_out);
    }
    return sim_fit_fail(error, "new: the measurements show no traffic in bits or bytes: %s%s. "
                        "--column rate=TITLE selects a series, unless it counts packets",
                        reasons->str, all->all->len > MOST ? " and others" : "");
}

bool sim_series_check(sim_throughputs *all, GError **error)
{
    leave_out_empty_series(all);
    sim_directions_find(all->counted);
    leave_out_never_positive(all);
    if (all->counted->len == 0)
        return fail_without_series(all, error);
    g_autoptr(sim_probes) probes = sim_probes_new(all);
    leave_out_unformatted_copies(all, probes);
    if (!settle_missing_units(all, error))
        return false;
    leave_out_volumes_beside_rates(all, probes);
    sim_totals_leave_out(all->counted, probes);
    list_counted_series(all);
    compare_traffic_titles(all);
    leave_out_suspect_copies(all, probes);
    leave_out_tiny_columns(all);
    /* Columns that were no traffic may have hidden a sum, or contradicted the directions. */
    sim_directions_find(all->counted);
    sim_totals_leave_out_sums(all->counted, probes);
    list_counted_series(all);
    doubt_unrelated_columns(all, probes);
    sim_quantities_check(all, probes);
    sim_mirrors_check(all, probes);
    doubt_volumes_without_time(all);
    doubt_mean_volumes(all);
    settle_wrapped_columns(all);
    doubt_odd_values(all);
    sim_directions_check(all->counted);
    ANALYSIS_EACH(const sim_throughput, series, all->counted) {
        all->first_s = fmin(all->first_s, series->earliest_s);
        all->last_s = fmax(all->last_s, series->latest_s);
        if (all->kind == SIM_SERIES_BY_TITLE && sim_title_has(series->title, SIM_TITLE_USER))
            all->kind = SIM_SERIES_SESSIONS;
    }
    return all->counted->len > 0 || fail_without_series(all, error);
}
