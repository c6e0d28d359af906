/* See fit_options.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/cli/fit_options.h"

#include <string.h>

#include "sim/common/say.h"
#include "sim/fit/read/columns.h"
#include "sim/fit/read/hour.h"
#include "sim/scenario/shipped.h"
#include "sim/units/measured.h"

#define REFUSE(...) (sim_cli_fail(SIM_EXIT_BAD, __VA_ARGS__), false)

bool sim_fit_options_given(const sim_fit_options *o)
{
    return o->columns || o->units || o->hour || o->time_zone || o->dates || o->decimal ||
           o->series || o->outliers || o->repeats;
}

void sim_fit_request_free(sim_fit_request *request)
{
    g_clear_pointer(&request->zone, g_time_zone_unref);
    g_free((sim_named_column *)request->columns);
    g_free(request);
}

/* Sets *index to the position of the value among two or three words, from 1, or to 0 if the option
 * is absent. */
static bool parse_fit_choice(const char *option, const char *value, const char *const words[3],
                             int *index)
{
    *index = 0;
    for (int i = 0; value && i < 3; i++)
        *index = g_strcmp0(value, words[i]) == 0 ? i + 1 : *index;
    return !value || *index > 0 ||
           REFUSE("%s: expected %s%s%s or %s, found `%s`", option, words[0], words[2] ? ", " : "",
                  words[2] ? words[1] : "", words[words[2] ? 2 : 1], value);
}

static bool parse_fit_choices(const sim_fit_options *o, sim_fit_request *request)
{
    static const char *const orders[3] = {"dmy", "mdy", "ymd"};
    static const char *const marks[3] = {"point", "comma"};
    static const char *const kinds[3] = {"sites", "gateways", "sessions"};
    static const char *const outliers[3] = {"keep", "drop"}, *const repeats[3] = {"add", "average"};
    int order, mark, kind, outlier, repeat;
    if (!parse_fit_choice("--dates", o->dates, orders, &order) ||
        !parse_fit_choice("--decimal", o->decimal, marks, &mark) ||
        !parse_fit_choice("--series", o->series, kinds, &kind) ||
        !parse_fit_choice("--outliers", o->outliers, outliers, &outlier) ||
        !parse_fit_choice("--repeats", o->repeats, repeats, &repeat))
        return false;
    request->date_order = "\0dmy"[order];
    request->decimal = "\0.,"[mark];
    request->series = (sim_series_kind)kind;
    request->outliers = (sim_outliers)outlier;
    request->repeats = (sim_repeats)repeat;
    return true;
}

static bool parse_unit_option(const char *text, sim_fit_request *request)
{
    sim_dimension dimension;
    const double size = sim_measured_unit_stated(text, &dimension);
    if (size == 0)
        return REFUSE("--unit: expected a rate (bit/s, Mbit/s, B/s, MB/h), a volume (B, MB, MiB, "
                      "bit, Mbit/sample) or a time (s, ms, min, h), found `%s`", text);
    if (request->units[dimension].size > 0 && request->units[dimension].size != size)
        return REFUSE("--unit: `%s` contradicts an earlier --unit", text);
    request->units[dimension] = (sim_stated_unit){size, text};
    return true;
}

static bool parse_column_option(const char *text, sim_named_column *column)
{
    g_autoptr(GString) names = g_string_new(NULL);
    const size_t n = strcspn(text, "=");
    g_autofree char *given = g_strndup(text, n);
    for (sim_role role = SIM_ROLE_START; role <= (sim_role)SIM_LAST_ASSIGNABLE_ROLE; role++) {
        /* The table of columns says "ignored", so that word is accepted too. */
        const bool is_role = strcmp(given, sim_role_name(role)) == 0 ||
                             (role == SIM_ROLE_IGNORED && strcmp(given, "ignored") == 0);
        if (is_role && text[n] && text[n + 1]) {
            *column = (sim_named_column){.role = role, .title = text + n + 1};
            return true;
        }
        g_string_append_printf(names, "%s%s", names->len > 0 ? ", " : "", sim_role_name(role));
    }
    return REFUSE("--column: expected ROLE=TITLE, found `%s`; the roles are %s", text, names->str);
}

/* GLib would read UTC+2 as a POSIX rule, in which the sign is reversed. */
static bool parse_time_zone(const char *text, GTimeZone **zone)
{
    g_autoptr(GRegex) pattern = g_regex_new("^(?:UTC|GMT)? ?([-+])(\\d\\d?)(?::?([0-5]\\d))?$",
                                            G_REGEX_CASELESS | G_REGEX_RAW, 0, NULL);
    g_autoptr(GMatchInfo) match = NULL;
    if (g_regex_match(pattern, text, 0, &match)) {
        g_auto(GStrv) parts = g_match_info_fetch_all(match);
        g_autofree char *offset = g_strdup_printf("%s%s%s:%s", parts[1], parts[2][1] ? "" : "0",
                                                  parts[2], parts[3] ? parts[3] : "00");
        *zone = g_time_zone_new_identifier(offset);
    } else if (!g_regex_match_simple("^(UTC|GMT) ?[-+]", text, G_REGEX_CASELESS | G_REGEX_RAW, 0)) {
        *zone = g_time_zone_new_identifier(text);
    }
    return *zone || REFUSE("--time-zone: expected a zone such as Europe/Madrid, UTC, UTC+2 or "
                           "+01:00, found `%s`", text);
}

/* A file of the user's takes precedence. The note keeps an example from passing for real data. */
static void find_shipped_measurements(char **file)
{
    if (strcmp(*file, "-") == 0 || sim_scenario_is_here(*file))
        return;
    const char *name = *file + (g_str_has_prefix(*file, "scenarios/") ? strlen("scenarios/") : 0);
    name += g_str_has_prefix(name, "measurements/") ? strlen("measurements/") : 0;
    g_autofree char *folder = sim_scenarios_folder();
    g_autofree char *path = g_strdup_printf("%s/measurements/%s%s", folder ? folder : "", name,
                                            g_str_has_suffix(name, ".csv") ? "" : ".csv");
    if (!folder || strchr(name, '/') || !sim_scenario_is_here(path))
        return;
    sim_cli_note("`%s` is the synthetic example that comes with mip6sim", *file);
    g_free(*file);
    *file = g_steal_pointer(&path);
}

sim_fit_request *sim_fit_options_parse(sim_fit_options *o)
{
    g_autoptr(sim_fit_request) request = g_new0(sim_fit_request, 1);
    request->n_columns = o->columns ? g_strv_length(o->columns) : 0;
    sim_named_column *columns = g_new0(sim_named_column, request->n_columns);
    request->columns = columns;
    bool good = parse_fit_choices(o, request);
    for (guint i = 0; good && i < request->n_columns; i++)
        good = parse_column_option(o->columns[i], &columns[i]);
    for (char **unit = o->units; good && unit && *unit; unit++)
        good = parse_unit_option(*unit, request);
    if (good && o->time_zone)
        good = parse_time_zone(o->time_zone, &request->zone);
    if (good && o->hour && !sim_hour_request_read(o->hour, &request->hour))
        good = REFUSE("--hour: expected a full quarter of an hour, such as 20:00 or "
                      "`2026-03-04 20:15`, found `%s`", o->hour);
    for (char **file = o->files; good && *file; file++)
        find_shipped_measurements(file);
    request->files = (const char *const *)o->files;
    return good ? g_steal_pointer(&request) : NULL;
}
