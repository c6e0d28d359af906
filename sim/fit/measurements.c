/* See measurements.h. SPDX-License-Identifier: GPL-3.0-or-later */

#include "sim/fit/measurements.h"

#include <string.h>

#include "analysis/base/each.h"
#include "analysis/base/format.h"
#include "sim/common/say.h"

/* The files of one shape. They are reported together, since copies may lie in different files. */
typedef struct shape_files {
    GString *columns;
    sim_tally tally;
    int first_file[SIM_SKIPS];  /* among all files, from 1 */
    int n;
    bool lacks_date, lacks_direction;
} shape_files;

void sim_measurements_free(sim_measurements *data)
{
    g_clear_pointer(&data->sessions, sim_measured_sessions_free);
    g_clear_pointer(&data->series, sim_throughputs_free);
    g_clear_pointer(&data->sessions_clock.zone, g_time_zone_unref);
    g_clear_pointer(&data->series_clock.zone, g_time_zone_unref);
    g_free(data);
}

/* ---- options -------------------------------------------------------------------------------- */

/* *index: of the value among the three or fewer words, from 1; 0 if the option is not given. */
static bool parse_fit_choice(const char *option, const char *value, const char *const words[3],
                             int *index, GError **error)
{
    *index = 0;
    for (int i = 0; value && i < 3; i++)
        *index = g_strcmp0(value, words[i]) == 0 ? i + 1 : *index;
    return !value || *index > 0 ||
           sim_fit_fail(error, "%s: expected %s%s%s or %s, found `%s`", option, words[0],
                        words[2] ? ", " : "", words[2] ? words[1] : "", words[words[2] ? 2 : 1],
                        value);
}

static bool parse_unit_option(const char *unit, sim_notation *notation, GError **error)
{
    sim_dimension d;
    const double size = sim_measured_unit_stated(unit, &d);
    if (size > 0 && notation->units[d] > 0 && notation->units[d] != size)
        return sim_fit_fail(error, "--unit: `%s` contradicts an earlier --unit", unit);
    if (size > 0) {
        notation->units[d] = size;
        return true;
    }
    return sim_fit_fail(error, "--unit: expected a rate (bit/s, Mbit/s, B/s), a volume (B, MB, "
                        "MiB) or a time (s, ms, min, h), found `%s`", unit);
}

static bool parse_notation_options(const sim_fit_request *request, sim_notation *notation,
                                   GError **error)
{
    static const char *const orders[3] = {"dmy", "mdy", "ymd"};
    static const char *const marks[3] = {"point", "comma"};
    int order, mark;
    if (!parse_fit_choice("--dates", request->dates, orders, &order, error) ||
        !parse_fit_choice("--decimal", request->decimal, marks, &mark, error))
        return false;
    notation->date_order.value = "\0dmy"[order];
    notation->decimal.value = "\0.,"[mark];
    for (char **unit = request->units; unit && *unit; unit++)
        if (!parse_unit_option(*unit, notation, error))
            return false;
    notation->zone = request->time_zone ? g_time_zone_new_identifier(request->time_zone) : NULL;
    return !request->time_zone || notation->zone ||
           sim_fit_fail(error, "--time-zone: expected a zone such as Europe/Madrid, UTC or "
                        "+01:00, found `%s`", request->time_zone);
}

static bool parse_column_options(const sim_fit_request *request, GArray *named, GError **error)
{
    for (char **text = request->columns; text && *text; text++) {
        sim_named_column column;
        if (!sim_named_column_parse(*text, &column))
            return sim_fit_fail(error, "--column: expected ROLE=TITLE, with the role start, end, "
                                "duration, bytes, time, date, name or rate, found `%s`", *text);
        g_array_append_val(named, column);
    }
    return true;
}

/* ---- the report ----------------------------------------------------------------------------- */

/* NULL if the column is not used. */
static const char *session_column_meaning(const sim_columns *columns, int i)
{
    const sim_role role = sim_column_at(columns, i)->role;
    if (sim_role_counts_bytes(role))
        return "bytes";
    if (i != columns->first[role])
        return NULL;
    return role == SIM_ROLE_START ? "start" : role == SIM_ROLE_END ? "end"
         : role == SIM_ROLE_DURATION ? "duration" : NULL;
}

/* The report goes into the scenario. Any name of a file, and any title that is not one of the known
 * ones, may be private, so these are given by number. */
static void describe_session_columns(const sim_columns *columns, GString *out)
{
    g_string_truncate(out, 0);
    for (int i = 0; i < (int)columns->all->len; i++) {
        const sim_column *column = sim_column_at(columns, i);
        const char *meaning = session_column_meaning(columns, i);
        if (!meaning)
            continue;
        g_string_append_printf(out, "%s%s = ", out->len ? ", " : "", meaning);
        if (column->is_named ||
            (!sim_role_counts_bytes(column->role) && strpbrk(column->title, "([")))
            g_string_append_printf(out, "column %d", i + 1);
        else
            g_string_append(out, column->title);
    }
}

static bool has_one_direction(const sim_columns *columns)
{
    int n = 0;
    bool is_direction = false;
    ANALYSIS_EACH_IN(const sim_column, column, columns->all) {
        n += sim_role_counts_bytes(column->role);
        is_direction |= column->role == SIM_ROLE_BYTES_IN || column->role == SIM_ROLE_BYTES_OUT;
    }
    return n == 1 && is_direction;
}

static void add_shape_file(shape_files *files, int number, const sim_source *source)
{
    files->n++;
    files->lacks_date |= source->notation.lacks_date;
    for (sim_skip why = 0; why < SIM_SKIPS; why++) {
        if (files->tally.rows[why] == 0) {
            files->first_file[why] = number;
            files->tally.first_line[why] = source->tally.first_line[why];
        }
        files->tally.rows[why] += source->tally.rows[why];
    }
    if (source->columns->has_sessions) {
        describe_session_columns(source->columns, files->columns);
        files->lacks_direction |= has_one_direction(source->columns);
    }
}

static void report_shape_files(const shape_files *files, const char *label, sim_fit_texts *texts)
{
    const sim_tally *tally = &files->tally;
    const double used = (double)tally->rows[SIM_SKIP_NOT];
    const double lost = (double)(sim_tally_rows_from(tally, SIM_SKIP_CELLS) +
                                 tally->rows[SIM_SKIP_NO_UPDATE]);
    sim_fit_report(texts, label, "%s rows used, %s skipped%s", analysis_format_count(used),
                   analysis_format_count((double)sim_tally_rows_from(tally, SIM_SKIP_NOT + 1)),
                   files->n > 1 ? analysis_print(", in %d files", files->n) : "");
    for (sim_skip why = SIM_SKIP_NOT + 1; why < SIM_SKIPS; why++) {
        const char *file = files->n > 1 ? analysis_print(" of file %d", files->first_file[why])
                                        : "";
        const char *place = tally->first_line[why] == 0 ? ""
            : analysis_print(" (first in line %" G_GINT64_FORMAT "%s)", tally->first_line[why],
                             file);
        if (tally->rows[why] > 0)
            sim_fit_report(texts, "", "skipped: %s %s%s",
                           analysis_format_count((double)tally->rows[why]), sim_skip_text(why),
                           place);
    }
    if (lost > 0.05 * (used + lost))
        sim_fit_warn(texts, "%s: %.0f %% of the rows are unreadable or incomplete, so the demand "
                     "may be higher", label, 100 * lost / (used + lost));
    if (files->lacks_date)
        sim_fit_warn(texts, "%s: times without a date all count as one day; name a column of "
                     "dates with --column date=TITLE", label);
}

static void finish_session_files(sim_measured_sessions *sessions, shape_files *files,
                                 sim_fit_texts *texts)
{
    files->tally.rows[SIM_SKIP_DUPLICATE] = sim_measured_sessions_drop_copies(sessions);
    files->tally.rows[SIM_SKIP_NOT] -= files->tally.rows[SIM_SKIP_DUPLICATE];
    report_shape_files(files, "session rows", texts);
    if (sessions->open > 0)
        sim_fit_report(texts, "", "open sessions: %s, counted up to their last update",
                       analysis_format_count((double)sessions->open));
    sim_fit_report(texts, "", "%s", files->columns->str);
    if (files->lacks_direction)
        sim_fit_warn(texts, "the bytes are those of one direction: name the columns of both, each "
                     "with --column bytes=TITLE");
}

static void finish_series_files(sim_throughputs *series, const shape_files *files,
                                sim_fit_texts *texts)
{
    enum { MOST_NAMED = 4 };
    sim_throughputs_drop_totals(series);
    report_shape_files(files, "series", texts);
    if (series->unreadable > 0)
        sim_fit_report(texts, "", "unreadable or negative values, taken as gaps: %s",
                       analysis_format_count((double)series->unreadable));
    if (series->ignored->len == 0)
        return;
    /* These titles may be private, so they are shown but not written into the scenario. */
    sim_fit_report(texts, "", "columns or series left out (such as totals or counts): %u",
                   series->ignored->len);
    for (guint i = 0; i < MIN(series->ignored->len, MOST_NAMED); i++)
        sim_cli_note("`%s` is not added to the throughput", (char *)series->ignored->pdata[i]);
}

/* ---- reading -------------------------------------------------------------------------------- */

static bool read_measured_file(sim_measurements *data, sim_source *source, GError **error)
{
    const bool has_sessions = source->columns->has_sessions;
    sim_file_clock *clock = has_sessions ? &data->sessions_clock : &data->series_clock;
    if (has_sessions && !data->sessions)
        data->sessions = sim_measured_sessions_new();
    if (!has_sessions && !data->series)
        data->series = sim_throughputs_new();
    if (!(has_sessions ? sim_measured_sessions_read(data->sessions, source, error)
                       : sim_throughputs_read(data->series, source, error)))
        return false;
    if (!clock->zone)
        *clock = sim_file_clock_of(&source->notation);
    return clock->is_known == (source->notation.zone || source->notation.has_offset) ||
           sim_delimited_fail(source->text, 0, error, "only some of the files state the zone of "
                              "their times: add --time-zone, such as Europe/Madrid");
}

static bool read_measured_files(sim_measurements *data, char **paths, const sim_notation *notation,
                                GArray *named, sim_fit_texts *texts, GError **error)
{
    g_autoptr(GString) columns = g_string_new(NULL);
    shape_files sessions = {.columns = columns}, series = {0};
    for (int i = 0; paths[i]; i++) {
        g_autoptr(sim_source) source = sim_source_open(paths[i], notation, named, error);
        if (!source || !read_measured_file(data, source, error))
            return false;
        add_shape_file(source->columns->has_sessions ? &sessions : &series, i + 1, source);
    }
    ANALYSIS_EACH_IN(const sim_named_column, column, named)
        if (!column->found)
            return sim_fit_fail(error, "--column: no file has a column `%s`", column->title);
    if (data->series)
        finish_series_files(data->series, &series, texts);
    if (data->sessions)
        finish_session_files(data->sessions, &sessions, texts);
    return true;
}

sim_measurements *sim_measurements_read(const sim_fit_request *request, sim_fit_texts *texts,
                                        GError **error)
{
    static const char *const kinds[3] = {"sites", "gateways", "sessions"};
    g_autoptr(GArray) named = g_array_new(FALSE, FALSE, sizeof(sim_named_column));
    g_autoptr(sim_measurements) data = g_new0(sim_measurements, 1);
    sim_notation notation = {0};
    int kind;
    if (!parse_fit_choice("--series", request->series, kinds, &kind, error) ||
        !parse_column_options(request, named, error) ||
        !parse_notation_options(request, &notation, error))
        return NULL;
    data->series_kind = (sim_series_kind)kind;
    bool good = read_measured_files(data, request->files, &notation, named, texts, error);
    g_clear_pointer(&notation.zone, g_time_zone_unref);
    return good ? g_steal_pointer(&data) : NULL;
}
