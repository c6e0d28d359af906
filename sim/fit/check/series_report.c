/* See series_report.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/check/series_report.h"

#include <math.h>

#include "analysis/base/each.h"
#include "analysis/base/format.h"
#include "sim/common/say.h"
#include "sim/fit/read/series_advice.h"
#include "sim/fit/read/titles.h"

enum { MOST_NAMED = 3, LONGEST_NAME = 80 };

/* A warning names the series and their traffic, and goes on with `finding` and `advice`. If there
 * is a role, the option that assigns it to the series follows. */
static const struct {
    const char *finding, *advice, *role;
} doubt_texts[SIM_DOUBTS] = {
    [SIM_DOUBT_NO_UNIT] = {
        "left out for lack of a unit",
        "If it is the traffic, add --unit, and --column rate=TITLE for each column of traffic. If "
        "not, add", "ignore"},
    [SIM_DOUBT_VOLUME_BESIDE_RATES] = {
        "left out, since the other series are rates and this is a volume",
        "To count it instead of them, add --column rate=TITLE. If each row is a session, name its "
        "start, duration and bytes with --column. If it is further traffic, add", "traffic"},
    [SIM_DOUBT_TITLE_OF_NO_TRAFFIC] = {
        "left out, since other titles speak of traffic and this one does not",
        "If it is traffic, add", "traffic"},
    [SIM_DOUBT_TINY] = {
        "left out, since values a thousand times below the others are probably not traffic",
        "If they are, add", "traffic"},
    [SIM_DOUBT_NEGATIVE] = {
        "left out, since the values are never positive",
        "If it is traffic that is drawn below the axis, add", "traffic"},
    [SIM_DOUBT_EXACT_SUM] = {
        "left out as a total, since it equals the sum of all other series",
        "If that is a coincidence, add", "traffic"},
    [SIM_DOUBT_TOTAL_BELOW_PARTS] = {
        "left out as a total, although it is smaller than the sum of its parts",
        "If it is further traffic, add", "traffic"},
    [SIM_DOUBT_TOTAL_ABOVE_PARTS] = {
        "this total counts instead of its parts, which add up to less",
        "To count only the parts, add", "total"},
    [SIM_DOUBT_UNLIKE_OTHERS] = {
        "counted, but unlike the other series, so it may not be traffic",
        "If it is not, add", "ignore"},
    [SIM_DOUBT_BESIDE_PLAIN] = {
        "counted, although another column is simply called the traffic, so this one may be a part "
        "of it, or derived from it", "If it is, add", "ignore"},
    [SIM_DOUBT_BESIDE_PACKETS] = {
        "counted only because of --unit, in a file about packets, so it may be a port or a "
        "protocol", "Choose the columns with bits or bytes, such as the size of each packet, with "
        "--column rate=TITLE", NULL},
    [SIM_DOUBT_SEVERAL_QUANTITIES] = {
        "added to other columns of the same rows, although they are not just two directions",
        "Choose the columns of traffic, each with --column rate=TITLE", NULL},
    [SIM_DOUBT_ALIKE] = {
        "counted as another site, although it often has the same values as an earlier column",
        "If it is one, add --series sites. If it is the same traffic, add", "ignore"},
    [SIM_DOUBT_ESTIMATE] = {
        "added to the other series, although the title suggests a forecast or an allocation",
        "Choose the columns of measured traffic, each with --column rate=TITLE", NULL},
    [SIM_DOUBT_UNTITLED] = {
        "added, although the file has no titles that show which columns are traffic",
        "Name them with --column time=NUMBER, and --column rate=NUMBER for each", NULL},
    [SIM_DOUBT_MIRRORED] = {
        "counted, although another interface shows the same traffic, so each packet probably "
        "counts twice", "Keep one of the two, and for the other add", "ignore"},
    [SIM_DOUBT_LOOPBACK] = {
        "counted, although both directions are exactly equal, as on a loopback interface",
        "If this traffic never leaves its host, add", "ignore"},
    [SIM_DOUBT_STATISTIC] = {
        "counted, although the title may mean a maximum, a limit or another quantity",
        "If it does, add", "ignore"},
    [SIM_DOUBT_TOTAL_WITHOUT_PARTS] = {
        "counted, since no parts of this total were found",
        "If it includes other series, add", "total"},
    [SIM_DOUBT_EMPTY_LABEL] = {
        "counted, although an empty label, a dash or a repeated name may mark a total",
        "If it does, add", "total"},
    [SIM_DOUBT_SUM] = {
        "counted, although it equals the sum of other series",
        "If it is their total, the demand is too high by that much: add", "total"},
    [SIM_DOUBT_CONSTANT] = {
        "counted, although it never changes, unlike measured traffic",
        "If it is a limit or a capacity, add", "ignore"},
    [SIM_DOUBT_ONE_DIRECTION] = {
        "this is traffic of one direction only, and the missing one may be the larger",
        "Export both directions. If the title does not mean a direction, add", "site"},
    [SIM_DOUBT_PER_SAMPLE] = {
        "read as the volume of each interval, since the unit names no time",
        "Confirm that by repeating the unit in --unit, as in --unit B. If the values are per "
        "second, add", "per-second"},
    [SIM_DOUBT_MEAN_VOLUME] = {
        "read as the volume of each interval, although the title suggests a mean over shorter "
        "periods, which makes the demand several times as high",
        "State their length, as in --unit B/min or B/5min, or export sums. Otherwise add",
        "volume"},
    [SIM_DOUBT_UNIT_IN_NAME] = {
        "read in the unit of --unit, although a part of the title looks like another unit",
        "If the title is right, omit --unit", NULL},
    [SIM_DOUBT_STATED_RATE_UNUSED] = {
        "read as a volume, as the file says, and not as the rate in --unit",
        "If that is right, add --column volume=TITLE. If the values are per second, add",
        "per-second"},
    [SIM_DOUBT_UNIT_OF_SESSIONS] = {
        "read as the volume of each interval, in the unit that the sessions needed",
        "If the values are rates, add another --unit, such as bit/s. Otherwise add", "volume"},
    [SIM_DOUBT_SHORT_COUNTER] = {
        "read as a counter, since the values only rise, but over less than a day",
        "If each value is the volume of one interval, add", "volume"},
    [SIM_DOUBT_COUNTER_REBOUNDS] = {
        "the counter falls and then leaps back to its earlier value, which counts as traffic",
        "If the low values are failed polls, the demand is too high: empty their cells", NULL},
    [SIM_DOUBT_ONLY_RISES] = {
        "the values rarely fall, like those of a counter, but were not read as one",
        "If it is one, state a volume with --unit, such as B, and add", "counter"},
    [SIM_DOUBT_WRAPPED] = {
        "the volumes pile up below 2^32 bytes and never exceed it, so 32-bit counters have "
        "probably wrapped and the demand is higher", "Export 64-bit counters", NULL},
    [SIM_DOUBT_IRREGULAR] = {
        "the times are irregular, so the volumes were added, and the time between rows counts as "
        "idle", "If each row is a session, name its start, duration and bytes with --column", NULL},
    [SIM_DOUBT_PATCHY] = {
        "many gaps were filled with the mean of the samples around them",
        SIM_SERIES_GAP_ADVICE, NULL},
    [SIM_DOUBT_COPIED_ROWS] = {
        "several rows have the same time and value, and count once",
        "If they are different sources, the demand is at least twice as high: add --repeats add",
        NULL},
    [SIM_DOUBT_UNORDERED] = {
        "rows for the same times lie too far apart to be compared, and were averaged",
        "Sort the file by time", NULL},
};

/* These doubts explain why a series is left out. The others matter only if it counts. */
static bool explains_omission(sim_doubt doubt)
{
    return doubt <= SIM_DOUBT_TOTAL_BELOW_PARTS;
}

/* These doubts are whether a value is a volume per interval or per second. */
static bool concerns_time(sim_doubt doubt)
{
    return doubt == SIM_DOUBT_PER_SAMPLE || doubt == SIM_DOUBT_STATED_RATE_UNUSED ||
           doubt == SIM_DOUBT_UNIT_OF_SESSIONS;
}

/* If times are rounded to whole seconds, the median step is 1 s even if the samples are 1.2 s
 * apart, so the mean is used. */
static double seconds_per_sample(const sim_throughput *series)
{
    return series->step_s == 1 && !series->is_irregular && series->samples > 0
        ? series->intervals_s / (double)series->samples : series->step_s;
}

/* With one sample per second, a volume per sample and one per second are the same. */
static bool is_time_settled(const sim_throughput *series)
{
    return series->role == SIM_ROLE_PER_SECOND || series->is_counter ||
           fabs(seconds_per_sample(series) - 1) < 0.02;
}

static bool is_private_series(const sim_throughputs *all, const sim_throughput *series)
{
    return all->kind == SIM_SERIES_SESSIONS || sim_title_has(series->title, SIM_TITLE_USER) ||
           sim_title_has(series->name, SIM_TITLE_ADDRESS);
}

const char *sim_series_name(const sim_throughputs *all, const sim_throughput *series)
{
    const char *name = analysis_print("`%s`", sim_fit_title_text(series->name, LONGEST_NAME));
    return is_private_series(all, series)
        ? sim_fit_private(name, analysis_print("series %u", series->number)) : name;
}

const char *sim_series_names(const sim_throughputs *all, const GPtrArray *series)
{
    g_autoptr(GString) out = g_string_new(NULL);
    for (guint i = 0; i < MIN(series->len, MOST_NAMED); i++)
        g_string_append_printf(out, "%s%s", i == 0 ? "" : i + 1 == series->len ? " and " : ", ",
                               sim_series_name(all, series->pdata[i]));
    if (series->len > MOST_NAMED)
        g_string_append_printf(out, " and %u more", series->len - MOST_NAMED);
    return g_intern_string(out->str);
}

/* If the rows name the series, a doubt about most series of a column is one about that column. */
static const char *names_in_doubt(const sim_throughputs *all, const GPtrArray *series)
{
    enum { MOST_COLUMNS = 6 };
    if (series->len <= MOST_NAMED || !((const sim_throughput *)series->pdata[0])->has_labels)
        return sim_series_names(all, series);
    g_autoptr(GPtrArray) columns = sim_series_columns(series);
    guint in_columns = 0;
    ANALYSIS_EACH(const sim_throughput, one, all->all)
        in_columns += one->highest_bps > 0 && g_ptr_array_find(columns, one->column, NULL);
    if (2 * series->len <= in_columns)
        return sim_series_names(all, series);
    g_autoptr(GString) out = g_string_new(NULL);
    g_string_printf(out, "%u series of", series->len);
    for (guint i = 0; i < MIN(columns->len, MOST_COLUMNS); i++)
        g_string_append_printf(out, "%s `%s`", i > 0 ? "," : "",
                               sim_fit_title_text(columns->pdata[i], LONGEST_NAME));
    g_string_append(out, columns->len > MOST_COLUMNS ? " and other columns" : "");
    return g_intern_string(out->str);
}

static const char *option_for_series(const sim_throughputs *all, const GPtrArray *series,
                                     const char *role)
{
    const sim_throughput *first = series->pdata[0];
    const char *general = analysis_print(" --column %s=TITLE", role);
    if (series->len > 1 || g_utf8_strlen(first->name, -1) > LONGEST_NAME)
        return general;
    const char *exact = analysis_print(" --column %s", sim_cli_quote(analysis_print(
        "%s=%s", role, sim_fit_title_text(first->name, LONGEST_NAME))));
    return is_private_series(all, first) ? sim_fit_private(exact, general) : exact;
}

static const char *size_of_doubt(const GPtrArray *series, sim_doubt doubt, double bps)
{
    const sim_throughput *first = series->pdata[0];
    double sum_bps = 0;
    ANALYSIS_EACH(const sim_throughput, one, series)
        sum_bps += fmax(one->mean_bps, 0);
    if (doubt == SIM_DOUBT_NO_UNIT)
        return "";
    if (concerns_time(doubt))
        return analysis_print(" (%s, or %.4g times as much if it is per second)",
                              sim_fit_rate_text(sum_bps), seconds_per_sample(first));
    if (sum_bps < 1e-4 * bps)
        return " (under 0.01 % of the demand)";
    return analysis_print(" (%s, %s of the demand)", sim_fit_rate_text(sum_bps),
                          analysis_value_text(ANALYSIS_SHARE, sum_bps / bps));
}

static bool is_harmless_doubt(const sim_throughputs *all, const GPtrArray *series, sim_doubt doubt)
{
    /* Gaps multiply the demand only if several series fill each other's gaps. */
    if (doubt == SIM_DOUBT_PATCHY)
        return all->counted->len == 1 || all->kind == SIM_SERIES_SESSIONS;
    /* If there is only one column of numbers, it must be the traffic. */
    g_autoptr(GPtrArray) columns = doubt == SIM_DOUBT_UNTITLED ? sim_series_columns(series) : NULL;
    return columns && columns->len == 1;
}

static void warn_of_doubt(const sim_throughputs *all, sim_doubt doubt, double bps,
                          sim_fit_texts *texts)
{
    g_autoptr(GPtrArray) series = g_ptr_array_new();
    ANALYSIS_EACH(sim_throughput, one, all->all) {
        const bool is_settled = concerns_time(doubt) && is_time_settled(one);
        if (sim_series_has_doubt(one, doubt) && !is_settled &&
            explains_omission(doubt) == (one->left_out != NULL))
            g_ptr_array_add(series, one);
    }
    if (series->len == 0 || is_harmless_doubt(all, series, doubt))
        return;
    const char *role = doubt_texts[doubt].role;
    sim_fit_warn(texts, "%s%s: %s. %s%s", names_in_doubt(all, series),
                 size_of_doubt(series, doubt, bps), doubt_texts[doubt].finding,
                 doubt_texts[doubt].advice, role ? option_for_series(all, series, role) : "");
}

static const char *unit_of_series(const sim_throughput *series)
{
    if (series->samples == 0 || series->origin == SIM_UNIT_FROM_NOWHERE)
        return "";
    const char *sign = series->is_negative ? "-" : "";
    if (series->role == SIM_ROLE_PER_SECOND &&
        !sim_title_has(series->unit_text, SIM_TITLE_PER_SECOND))
        return analysis_print("%s%s, per second", sign, series->unit_text);
    if (series->dimension == SIM_DIMENSION_RATE || series->is_irregular)
        return analysis_print("%s%s", sign, series->unit_text);
    return series->is_counter
        ? analysis_print("%s%s, counter", sign, series->unit_text)
        : analysis_print("%s%s per %s", sign, series->unit_text, sim_fit_time_text(series->step_s));
}

void sim_series_report(const sim_throughputs *all, double bps, sim_fit_texts *texts)
{
    ANALYSIS_EACH(const sim_throughput, series, all->all) {
        const sim_fit_row row = {
            sim_fit_title_text(series->name, LONGEST_NAME),
            series->left_out ? series->left_out : series->counts_as, unit_of_series(series),
            series->origin == SIM_UNIT_FROM_NOWHERE ? NAN : series->mean_bps};
        g_array_append_val(texts->rows, row);
    }
    for (sim_doubt doubt = 0; doubt < SIM_DOUBTS; doubt++)
        warn_of_doubt(all, doubt, bps, texts);
}
